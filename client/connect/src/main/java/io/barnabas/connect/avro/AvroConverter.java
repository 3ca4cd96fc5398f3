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
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores keys and values in Avro and their schemas in the registry. Its settings and records are those of Confluent's converter of
 * the same name.
 *
 * <p>A bad record causes a {@link DataException}. A registry that cannot be used causes an {@link Error}, which fails the task.
 */
public final class AvroConverter implements Converter {
    private static final Logger LOG = LoggerFactory.getLogger(AvroConverter.class);
    private static final int CACHED_SCHEMAS = 1000;
    private static final String PATIENCE = "schema.registry.wait.ms";
    /** Less than the default of {@code max.poll.interval.ms}, so that a waiting sink keeps its partitions. */
    private static final long DEFAULT_PATIENCE_MS = 240_000;

    private static final String LATEST = "use.latest.version";
    private static final String LATEST_WITH_METADATA = "use.latest.with.metadata";
    /** The registry's answers that a schema is not in its subject, incompatible, or invalid. */
    private static final Set<Integer> SCHEMA_REFUSED = Set.of(40_401, 40_402, 40_403, 409, 40_901, 42_201);

    private final BoundedCache<TopicSchema, WriterSchema> writers = new BoundedCache<>(CACHED_SCHEMAS);
    private final BoundedCache<TopicId, ReaderSchema> readers = new BoundedCache<>(CACHED_SCHEMAS);
    private final BoundedCache<TopicId, AvroSubjects.Target> upgrades = new BoundedCache<>(CACHED_SCHEMAS);
    private SchemaRegistryClient registry;
    private AvroSubjects subjects;
    /** Chooses the version to which records are converted when they are read. Null if they keep their own. */
    private AvroSubjects latestVersions;

    private SubjectNames subjectNames;
    private ConverterOptions options;
    private boolean isKey;
    private String idHeader;

    private record TopicSchema(String topic, Schema schema) {}

    private record TopicId(String topic, SchemaId id) {}

    private record WriterSchema(AvroSubjects.Target target, org.apache.avro.Schema schema) {}

    private record ReaderSchema(SchemaText text, org.apache.avro.Schema avro, Schema schema) {}

    /** With {@code errors.tolerance=all}, Connect skips a record after any exception of a converter, even a retriable one. */
    private static final class RegistryError extends Error {
        private static final long serialVersionUID = 1;

