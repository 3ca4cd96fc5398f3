package io.barnabas.common.search;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.FieldFilter;
import io.barnabas.common.FieldFilter.Outcome;
import io.barnabas.common.Quantities;
import io.barnabas.common.record.Header;
import io.barnabas.common.search.Message.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** Selects records by their content. Not thread-safe. */
public final class Filter {
    /** The longest search text. The time to search a field can grow with the product of both sizes. */
    private static final int MAX_TEXT_BYTES = 500;

    /** The stored bytes of the key; null for any. */
    private final byte[] key;
    /** The key as JSON, in a format that can store one key in several ways; null for any. */
    private final String keyJson;

    private final String text;

    /** The UTF-8 bytes of the text, with one character for each. */
    private final String textBytes;

    private final FieldFilter fields;
    private final MessageDecoder decoder;
    private final boolean includesUncommitted;

    /**
     * Selects among the committed messages.
     *
     * @param key the exact key; empty for any
     * @param text a part of the bytes of the key, the value or a header, or of the value of a decoded field; empty for any
     * @throws IllegalArgumentException with a sentence for the user if the text is too long
     */
    public Filter(String key, String text) {
        this(key, text, null, MessageDecoder.plain(), false);
    }

    /** Selects all records, whether they are committed or not. */
    public static Filter everything() {
        return new Filter("", "", null, MessageDecoder.plain(), true);
    }

    /** @param fields an expression that must also be true; null if there is none */
    public Filter(String key, String text, FieldFilter fields, MessageDecoder decoder, boolean includesUncommitted) {
        this.includesUncommitted = includesUncommitted;
        this.fields = fields;
        this.decoder = decoder;
        FieldFormat format = decoder.keyFormat();
        boolean isJson = format == FieldFormat.JSON || format == FieldFormat.REGISTRY;
        this.key = key.isEmpty() || isJson ? null : format.encode(key);
        this.keyJson = key.isEmpty() || !isJson
                ? null
                : Objects.requireNonNullElse(JsonFields.compact(key), JsonFields.quote(key));
        this.text = text;
        this.textBytes = asLatin1(text.getBytes(UTF_8));
        if (textBytes.length() > MAX_TEXT_BYTES) {
            throw new IllegalArgumentException("The text to find may have at most " + MAX_TEXT_BYTES + " bytes.");
        }
    }

    /** Each byte becomes one character, because the JDK searches strings much faster than a loop would search arrays. */
    private static String asLatin1(byte[] bytes) {
        return new String(bytes, ISO_8859_1);
    }

    /** Whether it selects records of any content. */
    public boolean isEmpty() {
        return key == null && keyJson == null && text.isEmpty() && fields == null;
    }

    /** Whether it also selects the records that consumers with {@code read_committed} do not get. */
    public boolean includesUncommitted() {
        return includesUncommitted;
    }

    public MessageDecoder decoder() {
        return decoder;
    }

    /**
     * Tests a record.
     *
     * @param storedKey null for none, like the value
     * @param anyHeader tells whether a header of the record passes a test. It tests the headers in their order
     */
    public Outcome test(
            int partition,
            long offset,
            long timestampMs,
            byte[] storedKey,
            byte[] value,
            Predicate<Predicate<Header>> anyHeader) {
        RecordFields decoded = new RecordFields(partition, offset, timestampMs, storedKey, value, anyHeader, decoder);
        if (key != null && !Arrays.equals(storedKey, key)) {
            if (decoder.keyFormat() != FieldFormat.AUTOMATIC
                    || Field.of(storedKey).text() != null) {
                return Outcome.NO_MATCH;
            }
            // A binary key, such as one in Avro or a Long, can be the wanted one although its bytes differ from the
            // text.
            DecodedField found = decoded.decodeKey();
            if (!found.isKnown()) {
                return Outcome.UNDECODABLE;
            } else if (!Arrays.equals(found.plain().getBytes(UTF_8), key)) {
                return Outcome.NO_MATCH;
            }
        }
        if (keyJson != null) {
            DecodedField found = decoded.decodeKey();
            if (!keyJson.equals(found.json())) {
                return found.isKnown() ? Outcome.NO_MATCH : Outcome.UNDECODABLE;
            }
        }
        Outcome ofText = findText(decoded);
        if (fields == null || ofText == Outcome.NO_MATCH) {
            return ofText;
        }
        Outcome ofFields = fields.test(decoded);
        return ofFields == Outcome.MATCH ? ofText : ofFields;
    }

    private Outcome findText(RecordFields decoded) {
        if (text.isEmpty()
                || contains(decoded.storedValue)
                || contains(decoded.storedKey)
                || decoded.anyHeader.test(header -> contains(header.key().getBytes(UTF_8)) || contains(header.value()))
                || decoded.decodeValue().contains(text)
                || decoded.decodeKey().contains(text)) {
            return Outcome.MATCH;
        }
        return decoded.decodeValue().isKnown() && decoded.decodeKey().isKnown()
                ? Outcome.NO_MATCH
                : Outcome.UNDECODABLE;
    }

    private boolean contains(byte[] field) {
        return field != null && asLatin1(field).contains(textBytes);
    }

    /**
     * Says how many records a filter has no result for, with one phrase for each reason.
     *
     * @param counts the number of records for the ordinal of each outcome
     */
    public static List<String> skipped(long[] counts) {
        List<String> phrases = new ArrayList<>();
        for (Outcome outcome : Outcome.values()) {
            String reason =
                    switch (outcome) {
                        case MATCH, NO_MATCH -> null;
                        case MISSING_FIELD -> " without the field";
                        case UNDECODABLE -> " that cannot be decoded";
                        case UNFIT_VALUE -> " with a type or value that the filter cannot use";
                        case OVER_LIMIT -> " over the limits of a filter";
                    };
            if (reason != null && counts[outcome.ordinal()] > 0) {
                phrases.add(Quantities.count(counts[outcome.ordinal()]) + reason);
            }
        }
        return phrases;
    }
}
