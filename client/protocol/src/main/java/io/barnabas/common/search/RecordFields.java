package io.barnabas.common.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.FieldFilter;
import io.barnabas.common.FieldFilter.Content;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.SchemaId;
import io.barnabas.common.search.Message.Field;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/** A record as a filter sees it. Its key and its value are decoded once, at their first use. */
final class RecordFields implements FieldFilter.Fields {
    private static final int MAX_HEADERS = 10_000;

    final byte[] storedKey;
    final byte[] storedValue;
    final Predicate<Predicate<Header>> anyHeader;

    private final int partition;
    private final long offset;
    private final long timestampMs;
    private final MessageDecoder decoder;
    private DecodedField key;
    private DecodedField value;

    RecordFields(
            int partition,
            long offset,
            long timestampMs,
            byte[] storedKey,
            byte[] storedValue,
            Predicate<Predicate<Header>> anyHeader,
            MessageDecoder decoder) {
        this.partition = partition;
        this.offset = offset;
        this.timestampMs = timestampMs;
        this.storedKey = storedKey;
        this.storedValue = storedValue;
        this.anyHeader = anyHeader;
        this.decoder = decoder;
    }

    @Override
    public int partition() {
        return partition;
    }

    @Override
    public Content key() {
        return content(decodeKey());
    }

    @Override
    public Content value() {
        return content(decodeValue());
    }

    DecodedField decodeKey() {
        if (key == null) {
            key = decoder.key(Field.of(storedKey).cut(Message.MAX_WHOLE_FIELD_BYTES), lastHeader(SchemaId.KEY_HEADER));
        }
        return key;
    }

    DecodedField decodeValue() {
        if (value == null) {
            value = storedValue != null && storedValue.length > Message.MAX_WHOLE_FIELD_BYTES
                    ? DecodedField.undecoded(new Field(new byte[0], storedValue.length), "")
                    : decoder.value(
                            () -> Field.of(storedKey), Field.of(storedValue), lastHeader(SchemaId.VALUE_HEADER));
        }
        return value;
    }

    private static Content content(DecodedField field) {
        return field.isKnown() ? new Content(field.text(), field.isJson(), field.names()) : null;
    }

    private byte[] lastHeader(String name) {
        byte[][] last = {null};
        boolean unused = anyHeader.test(header -> {
            if (header.key().equals(name)) {
                last[0] = header.value();
            }
            return false;
        });
        return last[0] == null ? new byte[0] : last[0];
    }

    @Override
    public Map<String, String> headers() {
        Map<String, String> headers = new LinkedHashMap<>();
        int[] count = {0};
        boolean hasTooMany = anyHeader.test(header -> {
            headers.put(header.key(), header.value() == null ? null : new String(header.value(), UTF_8));
            return ++count[0] > MAX_HEADERS;
        });
        return hasTooMany ? null : headers;
    }

    @Override
    public long offset() {
        return offset;
    }

    @Override
    public long timestampMs() {
        return timestampMs;
    }
}
