package io.barnabas.sql.format;

import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.client.SchemaRegistryClient;
import io.barnabas.schema.client.SchemaRegistryException;
import java.io.Serializable;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The schema registry of a session. Flink gives each task a copy. Requests wait for a registry that is away and say so on standard
 * error, until an interrupt ends the wait.
 */
public final class Registry implements Serializable {
    private static final long serialVersionUID = 1;

    private final Map<String, String> settings;
    private final Duration patience;
    /** Created on demand, because topics without schemas need no registry. */
    private transient SchemaRegistryClient client;

    /** @param settings of {@link SchemaRegistryClient} */
    public Registry(Map<String, String> settings, Duration patience) {
        this.settings = Map.copyOf(settings);
        this.patience = patience;
    }

    /** @see SchemaRegistryClient#byId */
    public SchemaText byId(SchemaId id) {
        return ask(() -> client().byId(id));
    }

    /** @see SchemaRegistryClient#byIdToWrite */
    public SchemaText byIdToWrite(SchemaId id) {
        return ask(() -> client().byIdToWrite(id));
    }

    /** @see SchemaRegistryClient#register */
    public SchemaId register(String subject, SchemaText schema) {
        return SchemaId.of(ask(() -> client().register(subject, schema)));
    }

    /** A refusal can be a single word, which does not say who refuses. */
    private static <T> T ask(Supplier<T> request) {
        try {
            return request.get();
        } catch (SchemaRegistryException e) {
            if (e.getMessage().contains("schema registry")) {
                throw e;
            }
            throw new SchemaRegistryException(
                    "The schema registry answers with the error " + e.errorCode() + ": " + e.getMessage(),
                    e.errorCode(),
                    e);
        }
    }

    private SchemaRegistryClient client() {
        if (client == null) {
            client = new SchemaRegistryClient(settings, patience, System.err::println);
        }
        return client;
    }
}
