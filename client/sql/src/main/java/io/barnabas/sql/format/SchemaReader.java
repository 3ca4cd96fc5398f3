package io.barnabas.sql.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Descriptors.Descriptor;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.protobuf.ProtobufSchema;
import io.barnabas.schema.serde.BinaryInput;
import io.barnabas.schema.serde.RecordFormatException;
import io.barnabas.schema.serde.SchemaPrefix;
import java.io.IOException;
import java.util.function.Consumer;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.RowType;

/** Reads Avro and Protobuf as the schema of a table sees them, whichever version they were written with. */
final class SchemaReader implements ValueReader {
    private final RowType row;
    private final SchemaId tableId;
    private final ProtobufMessage message;
    private final Schemas schemas;
    private ParsedSchema table;

    SchemaReader(RowType row, SchemaId tableId, ProtobufMessage message, Schemas schemas) {
        this.row = row;
        this.tableId = tableId;
        this.message = message;
        this.schemas = schemas;
    }

    @Override
    public RowData read(byte[] value, Consumer<JsonNode> inspector) throws IOException {
        if (!SchemaPrefix.isPresent(value)) {
            throw new IOException("it has no schema");
        }
        if (table == null) {
            table = schemas.get(tableId);
        }
        SchemaId id = SchemaPrefix.schemaId(value);
        ParsedSchema writer = schemas.find(id);
        if (writer == null) {
            throw new IOException("the registry does not have its schema " + id);
        }
        if (writer.type() != table.type()) {
            throw new IOException("its schema " + id + " has the type " + writer.type());
        }
        try {
            JsonNode fields = decode(writer, value);
            inspector.accept(fields);
            return JsonToRow.row(row, fields);
        } catch (RecordFormatException e) {
            throw new IOException("it cannot be read with its schema " + id + ". " + e.getMessage(), e);
        }
    }

    private JsonNode decode(ParsedSchema writer, byte[] value) {
        BinaryInput input = new BinaryInput(value, SchemaPrefix.size(value));
        if (table instanceof ProtobufSchema protobuf) {
            Descriptor type = message.finder().message(protobuf, message.indexes());
            return ProtobufRows.decode((ProtobufSchema) writer, type, message.finder(), input);
        }
        return AvroDecoder.decode(((AvroSchema) writer).schema(), ((AvroSchema) table).schema(), input);
    }
}