        RegistryError(String topic, SchemaRegistryException cause) {
            super(
                    "The task stops at a record of topic " + topic
                            + ", because the schema registry cannot be used. No record"
                            + " is skipped: restart the task when the problem is solved. " + cause.getMessage(),
                    cause);
        }
    }

    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
        this.isKey = isKey;
        idHeader = isKey ? SchemaPrefix.KEY_HEADER : SchemaPrefix.VALUE_HEADER;
        options = ConverterOptions.of(settings);
        Long patienceMs = (Long) ConfigDef.parseType(PATIENCE, settings.get(PATIENCE), ConfigDef.Type.LONG);
        Duration patience = Duration.ofMillis(patienceMs == null ? DEFAULT_PATIENCE_MS : patienceMs);
        Object strategy = settings.get((isKey ? "key" : "value") + ".subject.name.strategy");
        try {
            subjectNames = SubjectNames.named(strategy == null ? null : strategy.toString());
            registry = new SchemaRegistryClient(settings, patience, LOG::warn);
            subjects = new AvroSubjects(registry, settings, isKey);
            latestVersions = latestVersions(settings);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(e.getMessage());
        }
    }

    private AvroSubjects latestVersions(Map<String, ?> settings) {
        Object metadata = settings.get(LATEST_WITH_METADATA);
        if (!ConverterOptions.isTrue(settings, LATEST, false)
                && (metadata == null || metadata.toString().isBlank())) {
            return null;
        }
        Map<String, Object> reading = new HashMap<>(
                Map.of("auto.register.schemas", false, "latest.compatibility.strict", false, LATEST, true));
        reading.put(LATEST_WITH_METADATA, metadata);
        return new AvroSubjects(registry, reading, isKey);
    }

    @Override
    public byte[] fromConnectData(String topic, Schema schema, Object value) {
        return fromConnectData(topic, null, schema, value);
    }

    @Override
    public byte[] fromConnectData(String topic, Headers headers, Schema schema, Object value) {
        if (headers != null) {
            // A header that was copied from another record would win over the new prefix.
            headers.remove(idHeader);
        }
        if (value == null) {
            // A tombstone.
            return null;
        }
        Schema known = schema == null ? Schemaless.SCHEMA : schema;
        Object written = schema == null ? Schemaless.wrap(known, value) : value;
        try {
            WriterSchema writer = writer(topic, schema);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            BinaryEncoder encoder = EncoderFactory.get().directBinaryEncoder(bytes, null);
            new AvroWriter(encoder, options.keepsNulls()).write(known, writer.schema(), written);
            encoder.flush();
            return writer.target().wrap(bytes.toByteArray(), (name, guid) -> {
                if (headers == null) {
                    throw new DataException("The header " + name + " cannot be written: the caller passes no headers");
                }
                headers.add(name, guid);
            });
        } catch (SchemaRegistryException e) {
            if (!SCHEMA_REFUSED.contains(e.errorCode())) {
                throw new RegistryError(topic, e);
            }
            throw new DataException(
                    "The schema of a record for topic " + topic + " cannot be registered: " + e.getMessage(), e);
        } catch (ClassCastException | AvroRuntimeException | RecordFormatException e) {
            throw new DataException("A record for topic " + topic + " does not fit its schema: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException("Unexpected I/O error in an in-memory stream", e);
        }
    }

    private WriterSchema writer(String topic, Schema schema) {
        TopicSchema key = new TopicSchema(topic, schema);
        WriterSchema writer = writers.get(key);
        if (writer == null) {
            org.apache.avro.Schema avro = schema == null ? Schemaless.AVRO : AvroSchemas.convert(schema, options);
            String subject = subjectNames.subject(topic, isKey, avro);
            SchemaText text = SchemaText.of(SchemaType.AVRO, avro.toString());
            writer = new WriterSchema(subjects.target(subject, text, avro), avro);
            writers.put(key, writer);
        }
        return writer;
    }

    @Override
    public SchemaAndValue toConnectData(String topic, Headers headers, byte[] data) {
        Header header = headers == null ? null : headers.lastHeader(idHeader);
        return toConnectData(topic, SchemaPrefix.join(header == null ? null : header.value(), data));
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
            // Also before a conversion, because Avro's own reader trusts the lengths in a record.
            SchemaAndValue record = read(topic, data);
            return latestVersions == null ? record : read(topic, upgraded(topic, data));
        } catch (SchemaRegistryException e) {
            if (!e.isUnknownSchema()) {
                throw new RegistryError(topic, e);
            }
            throw new DataException("The schema of a record of topic " + topic + " is unknown: " + e.getMessage(), e);
        } catch (RecordFormatException e) {
            throw new DataException("A record of topic " + topic + " cannot be decoded: " + e.getMessage(), e);
        }
    }

    private SchemaAndValue read(String topic, byte[] data) {
        ReaderSchema reader = reader(new TopicId(topic, SchemaPrefix.schemaId(data)));
        Object value = new AvroReader(AvroFraming.unwrap(reader.avro(), data)).read(reader.avro(), reader.schema());
        if (value == null) {
            return SchemaAndValue.NULL;
        }
        return reader.schema() == Schemaless.SCHEMA
                ? new SchemaAndValue(null, Schemaless.unwrap(value))
                : new SchemaAndValue(reader.schema(), value);
    }

    private byte[] upgraded(String topic, byte[] data) {
        TopicId key = new TopicId(topic, SchemaPrefix.schemaId(data));
        ReaderSchema reader = reader(key);
        if (reader.avro().getType() == org.apache.avro.Schema.Type.BYTES) {
            // Plain bytes are not in Avro's encoding, and have nothing to convert.
            return data;
        }
        AvroSubjects.Target target = upgrades.get(key);
        if (target == null) {
            target = latestVersions.target(
                    subjectNames.subject(topic, isKey, reader.avro()), reader.text(), reader.avro());
            upgrades.put(key, target);
        }
        return target.wrap(Arrays.copyOfRange(data, SchemaPrefix.size(data), data.length), null);
    }

    private ReaderSchema reader(TopicId key) {
        ReaderSchema reader = readers.get(key);
        if (reader == null) {
            SchemaText text = registry.byId(key.id());
            org.apache.avro.Schema avro = parse(key.id(), text);
            // Sinks that write files need the version to tell which of two schemas is newer.
            Schema schema = avro.equals(Schemaless.AVRO)
                    ? Schemaless.SCHEMA
                    : ConnectSchemas.convert(
                            avro, registry.versionOf(subjectNames.subject(key.topic(), isKey, avro), text), options);
            reader = new ReaderSchema(text, avro, schema);
            readers.put(key, reader);
        }
        return reader;
    }

    private static org.apache.avro.Schema parse(SchemaId id, SchemaText text) {
        if (text.type() != SchemaType.AVRO) {
            throw new RecordFormatException("its schema " + id + " has the type " + text.type());
        }
        try {
            return AvroSchema.parse(text).schema();
        } catch (InvalidSchemaException e) {
            throw new RecordFormatException("its schema " + id + " cannot be used. " + e.getMessage(), e);
        }
    }
}
