package io.barnabas.connect.avro;

import io.barnabas.schema.BoundedCache;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.client.SchemaRegistryClient;
import io.barnabas.schema.client.SchemaRegistryException;
import io.barnabas.schema.serde.AvroFraming;
import io.barnabas.schema.serde.AvroSubjects;
import io.barnabas.schema.serde.RecordFormatException;
import io.barnabas.schema.serde.SchemaPrefix;
import io.barnabas.schema.serde.SubjectNames;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.storage.Converter;

/**
 * Stores keys and values in Avro and their schemas in the registry. Its settings and records are those of Confluent's converter of
 * the same name.
 */
public final class AvroConverter implements Converter {
    private static final int CACHED_SCHEMAS = 1000;

    private final BoundedCache<TopicSchema, WriterSchema> writers = new BoundedCache<>(CACHED_SCHEMAS);
    private final BoundedCache<SchemaId, ReaderSchema> readers = new BoundedCache<>(CACHED_SCHEMAS);
    private SchemaRegistryClient registry;
    private AvroSubjects subjects;
    private SubjectNames subjectNames;
    private boolean isKey;
    private boolean hasMetadata;
    private boolean correctsNames;

    private record TopicSchema(String topic, Schema schema) {}

    private record WriterSchema(AvroSubjects.Target target, org.apache.avro.Schema schema) {}

    private record ReaderSchema(org.apache.avro.Schema avro, Schema schema) {}

    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
        this.isKey = isKey;
        hasMetadata = isTrue(settings, "connect.meta.data", true);
        correctsNames = isTrue(settings, "scrub.invalid.names", false);
        Object strategy = settings.get((isKey ? "key" : "value") + ".subject.name.strategy");
        try {
            subjectNames = SubjectNames.named(strategy == null ? null : strategy.toString());
            registry = new SchemaRegistryClient(settings);
            subjects = new AvroSubjects(registry, settings, isKey);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(e.getMessage());
        }
    }

    private static boolean isTrue(Map<String, ?> settings, String name, boolean otherwise) {
        Object value = settings.get(name);
        return value == null ? otherwise : Boolean.parseBoolean(value.toString().trim());
    }

    @Override
    public byte[] fromConnectData(String topic, Schema schema, Object value) {
        if (value == null) {
            // A tombstone.
            return null;
        }
        Schema known = schema == null ? inferred(value) : schema;
        try {
            WriterSchema writer = writer(topic, known);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            BinaryEncoder encoder = EncoderFactory.get().directBinaryEncoder(bytes, null);
            new AvroWriter(encoder).write(known, writer.schema(), value);
            encoder.flush();
            return writer.target().wrap(bytes.toByteArray(), (name, guid) -> {
                throw new DataException("The converter cannot write the header " + name);
            });
        } catch (SchemaRegistryException e) {
            throw failure("The schema of a record for topic " + topic + " cannot be registered", e);
        } catch (ClassCastException | RecordFormatException e) {
            throw new DataException("A record for topic " + topic + " does not fit its schema: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException("Memory can be written", e);
        }
    }

    private static Schema inferred(Object value) {
        Schema.Type type = ConnectSchema.schemaType(value.getClass());
        if (type == null || !type.isPrimitive()) {
            throw new DataException("A value of " + value.getClass().getName()
                    + " has no schema, which Avro needs. Use a connector or a transformation that sets one");
        }
        return SchemaBuilder.type(type).build();
    }

    private WriterSchema writer(String topic, Schema schema) {
        TopicSchema key = new TopicSchema(topic, schema);
        WriterSchema writer = writers.get(key);
        if (writer == null) {
            org.apache.avro.Schema avro = AvroSchemas.convert(schema, hasMetadata, correctsNames);
            String subject = subjectNames.subject(topic, isKey, avro);
            SchemaText text = SchemaText.of(SchemaType.AVRO, avro.toString());
            writer = new WriterSchema(subjects.target(subject, text, avro), avro);
            writers.put(key, writer);
        }
        return writer;
    }

    private static ConnectException failure(String text, SchemaRegistryException e) {
        String message = text + ": " + e.getMessage();
        return e.isRetriable() ? new RetriableException(message, e) : new DataException(message, e);
    }

    @Override
    public SchemaAndValue toConnectData(String topic, byte[] data) {
        if (data == null) {
            return SchemaAndValue.NULL;
        }
        if (!SchemaPrefix.isPresent(data)) {
            throw new DataException("A record of topic " + topic
                    + " was not written with a schema of the registry. Use the converter that fits its format");
        }
        try {
            ReaderSchema reader = reader(SchemaPrefix.schemaId(data));
            Object value = new AvroReader(AvroFraming.unwrap(reader.avro(), data)).read(reader.avro(), reader.schema());
            return new SchemaAndValue(reader.schema(), value);
        } catch (SchemaRegistryException e) {
            throw failure("The schema of a record of topic " + topic + " cannot be read", e);
        } catch (RecordFormatException e) {
            throw new DataException("A record of topic " + topic + " cannot be decoded: " + e.getMessage(), e);
        }
    }

    private ReaderSchema reader(SchemaId id) {
        ReaderSchema reader = readers.get(id);
        if (reader == null) {
            SchemaText text = registry.byId(id);
            if (text.type() != SchemaType.AVRO) {
                throw new RecordFormatException("its schema " + id + " has the type " + text.type());
            }
            try {
                org.apache.avro.Schema avro = AvroSchema.parse(text).schema();
                reader = new ReaderSchema(avro, ConnectSchemas.convert(avro));
            } catch (InvalidSchemaException e) {
                throw new RecordFormatException("its schema " + id + " cannot be used. " + e.getMessage(), e);
            }
            readers.put(id, reader);
        }
        return reader;
    }
}
