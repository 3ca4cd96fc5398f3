package io.barnabas.server.handler.config;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.config.BrokerSecrets;
import io.barnabas.server.handler.ConfigCheck;
import io.barnabas.server.handler.ConfigPolicy;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.metadata.MetadataCache;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes the overrides of one resource, for both APIs that do so. */
public final class ConfigAlteration {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigAlteration.class);
    private static final int MAX_ATTEMPTS = 10;
    /** The resources of a request that are changed at a time, so that a large request does not overflow the queues of the checks. */
    private static final int MAX_CONCURRENT_CHANGES = 100;

    private final int brokerId;
    private final ConfigStore configStore;
    private final MetadataCache metadataCache;
    private final BrokerSecrets secrets;
    private final Executor slowTasks;
    private final Checks checks;

    /**
     * The parts that may veto a valid change.
     *
     * @param topicPolicy the policy for topics and groups; null if there is none
     * @param brokerPolicy the same for brokers
     * @param features the checks of the features, in the order in which they run
     */
    public record Checks(ConfigPolicy topicPolicy, ConfigPolicy brokerPolicy, List<ConfigCheck> features) {}

    /**
     * @param secrets encrypts secrets before they are stored
     * @param slowTasks encrypts, and reads key stores
     */
    public ConfigAlteration(
            int brokerId,
            ConfigStore configStore,
            MetadataCache metadataCache,
            BrokerSecrets secrets,
            Executor slowTasks,
            Checks checks) {
        this.brokerId = brokerId;
        this.configStore = configStore;
        this.metadataCache = metadataCache;
        this.secrets = secrets;
        this.slowTasks = slowTasks;
        this.checks = checks;
    }

    /** The result of changing one resource. */
    record Outcome(Errors error, String message) {
        static final Outcome DONE = new Outcome(Errors.NONE, null);
    }

    /**
     * The wanted change of one resource.
     *
     * @param requested the keys and values in the request
     * @param change maps the current overrides to the new ones, or throws the error for the client
     */
    record Wanted(
            byte resourceType, String name, Map<String, String> requested, UnaryOperator<Map<String, String>> change) {}

    /**
     * Changes resources, or only checks whether they could be changed.
     *
     * @param context the client, which needs the permission for each
     * @return the outcomes in the same order; never fails
     */
    CompletableFuture<List<Outcome>> alter(RequestContext context, List<Wanted> all, boolean validateOnly) {
        List<Errors> refusals = all.stream()
                .map(wanted -> ConfigResourceType.forId(wanted.resourceType())
                        .whyRefused(context, AclOperation.ALTER_CONFIGS, wanted.name()))
                .toList();
        List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            Wanted wanted = all.get(i);
            Errors refusal = refusals.get(i);
            CompletableFuture<?> turn = i < MAX_CONCURRENT_CHANGES
                    ? CompletableFuture.completedFuture(null)
                    : outcomes.get(i - MAX_CONCURRENT_CHANGES);
            outcomes.add(turn.thenCompose(previous -> refusal == Errors.NONE
                            ? alter(context, wanted, validateOnly).thenApply(overrides -> Outcome.DONE)
                            : CompletableFuture.completedFuture(new Outcome(refusal, null)))
                    .exceptionally(failure -> outcome(wanted.name(), failure)));
        }
        return Futures.values(outcomes);
    }

    private CompletableFuture<?> alter(RequestContext context, Wanted wanted, boolean validateOnly) {
        ConfigEntity entity = entity(wanted.resourceType(), wanted.name());
        if (entity == null) {
            return CompletableFuture.completedFuture(wanted.change().apply(Map.of()));
        }
        if (!isBroker(wanted)
                && checks.topicPolicy() == null
                && featureChecks(entity, wanted).isEmpty()) {
            return alterDirectly(entity, wanted.change(), validateOnly);
        }
        return decideAndWrite(context, entity, wanted, validateOnly, MAX_ATTEMPTS);
    }

    /**
     * The resource to change. The change itself refuses a default for all topics, which does not exist, other
     * brokers, and types that it does not know.
     *
     * @return null if there is no such resource, or if its configuration is not stored
     */
    private ConfigEntity entity(byte resourceType, String name) {
        ConfigResourceType type = ConfigResourceType.forId(resourceType);
        if (type == ConfigResourceType.BROKER) {
            return name.isEmpty()
                    ? ConfigEntity.defaultBroker()
                    : isThisBroker(name) ? ConfigEntity.broker(brokerId) : null;
        }
        if (type == ConfigResourceType.GROUP) {
            return group(name);
        }
        if (type != ConfigResourceType.TOPIC) {
            return null;
        }
        throwIfUnknownTopic(name);
        return name.isEmpty() ? null : ConfigEntity.topic(name);
    }

    /**
     * Returns the entity that stores a group's overrides.
     *
     * @throws ApiException INVALID_REQUEST for an empty id
     */
    static ConfigEntity group(String groupId) {
        if (groupId.isEmpty()) {
            throw new ApiException(
                    Errors.INVALID_REQUEST,
                    "The group id is empty. The brokers' settings are the default of all groups.");
        }
        return ConfigEntity.group(groupId);
    }

    private static boolean isBroker(Wanted wanted) {
        return wanted.resourceType() == ConfigResourceType.BROKER.id();
    }

    private List<ConfigCheck> featureChecks(ConfigEntity entity, Wanted wanted) {
        return checks.features().stream()
                .filter(check -> check.appliesTo(entity, wanted.requested().keySet()))
                .toList();
    }

    private boolean isThisBroker(String name) {
        try {
            return Integer.parseInt(name) == brokerId;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    /** The id of this broker. */
    int brokerId() {
        return brokerId;
    }

    private CompletableFuture<?> alterDirectly(
            ConfigEntity entity, UnaryOperator<Map<String, String>> change, boolean validateOnly) {
        return validateOnly ? configStore.read(entity).thenApply(change) : configStore.alter(entity, change);
    }

    /**
     * Reads the overrides, checks the change and writes the result. It decides before it writes, because the store's thread must not wait
     * for files, ciphers and plugins.
     */
    private CompletableFuture<Void> decideAndWrite(
            RequestContext context, ConfigEntity entity, Wanted wanted, boolean validateOnly, int attempts) {
        boolean isBroker = isBroker(wanted);
        ConfigPolicy policy = isBroker ? checks.brokerPolicy() : checks.topicPolicy();
        return configStore
                .read(entity)
                .thenComposeAsync(
                        stored -> {
                            Map<String, String> clear =
                                    isBroker ? secrets.decrypt(stored, ignored -> LOG.error("{}", ignored)) : stored;
                            Map<String, String> changed = wanted.change().apply(clear);
                            Map<String, String> encrypted =
                                    !isBroker || validateOnly ? changed : toStored(wanted, changed, stored, clear);
                            var decided = authorize(context, entity, wanted, encrypted);
                            CompletableFuture<Void> accepted = decided.thenCompose(any -> policy == null
                                    ? CompletableFuture.completedFuture(null)
                                    : policy.check(wanted.resourceType(), wanted.name(), wanted.requested(), changed));
                            for (ConfigCheck check : featureChecks(entity, wanted)) {
                                accepted = accepted.thenCompose(none -> check.check(entity, clear, changed));
                            }
                            if (validateOnly) {
                                return accepted;
                            }
                            for (ConfigCheck check : featureChecks(entity, wanted)) {
                                accepted = accepted.thenCompose(none -> check.prepare(entity, clear, changed));
                            }
                            return accepted.thenCompose(none -> decided)
                                    .thenCompose(
                                            overrides -> write(context, entity, wanted, stored, overrides, attempts));
                        },
                        slowTasks);
    }

    /**
     * Encrypts a broker's changed settings, and keeps the stored secrets that it cannot decrypt unless the request names them. Clients
     * cannot see those secrets, and they are usable again when the operator has corrected {@code password.encoder.secret}.
     */
    private Map<String, String> toStored(
            Wanted wanted, Map<String, String> changed, Map<String, String> stored, Map<String, String> clear) {
        Map<String, String> result = new HashMap<>(stored);
        result.keySet().removeAll(clear.keySet());
        result.keySet().removeAll(wanted.requested().keySet());
        result.putAll(secrets.encrypt(wanted.name(), changed, stored, clear));
        return result;
    }

    private CompletableFuture<Map<String, String>> authorize(
            RequestContext context, ConfigEntity entity, Wanted wanted, Map<String, String> overrides) {
        CompletableFuture<Map<String, String>> decided = CompletableFuture.completedFuture(overrides);
        for (ConfigCheck check : featureChecks(entity, wanted)) {
            decided = decided.thenCompose(after -> check.authorize(context, entity, after));
        }
        return decided;
    }

    private CompletableFuture<Void> write(
            RequestContext context,
            ConfigEntity entity,
            Wanted wanted,
            Map<String, String> read,
            Map<String, String> decided,
            int attempts) {
        return configStore
                .alter(entity, present -> present.equals(read) ? decided : present)
                .thenCompose(written -> written.equals(decided)
                        ? CompletableFuture.completedFuture(null)
                        : decideAndWrite(context, entity, wanted, false, throwIfLast(entity, attempts)));
    }

    /** Called after a concurrent change. Returns how many attempts are left. */
    private static int throwIfLast(ConfigEntity entity, int attempts) {
        if (attempts == 1) {
            throw new ApiException(
                    Errors.REQUEST_TIMED_OUT, "Other clients keep changing the configuration of " + entity.path());
        }
        return attempts - 1;
    }

    /** The error for a type of resource that the API cannot change. */
    static ApiException notServed(byte resourceType) {
        return new ApiException(
                Errors.INVALID_REQUEST,
                "AlterConfigs is only supported for topics and brokers, but resource type is "
                        + ConfigResourceType.nameOf(resourceType));
    }

    /** Refuses a topic that does not exist. The change itself refuses an empty name, because there is no default topic. */
    private void throwIfUnknownTopic(String topic) {
        if (!topic.isEmpty() && metadataCache.image().topic(topic) == null) {
            throw new ApiException(Errors.UNKNOWN_TOPIC_OR_PARTITION, "The topic '" + topic + "' does not exist.");
        }
    }

    private static Outcome outcome(String name, Throwable failure) {
        Throwable cause = Futures.cause(failure);
        Errors error = Errors.forException(failure);
        if (error == Errors.UNKNOWN_SERVER_ERROR && !(cause instanceof ApiException)) {
            LOG.error("Could not change the configuration of {}", name, cause);
            return new Outcome(error, error.message());
        }
        return new Outcome(error, cause.getMessage());
    }
}
