package io.barnabas.console.messages;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.FieldFilter;
import io.barnabas.common.FieldFilter.Outcome;
import io.barnabas.common.record.BatchReader;
import io.barnabas.console.integration.SchemaDecoder;
import java.util.Arrays;

/** Selects records by their content. Not thread-safe. */
public final class Filter {
    /** The longest search text. The time to search a field can grow with the product of both sizes. */
    private static final int MAX_TEXT_BYTES = 500;

    private final byte[] key;
    private final String text;
    private final FieldFilter fields;
    private final SchemaDecoder schemas;

    /**
     * @param key the exact key; empty for any
     * @param text a part of the key, the value or a header; empty for any
     * @throws IllegalArgumentException with a sentence for the user if the text is too long
     */
    public Filter(String key, String text) {
        this(key, text, null, SchemaDecoder.NONE);
    }

    /** @param fields an expression that must also be true; null if there is none */
    Filter(String key, String text, FieldFilter fields, SchemaDecoder schemas) {
        this.fields = fields;
        this.schemas = schemas;
        this.key = key.getBytes(UTF_8);
        this.text = asLatin1(text.getBytes(UTF_8));
        if (this.text.length() > MAX_TEXT_BYTES) {
            throw new IllegalArgumentException("The text to find may have at most " + MAX_TEXT_BYTES + " bytes.");
        }
    }

    /** Each byte becomes one character, because the JDK searches strings much faster than a loop would search arrays. */
    private static String asLatin1(byte[] bytes) {
        return new String(bytes, ISO_8859_1);
    }

    /** Whether it selects everything. */
    public boolean isEmpty() {
        return key.length == 0 && text.isEmpty() && fields == null;
    }

    Outcome test(int partition, BatchReader record) {
        if (!hasBytes(record)) {
            return Outcome.NO_MATCH;
        }
        return fields == null ? Outcome.MATCH : fields.test(new RecordFields(partition, record, schemas));
    }

    private boolean hasBytes(BatchReader record) {
        if (key.length > 0 && (record.keySize() != key.length || !Arrays.equals(record.key(), key))) {
            return false;
        }
        return text.isEmpty() || contains(record.value()) || contains(record.key()) || headersContain(record);
    }

    private boolean contains(byte[] field) {
        return field != null && asLatin1(field).contains(text);
    }

    private boolean headersContain(BatchReader record) {
        return record.anyHeader(header -> contains(header.key().getBytes(UTF_8)) || contains(header.value()));
    }
}
