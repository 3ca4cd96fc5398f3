package io.barnabas.schema.serde;

import com.google.protobuf.Descriptors.Descriptor;
import io.barnabas.schema.BoundedCache;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.client.SchemaRegistryException;
import io.barnabas.schema.parser.SchemaParser;
import io.barnabas.schema.protobuf.ProtobufSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Shows keys and values of records as JSON, with the help of the registry. Thread-safe. */
public final class RecordText {
    private static final int CACHED_SCHEMAS = 200;
    /** A parsed schema takes many times the memory of its text. */
    private static final int CACHED_CHARS = 1 << 20;

    private final Function<SchemaId, SchemaText> schemas;
    private final UnaryOperator<BinaryInput> limits;
    private final BoundedCache<SchemaId, Parsed> parsed =
            new BoundedCache<>(CACHED_SCHEMAS, CACHED_CHARS, Parsed::chars);

    private record Parsed(ParsedSchema schema, long chars) {}

    /** @param schemas finds a schema by its id, such as {@code SchemaRegistryClient::byId} */
    public RecordText(Function<SchemaId, SchemaText> schemas) {
        this(schemas, UnaryOperator.identity());
    }

    /** @param limits sets the limits of each record */
    RecordText(Function<SchemaId, SchemaText> schemas, UnaryOperator<BinaryInput> limits) {
        this.schemas = schemas;
        this.limits = limits;
    }

    /** @param json the value as JSON text */
    public record Decoded(SchemaId schemaId, SchemaType type, String json) {}

    /**
     * Decodes a key or value that has a {@link SchemaPrefix}.
     *
     * @throws RecordFormatException if it has no prefix or does not fit its schema
     * @throws SchemaRegistryException if the registry does not know the schema or does not answer
     */
    public Decoded decode(byte[] data) {
        if (!SchemaPrefix.isPresent(data)) {
            throw new RecordFormatException(
                    "The record has no schema: it does not begin with the id of a schema, and no header has one");
        }
        SchemaId id = SchemaPrefix.schemaId(data);
        Parsed known = parsed.get(id);
        if (known == null) {
            known = parse(id, schemas.apply(id));
        }
        ParsedSchema schema = known.schema();
        BinaryInput input = new BinaryInput(data, SchemaPrefix.size(data));
        String json =
                switch (schema.type()) {
                    case AVRO -> avro((AvroSchema) schema, data);
                    case JSON -> input.readText((long) data.length - SchemaPrefix.size(data));
                    case PROTOBUF -> protobuf((ProtobufSchema) schema, limits.apply(input));
                };
        return new Decoded(id, schema.type(), json);
    }

    /** Threads that need the same schema share one copy. */
    private synchronized Parsed parse(SchemaId id, SchemaText text) {
        try {
            Parsed known = parsed.get(id);
            if (known == null) {
                known = new Parsed(SchemaParser.parse(text), text.chars());
                parsed.put(id, known);
            }
            return known;
        } catch (InvalidSchemaException e) {
            throw new RecordFormatException("The schema " + id + " of the record cannot be used. " + e.getMessage(), e);
        }
    }

    private String avro(AvroSchema avro, byte[] data) {
        return AvroToJson.convert(avro.schema(), limits.apply(AvroFraming.unwrap(avro.schema(), data)));
    }

    private static String protobuf(ProtobufSchema schema, BinaryInput input) {
        return ProtobufToJson.convert(message(schema, input), input).toString();
    }

    /** Reads the message indexes, and returns the message that they select. */
    static Descriptor message(ProtobufSchema schema, BinaryInput input) {
        // The path to the message: its position in the file, and then in each enclosing message.
        // A single 0 stands for the first message.
        long count = input.readZigZag();
        List<Integer> path = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            input.countValue();
            path.add((int) input.readZigZag());
        }
        Descriptor message;
        try {
            message = schema.message(path.isEmpty() ? List.of(0) : path);
        } catch (InvalidSchemaException e) {
            throw new RecordFormatException("The schema of the record cannot be used. " + e.getMessage(), e);
        }
        if (message == null) {
            throw new RecordFormatException("The schema has no message at the position " + path);
        }
        return message;
    }
}
