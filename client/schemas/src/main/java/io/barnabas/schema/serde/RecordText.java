package io.barnabas.schema.serde;

import com.squareup.wire.schema.MessageType;
import io.barnabas.schema.BoundedCache;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.client.SchemaRegistryException;
import io.barnabas.schema.parser.SchemaParser;
import io.barnabas.schema.protobuf.ProtobufSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** Shows keys and values of records as JSON, with the help of the registry. Thread-safe. */
public final class RecordText {
    private static final int CACHED_SCHEMAS = 200;

    private final IntFunction<SchemaText> schemas;
    private final BoundedCache<Integer, ParsedSchema> parsed = new BoundedCache<>(CACHED_SCHEMAS);

    /** @param schemas finds a schema by its id, such as {@code SchemaRegistryClient::byId} */
    public RecordText(IntFunction<SchemaText> schemas) {
        this.schemas = schemas;
    }

    /** @param json the value as JSON text */
    public record Decoded(int schemaId, SchemaType type, String json) {}

    /**
     * Decodes a key or value that has a header.
     *
     * @throws RecordFormatException if it has no header or does not fit its schema
     * @throws SchemaRegistryException if the registry does not know the schema or does not answer
     */
    public Decoded decode(byte[] data) {
        if (!RecordHeader.isPresent(data)) {
            throw new RecordFormatException(
                    "The record has no schema: it does not begin with a zero and the id of a schema");
        }
        int id = RecordHeader.schemaId(data);
        ParsedSchema schema = parsed.get(id);
        if (schema == null) {
            schema = parse(id);
            parsed.put(id, schema);
        }
        BinaryInput input = new BinaryInput(data, RecordHeader.BYTES);
        String json =
                switch (schema.type()) {
                    case AVRO -> avro((AvroSchema) schema, data);
                    case JSON -> input.readText((long) data.length - RecordHeader.BYTES);
                    case PROTOBUF -> protobuf((ProtobufSchema) schema, input);
                };
        return new Decoded(id, schema.type(), json);
    }

    private ParsedSchema parse(int id) {
        try {
            return SchemaParser.parse(schemas.apply(id));
        } catch (InvalidSchemaException e) {
            throw new RecordFormatException("The schema " + id + " of the record cannot be used. " + e.getMessage(), e);
        }
    }

    private static String avro(AvroSchema avro, byte[] data) {
        return AvroToJson.convert(avro.schema(), AvroFraming.unwrap(avro.schema(), data));
    }

    private static String protobuf(ProtobufSchema schema, BinaryInput input) {
        // The path to the message: its position in the file, and then in each enclosing message.
        // A single 0 stands for the first message.
        long count = input.readZigZag();
        List<Integer> path = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            input.countValue();
            path.add((int) input.readZigZag());
        }
        MessageType message = schema.message(path.isEmpty() ? List.of(0) : path);
        if (message == null) {
            throw new RecordFormatException("The schema has no message at the position " + path);
        }
        return new ProtobufToJson(schema.types()).convert(message, input).toString();
    }
}
