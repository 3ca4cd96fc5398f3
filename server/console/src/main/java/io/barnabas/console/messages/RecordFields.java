package io.barnabas.console.messages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.FieldFilter;
import io.barnabas.common.FieldFilter.Content;
import io.barnabas.common.record.BatchReader;
import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.integration.SchemaDecoder.Decoded;
import io.barnabas.storage.validation.SchemaId;
import java.util.LinkedHashMap;
import java.util.Map;

/** Decodes the current record of a reader for a filter. */
record RecordFields(int partition, BatchReader reader, SchemaDecoder schemas) implements FieldFilter.Fields {
    private static final int MAX_HEADERS = 10_000;

    @Override
    public Content key() {
        return reader.keySize() > Message.MAX_WHOLE_FIELD_BYTES ? null : content(reader.key(), SchemaId.KEY_HEADER);
    }

    @Override
    public Content value() {
        return reader.valueSize() > Message.MAX_WHOLE_FIELD_BYTES
                ? null
                : content(reader.value(), SchemaId.VALUE_HEADER);
    }

    private Content content(byte[] bytes, String schemaHeader) {
        if (bytes == null) {
            return new Content(null, false);
        }
        Decoded decoded = schemas.decodeForFilter(lastHeader(schemaHeader), bytes);
        if (decoded != null) {
            return decoded.json() == null ? null : new Content(decoded.json(), true);
        }
        String text = FieldText.decode(bytes, false);
        // Only objects and arrays are parsed, so that key == "42" finds the key 42.
        return text == null ? null : new Content(text, FieldText.isJson(text));
    }

    private byte[] lastHeader(String name) {
        byte[][] last = {null};
        reader.anyHeader(header -> {
            if (header.key().equals(name)) {
                last[0] = header.value();
            }
            return false;
        });
        return last[0] == null ? new byte[0] : last[0];
    }

    @Override
    public Map<String, String> headers() {
        if (reader.headerCount() > MAX_HEADERS) {
            return null;
        }
        Map<String, String> headers = new LinkedHashMap<>();
        reader.anyHeader(header -> {
            headers.put(header.key(), header.value() == null ? null : new String(header.value(), UTF_8));
            return false;
        });
        return headers;
    }

    @Override
    public long offset() {
        return reader.offset();
    }

    @Override
    public long timestampMs() {
        return reader.timestamp();
    }
}
