package io.barnabas.tools.console;

import io.barnabas.cli.UsageException;
import io.barnabas.common.search.Schemas;
import io.barnabas.schema.BoundedCache;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.client.SchemaRegistryClient;
import io.barnabas.schema.client.SchemaRegistryException;
import io.barnabas.schema.serde.RecordJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.function.Consumer;

/** Decodes keys and values for a search with a schema registry. kafka-run-class.sh adds the libraries for it to the class path. */
final class RegistrySchemas implements Schemas {
    private static final int MAX_UNKNOWN = 1000;

    private final SchemaRegistryClient registry;
    private final RecordJson converter;
    /** Otherwise each record of an unknown schema would cost a request. */
    private final BoundedCache<String, SchemaRegistryException> unknown = new BoundedCache<>(MAX_UNKNOWN);

    /**
     * @param notices gets a line for the user when a wait for the registry begins or ends
     * @throws UsageException if a setting is wrong
     */
    RegistrySchemas(Map<String, String> settings, Consumer<String> notices) {
        try {
            registry = AvroMessageReader.registry(settings, notices);
            converter = new RecordJson(this::schema, settings);
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        }
    }

    private SchemaText schema(SchemaId id, String subject) {
        String name = id + " " + subject;
        SchemaRegistryException refusal = unknown.get(name);
        if (refusal != null) {
            throw refusal;
        }
        try {
            return registry.byId(id, subject);
        } catch (SchemaRegistryException e) {
            if (!e.isUnknownSchema()) {
                throw new UncheckedIOException(e.getMessage(), new IOException(e));
            }
            unknown.put(name, e);
            throw e;
        }
    }

    /** @throws FormatterUnavailableException if the registry does not answer or refuses the user, because the record may be a match */
    @Override
    public Decoded decode(String subject, byte[] header, byte[] data) {
        try {
            return Schemas.idOf(header, data) == null ? null : Schemas.convert(converter, subject, header, data);
        } catch (UncheckedIOException e) {
            throw new FormatterUnavailableException(e.getMessage(), e);
        }
    }
}
