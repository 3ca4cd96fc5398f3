package io.barnabas.schema.serde;

import com.google.protobuf.Descriptors.Descriptor;
import io.barnabas.common.FieldNames;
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
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** Shows keys and values of records as JSON, with the help of the registry. Thread-safe. */
public final class RecordText {
    private static final int CACHED_SCHEMAS = 200;
    /** A parsed schema takes many times the memory of its text. */
    private static final int CACHED_CHARS = 1 << 20;

    private final BiFunction<SchemaId, String, SchemaText> schemas;
    private final MessageIndexes indexes;
    private final UnaryOperator<BinaryInput> limits;
    private final BoundedCache<Key, Parsed> parsed = new BoundedCache<>(CACHED_SCHEMAS, CACHED_CHARS, Parsed::chars);

    private record Key(SchemaId id, String subject) {}

    private record Parsed(ParsedSchema schema, long chars) {}

    /** @param schemas finds a schema by its id and subject, such as {@code SchemaRegistryClient::byId} */
    public RecordText(BiFunction<SchemaId, String, SchemaText> schemas) {
        this(schemas, Map.of());
    }

    /** @param settings the settings of {@link MessageIndexes} */
    public RecordText(BiFunction<SchemaId, String, SchemaText> schemas, Map<String, String> settings) {
        this(schemas, settings, UnaryOperator.identity());
    }

    /** @param limits sets the limits of each record */
    RecordText(
            BiFunction<SchemaId, String, SchemaText> schemas,
            Map<String, String> settings,
            UnaryOperator<BinaryInput> limits) {
        this.schemas = schemas;
        this.indexes = new MessageIndexes(settings);
        this.limits = limits;
    }

    /** @param json the value as JSON text */
    public record Decoded(SchemaId schemaId, SchemaType type, String json) {}

    /**
     * Decodes a key or value that has a {@link SchemaPrefix}.
     *
     * @param subject that of the key or value, which selects the context of an id; null if it is unknown
     * @throws RecordFormatException if it has no prefix, does not fit its schema, or can be several messages
     * @throws SchemaRegistryException if the registry does not know the schema or does not answer
     */
    public Decoded decode(String subject, byte[] data) {
        return decode(subject, data, false);
    }

    /** @param isPlain whether to use the console's {@linkplain PlainJson plain form}, or that of Confluent's tools */
    Decoded decode(String subject, byte[] data, boolean isPlain) {
        if (!SchemaPrefix.isPresent(data)) {
            throw new RecordFormatException(
                    "The record has no schema: it does not begin with the id of a schema, and no header has one");
        }
        SchemaId id = SchemaPrefix.schemaId(data);
        ParsedSchema schema = schema(new Key(id, subject));
        BinaryInput input = new BinaryInput(data, SchemaPrefix.size(data));
        String json =
                switch (schema.type()) {
                    case AVRO -> avro((AvroSchema) schema, data, isPlain);
                    case JSON -> input.readText((long) data.length - SchemaPrefix.size(data));
                    case PROTOBUF -> protobuf((ProtobufSchema) schema, limits.apply(input), isPlain);
                };
        return new Decoded(id, schema.type(), json);
    }

    /** The names of the fields of a key or value that can be decoded. */
    FieldNames names(String subject, byte[] data) {
        if (!(schema(new Key(SchemaPrefix.schemaId(data), subject)) instanceof ProtobufSchema schema)) {
            return FieldNames.NONE;
        }
        BinaryInput input = new BinaryInput(data, SchemaPrefix.size(data));
        return new ProtobufFieldNames(indexes.message(schema, MessageIndexes.read(input)), new HashMap<>());
    }

    private ParsedSchema schema(Key key) {
        Parsed known = parsed.get(key);
        return (known == null ? parse(key, schemas.apply(key.id(), key.subject())) : known).schema();
    }

    /** Threads that need the same schema share one copy. */
    private synchronized Parsed parse(Key key, SchemaText text) {
        try {
            Parsed known = parsed.get(key);
            if (known == null) {
                known = new Parsed(SchemaParser.parse(text), text.chars());
                parsed.put(key, known);
            }
            return known;
        } catch (InvalidSchemaException e) {
            throw new RecordFormatException(
                    "The schema " + key.id() + " of the record cannot be used. " + e.getMessage(), e);
        }
    }

    private String avro(AvroSchema avro, byte[] data, boolean isPlain) {
        return AvroToJson.convert(avro.schema(), limits.apply(AvroFraming.unwrap(avro.schema(), data)), isPlain);
    }

    private String protobuf(ProtobufSchema schema, BinaryInput input, boolean isPlain) {
        Descriptor message = indexes.message(schema, MessageIndexes.read(input));
        return isPlain
                ? ProtobufToJson.plain(message, input)
                : ProtobufToJson.convert(message, input).toString();
    }
}
