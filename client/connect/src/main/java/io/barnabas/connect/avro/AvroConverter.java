package io.barnabas.connect.avro;

import io.barnabas.connect.converter.ConverterSettings;
import io.barnabas.connect.converter.Loss;
import io.barnabas.connect.converter.Reading;
import io.barnabas.connect.converter.RegistryConverter;
import io.barnabas.schema.BoundedCache;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.Unit;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.client.SchemaRegistryException;
import io.barnabas.schema.serde.AvroFraming;
import io.barnabas.schema.serde.AvroSubjects;
import io.barnabas.schema.serde.BinaryInput;
import io.barnabas.schema.serde.RecordFormatException;
import io.barnabas.schema.serde.SchemaPrefix;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores keys and values in Avro and their schemas in the registry. Its settings and records are those of Confluent's converter of
 * the same name.
 */
public final class AvroConverter extends RegistryConverter {
    private static final Logger LOG = LoggerFactory.getLogger(AvroConverter.class);
    private static final String LATEST = "use.latest.version";
    private static final String LATEST_WITH_METADATA = "use.latest.with.metadata";
    /** The registry's answers that a schema is not in its subject, incompatible, or invalid. */
    private static final Set<Integer> SCHEMA_REFUSED = Set.of(40_401, 40_402, 40_403, 409, 40_901, 42_201);

    private final BoundedCache<TopicSchema, WriterSchema> writers = new BoundedCache<>(CACHED_SCHEMAS);
    private final BoundedCache<TopicId, ReaderSchema> readers = new BoundedCache<>(CACHED_SCHEMAS);
    private final BoundedCache<TopicId, AvroSubjects.Target> upgrades = new BoundedCache<>(CACHED_SCHEMAS);
    private AvroSubjects subjects;
    /** Chooses the version to which records are converted when they are read. Null if they keep their own. */
    private AvroSubjects latestVersions;

    private ConverterOptions options;

    private record TopicSchema(String topic, Schema schema) {}

    /** @param subject the one with which the id is looked up, or null */
    private record TopicId(String topic, String subject, SchemaId id) {}

    private record WriterSchema(AvroSubjects.Target target, org.apache.avro.Schema schema) {}

    /** @param subject the one that has its versions, with the context */
    private record ReaderSchema(String subject, SchemaText text, org.apache.avro.Schema avro, Schema schema) {}

