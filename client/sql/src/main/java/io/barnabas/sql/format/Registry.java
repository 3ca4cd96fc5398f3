package io.barnabas.sql.format;

import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.client.SchemaRegistryClient;
import io.barnabas.schema.client.SchemaRegistryException;
import java.io.Serializable;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The schema registry of a session. Flink gives each task a copy. Requests wait for a registry that is away and say so on standard
 * error, until an interrupt ends the wait.
 */
public final class Registry implements Serializable {
    private static final long serialVersionUID = 1;
    private static final Set<Integer> NO_SUBJECT_OR_VERSION = Set.of(40_401, 40_402);
    /** Such as one that demands encryption. Plain JSON must not take its place. */
    private static final int UNUSABLE_SCHEMA = 422;

    private final Map<String, String> settings;
    private final Duration retryTimeout;
    private final boolean isConfigured;
    /** Created on demand, because topics without schemas need no registry. */
    private transient SchemaRegistryClient client;

    /**
     * @param settings the settings of {@link SchemaRegistryClient}
     * @param isConfigured whether the user gave the address. At the default address, there may be no registry.
     */
    public Registry(Map<String, String> settings, Duration retryTimeout, boolean isConfigured) {
        this.isConfigured = isConfigured;
        this.settings = Map.copyOf(settings);
        this.retryTimeout = retryTimeout;
    }

    /** Finds the schemas that the keys or values with this subject name. */
    public Function<SchemaId, SchemaText> toRead(String subject) {
        return id -> sendRequest(() -> client().byId(id, subject));
    }

    /** @see SchemaRegistryClient#byIdToWrite */
    public Function<SchemaId, SchemaText> toWrite(String subject) {
        return id -> sendRequest(() -> client().byIdToWrite(id, subject));
    }

    /** @see SchemaRegistryClient#register */
    public SchemaId register(String subject, SchemaText schema) {
        return SchemaId.of(sendRequest(() -> client().register(subject, schema)));
    }

    /** The latest version of a subject, or null if it has none. Only a configured registry is retried, and has to answer. */
    public SchemaId latest(String subject) {
        return ifPresent(registry -> SchemaId.of(registry.latest(subject).id()));
    }

    /** Whether a subject exists in the default context, or has this schema in another one. */
    public boolean hasSubject(String subject, SchemaId id) {
        if (latest(subject) != null) {
            return true;
        }
        String context = ifPresent(registry -> registry.contextOf(id, subject));
        return context != null && !context.isEmpty();
    }

    private <T> T ifPresent(Function<SchemaRegistryClient, T> request) {
        try {
            return sendRequest(() -> request.apply(isConfigured ? client() : new SchemaRegistryClient(settings)));
        } catch (SchemaRegistryException e) {
            if (e.errorCode() == UNUSABLE_SCHEMA || (isConfigured && !NO_SUBJECT_OR_VERSION.contains(e.errorCode()))) {
                throw e;
            }
            return null;
        }
    }

    /** The latest version of a subject if the schema is an earlier one, or else null. */
    public SchemaId newer(String subject, SchemaId schema) {
        try {
            String inContext = client().contextOf(schema, subject) + subject;
            SchemaRegistryClient.RegisteredSchema latest = client().latest(inContext);
            SchemaId id = SchemaId.of(latest.id());
            // A table keeps only the id, which a subject of the same name in another context can have too.
            if (id.equals(schema) || !client().byId(id, subject).equals(latest.schema())) {
                return null;
            }
            Integer version = client().versionOf(inContext, client().byId(schema, subject));
            return version != null && version < latest.version() ? id : null;
        } catch (SchemaRegistryException e) {
            if (e.isRetriable()) {
                throw e;
            }
            // There is no such subject, or the user may read only schemas by their ids.
            return null;
        }
    }

    /** Runs a request, and names the registry in its error, whose text can be a single word. */
    private static <T> T sendRequest(Supplier<T> request) {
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
            client = new SchemaRegistryClient(settings, retryTimeout, System.err::println);
        }
        return client;
    }
}
