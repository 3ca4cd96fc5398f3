package io.barnabas.connect.converter;

import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.client.SchemaRegistryClient;
import io.barnabas.schema.client.SchemaRegistryException;
import io.barnabas.schema.parser.SchemaParser;
import io.barnabas.schema.serde.RecordFormatException;
import io.barnabas.schema.serde.SchemaPrefix;
import io.barnabas.schema.serde.SubjectNames;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;
import org.slf4j.LoggerFactory;

/**
 * A converter for keys and values whose schemas are in the registry.
 *
 * <p>A bad record causes a {@link DataException}. A registry that cannot be used causes an {@link Error}, which fails the task.
 */
public abstract class RegistryConverter implements Converter {
    protected static final int CACHED_SCHEMAS = 1000;
    /** A parsed schema takes many times the memory of its text. */
    protected static final int CACHED_CHARS = 4 << 20;

    private static final String URL = "schema.registry.url";
    private static final String RETRY_TIMEOUT = "schema.registry.wait.ms";
    /** Less than the default of {@code max.poll.interval.ms}, so that a waiting sink keeps its partitions. */
    private static final long DEFAULT_RETRY_TIMEOUT_MS = 240_000;

    private final SchemaType format;
    private SchemaRegistryClient registry;
    private SubjectNames subjectNames;
    private LossLogger losses;
    private boolean isKey;

    /**
     * A failure that is not the fault of a record. It is an error, because with {@code errors.tolerance=all} Connect skips a record after
     * any exception of a converter, even a retriable one.
     */
    private static final class TaskError extends Error {
        private static final long serialVersionUID = 1;

        TaskError(String message, Throwable cause) {
            super(message, cause);
        }
    }

    protected RegistryConverter(SchemaType format) {
        this.format = format;
    }

    /**
     * Decodes a key or value that begins with a {@link SchemaPrefix}.
     *
     * @param reading takes note of the parts that are left out
     * @throws RecordFormatException if it does not fit its schema
     */
    protected abstract SchemaAndValue decode(String topic, byte[] data, Reading reading);

    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
        this.isKey = isKey;
        losses = new LossLogger(
                prefix(),
                LoggerFactory.getLogger(getClass())::warn,
                CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES));
        ConverterSettings.throwIfHasRules(settings);
        ConverterSettings.throwIfChanged(settings, ConverterSettings.FIXED);
        Long retryTimeoutMs =
                (Long) ConfigDef.parseType(RETRY_TIMEOUT, settings.get(RETRY_TIMEOUT), ConfigDef.Type.LONG);
        Duration retryTimeout = Duration.ofMillis(retryTimeoutMs == null ? DEFAULT_RETRY_TIMEOUT_MS : retryTimeoutMs);
        Object strategy = settings.get(part() + ".subject.name.strategy");
        try {
            subjectNames = SubjectNames.named(strategy == null ? null : strategy.toString());
            registry = new SchemaRegistryClient(settings, retryTimeout, LoggerFactory.getLogger(getClass())::warn);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(e.getMessage().replace(" " + URL, " " + part() + ".converter." + URL));
        }
    }

    private String part() {
        return isKey ? "key" : "value";
    }

    private String prefix() {
        return isKey ? "key.converter." : "value.converter.";
    }

    protected final SchemaRegistryClient registry() {
        return registry;
    }

    /** The record header that can have the id of the schema. */
    protected final String idHeader() {
        return isKey ? SchemaPrefix.KEY_HEADER : SchemaPrefix.VALUE_HEADER;
    }

    /** @param typeName the full name of the Avro record or Protobuf message, or the title of the JSON schema */
    protected final String subject(String topic, String typeName) {
        return subjectNames.subject(topic, isKey, typeName);
    }

    /** The subject with which the id in a record is looked up, or null. */
    protected final String recordSubject(String topic) {
        return subjectNames.ofRecord(topic, isKey);
    }

    /** The schema that a record of a topic names. */
    protected final SchemaText schemaOf(String topic, SchemaId id) {
        return registry.byId(id, recordSubject(topic));
    }

    /** Like {@link #subject}, but in the context that has the schema of a record. */
    protected final String subjectOf(String topic, SchemaId id, String typeName) {
        return registry.contextOf(id, recordSubject(topic)) + subject(topic, typeName);
    }

    /** The beginning of an error message. Keys and values have separate converters, so the user must know which one has failed. */
    protected final String describe(String topic) {
        return "The " + part() + " of a record of topic " + topic;
    }

    /** An error that fails the task, whatever {@code errors.tolerance} says. */
    protected static Error taskError(String message, Throwable cause) {
        return new TaskError(message, cause);
    }

    protected static Error registryError(String topic, SchemaRegistryException cause) {
        return new TaskError(
                "The task stops at a record of topic " + topic
                        + ", because the schema registry cannot be used. No record"
                        + " is skipped: restart the task when the problem is solved. " + cause.getMessage(),
                cause);
    }

    /** Refuses all but tombstones and missing keys. A converter that can write overrides it. */
    @Override
    public byte[] fromConnectData(String topic, Schema schema, Object value) {
        if (value == null) {
            return null;
        }
        throw new TaskError(
                "The " + getClass().getSimpleName()
                        + " of Barnabas only reads records, so a source connector cannot use it. Set " + part()
                        + ".converter=io.barnabas.connect.avro.AvroConverter, or install Confluent's converter",
                null);
    }

    @Override
    public final SchemaAndValue toConnectData(String topic, Headers headers, byte[] data) {
        Header header = headers == null ? null : headers.lastHeader(idHeader());
        return toConnectData(topic, SchemaPrefix.join(header == null ? null : header.value(), data));
    }

    @Override
    public final SchemaAndValue toConnectData(String topic, byte[] data) {
        if (data == null) {
            return SchemaAndValue.NULL;
        }
        if (!SchemaPrefix.isPresent(data)) {
            throw new DataException(describe(topic) + " was not written with a schema of the registry. Set " + part()
                    + ".converter to the converter that fits its format, such as"
                    + " org.apache.kafka.connect.storage.StringConverter for text");
        }
        try {
            Reading reading = new Reading(data, prefix());
            SchemaAndValue decoded = decode(topic, data, reading);
            reading.losses().forEach((loss, place) -> losses.add(topic, loss, place));
            return decoded;
        } catch (SchemaRegistryException e) {
            if (!e.isUnknownSchema()) {
                throw registryError(topic, e);
            }
            throw new DataException(describe(topic) + " has an unknown schema: " + e.getMessage(), e);
        } catch (RecordFormatException e) {
            // Without a cause, because tools show the innermost one, which does not say whether the key or the value is
            // wrong.
            throw new DataException(describe(topic) + " cannot be decoded: " + e.getMessage());
        }
    }

    protected final void throwIfOtherFormat(SchemaId id, SchemaText text) {
        if (text.type() != format) {
            String converter =
                    switch (text.type()) {
                        case AVRO -> "avro.AvroConverter";
                        case JSON -> "json.JsonSchemaConverter";
                        case PROTOBUF -> "protobuf.ProtobufConverter";
                    };
            throw new RecordFormatException("its schema " + id + " has the type " + text.type() + ". Set " + part()
                    + ".converter=io.barnabas.connect." + converter);
        }
    }

    /** Parses the schema of a record, which must have the format of this converter. */
    protected final ParsedSchema parse(SchemaId id, SchemaText text) {
        throwIfOtherFormat(id, text);
        try {
            return SchemaParser.parse(text);
        } catch (InvalidSchemaException e) {
            throw new RecordFormatException("its schema " + id + " cannot be used. " + e.getMessage(), e);
        }
    }
}