    public AvroConverter() {
        super(SchemaType.AVRO);
    }

    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
        super.configure(settings, isKey);
        options = ConverterOptions.of(settings);
        try {
            subjects = new AvroSubjects(registry(), settings, isKey, LOG::warn);
            latestVersions = latestVersions(settings, isKey);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(e.getMessage());
        }
    }

    private AvroSubjects latestVersions(Map<String, ?> settings, boolean isKey) {
        Object metadata = settings.get(LATEST_WITH_METADATA);
        if (!ConverterSettings.isTrue(settings, LATEST, false)
                && (metadata == null || metadata.toString().isBlank())) {
            return null;
        }
        Map<String, Object> reading = new HashMap<>(
                Map.of("auto.register.schemas", false, "latest.compatibility.strict", false, LATEST, true));
        reading.put(LATEST_WITH_METADATA, metadata);
        return new AvroSubjects(registry(), reading, isKey, LOG::warn);
    }

    @Override
    public byte[] fromConnectData(String topic, Schema schema, Object value) {
        return fromConnectData(topic, null, schema, value);
    }

    @Override
    public byte[] fromConnectData(String topic, Headers headers, Schema schema, Object value) {
        if (headers != null) {
            // A header that was copied from another record would win over the new prefix.
            headers.remove(idHeader());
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
            throwIfMeaningChanged(topic, e);
            if (!SCHEMA_REFUSED.contains(e.errorCode())) {
                throw registryError(topic, e);
            }
            throw new DataException(describe(topic) + " has a schema that cannot be registered: " + e.getMessage(), e);
        } catch (ClassCastException | AvroRuntimeException | RecordFormatException e) {
            throwIfMeaningChanged(topic, e);
            throw new DataException(describe(topic) + " does not fit its schema: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException("Unexpected I/O error in an in-memory stream", e);
        }
    }

    /** A changed column affects all later records, so the task must not skip them as bad ones. */
    private void throwIfMeaningChanged(String topic, RuntimeException refusal) {
        if (String.valueOf(refusal.getMessage()).contains("(" + Unit.MEANING_CHANGED + ")")) {
            throw taskError(
                    describe(topic) + " has another scale, time unit or logical type than its subject. No record is"
                            + " skipped. To convert values to the subject's scales and units, set the converter's"
                            + " auto.register.schemas=false and use.latest.version=true. Or, if all consumers read each"
                            + " record with its own schema, register the change with the subject's compatibility set"
                            + " to NONE. Then restart the task. " + refusal.getMessage(),
                    refusal);
        }
    }

    private WriterSchema writer(String topic, Schema schema) {
        TopicSchema key = new TopicSchema(topic, schema);
        WriterSchema writer = writers.get(key);
        if (writer == null) {
            org.apache.avro.Schema avro = schema == null ? Schemaless.AVRO : AvroSchemas.convert(schema, options);
            String subject = subject(topic, avro.getFullName());
            SchemaText text = SchemaText.of(SchemaType.AVRO, avro.toString());
            writer = new WriterSchema(subjects.target(subject, text, avro), avro);
            writers.put(key, writer);
        }
        return writer;
    }

    @Override
    protected SchemaAndValue decode(String topic, byte[] data, Reading reading) {
        TopicId key = new TopicId(topic, recordSubject(topic), SchemaPrefix.schemaId(data));
        ReaderSchema reader = reader(key);
        // Also before a conversion, because Avro's own reader trusts the lengths in a record.
        SchemaAndValue record = read(reader, data, reading);
        // Plain bytes are not in Avro's encoding, and have nothing to convert.
        if (latestVersions == null || reader.avro().getType() == org.apache.avro.Schema.Type.BYTES) {
            return record;
        }
        byte[] upgraded = upgraded(key, reader, data);
        return read(reader(new TopicId(topic, reader.subject(), SchemaPrefix.schemaId(upgraded))), upgraded, reading);
    }

    private static SchemaAndValue read(ReaderSchema reader, byte[] data, Reading reading) {
        BinaryInput input = AvroFraming.unwrap(reader.avro(), data);
        Object value = new AvroReader(input).read(reader.avro(), reader.schema());
        if (input.hasMore()) {
            reading.leaveOut(Loss.TRAILING_BYTES);
        }
        if (value == null) {
            return SchemaAndValue.NULL;
        }
        return reader.schema() == Schemaless.SCHEMA
                ? new SchemaAndValue(null, Schemaless.unwrap(value))
                : new SchemaAndValue(reader.schema(), value);
    }

    private byte[] upgraded(TopicId key, ReaderSchema reader, byte[] data) {
        AvroSubjects.Target target = upgrades.get(key);
        if (target == null) {
            target = latestVersions.target(reader.subject(), reader.text(), reader.avro());
            upgrades.put(key, target);
        }
        return target.wrap(Arrays.copyOfRange(data, SchemaPrefix.size(data), data.length), null);
    }

    private ReaderSchema reader(TopicId key) {
        ReaderSchema reader = readers.get(key);
        if (reader == null) {
            SchemaText text = registry().byId(key.id(), key.subject());
            org.apache.avro.Schema avro = ((AvroSchema) parse(key.id(), text)).schema();
            String subject = registry().contextOf(key.id(), key.subject()) + subject(key.topic(), avro.getFullName());
            // Sinks that write files need the version to tell which of two schemas is newer.
            Schema schema = avro.equals(Schemaless.AVRO)
                    ? Schemaless.SCHEMA
                    : ConnectSchemas.convert(avro, registry().versionOf(subject, text), options);
            reader = new ReaderSchema(subject, text, avro, schema);
            readers.put(key, reader);
        }
        return reader;
    }
}
