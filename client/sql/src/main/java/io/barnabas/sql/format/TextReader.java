package io.barnabas.sql.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.util.function.Consumer;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.StringData;

/** Reads values as text in UTF-8, or as bytes. */
record TextReader(boolean isBinary) implements ValueReader {
    @Override
    public RowData read(byte[] value, Consumer<JsonNode> inspector) throws IOException {
        if (!isBinary && !isText(value)) {
            throw new IOException("it is not text in UTF-8. A table with the one column `text` BYTES reads any value");
        }
        Object column = isBinary ? value : StringData.fromBytes(value);
        return GenericRowData.of(column);
    }

    static boolean isText(byte[] value) {
        return UnsafeByteOperations.unsafeWrap(value).isValidUtf8();
    }
}
