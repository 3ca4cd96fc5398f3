package io.barnabas.tools.topicbackup;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.AlterConfigOp;
import io.barnabas.clients.admin.AlterConfigsOptions;
import io.barnabas.clients.admin.Config;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.clients.admin.CreateTopicsOptions;
import io.barnabas.clients.admin.NewTopic;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.common.ShellWord;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.RetentionFreeze;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.tools.TerseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A topic that is restored into a running cluster, and its settings in the three phases of a restore: while it is loaded, during the
 * retention freeze, and after the operator has ended that.
 */
final class TargetTopic {
    /** Some of a batch's records would be refused, or get the present time, with any other values. */
    private static final Map<String, String> WHILE_LOADING = Map.of(
            LogConfigKeys.CLEANUP_POLICY, "delete",
            LogConfigKeys.MESSAGE_TIMESTAMP_TYPE, "CreateTime",
            LogConfigKeys.MESSAGE_TIMESTAMP_BEFORE_MAX_MS, Long.toString(Long.MAX_VALUE),
            LogConfigKeys.MESSAGE_TIMESTAMP_AFTER_MAX_MS, Long.toString(Long.MAX_VALUE),
            LogConfigKeys.MESSAGE_TIMESTAMP_DIFFERENCE_MAX_MS, Long.toString(Long.MAX_VALUE),
            LogConfigKeys.MAX_MESSAGE_BYTES, Integer.toString(128 << 20),
            LogConfigKeys.SEGMENT_BYTES, Integer.toString(128 << 20),
            LogConfigKeys.KEY_SCHEMA_VALIDATION, "false",
            LogConfigKeys.VALUE_SCHEMA_VALIDATION, "false");

    private static final Set<Errors> REFUSALS =
            Set.of(Errors.INVALID_CONFIG, Errors.INVALID_REQUEST, Errors.POLICY_VIOLATION);

    final SavedTopic saved;
    final String name;
    final int replicas;

    /** The saved settings that the cluster refuses, each with its reason. */
    final Map<String, String> refused = new TreeMap<>();

    private final Admin admin;
    private final boolean exists;
    private final Map<String, String> original;
    private final Map<String, String> frozen;
    private final Map<String, String> loading;

    /**
     * Asks the cluster which settings it accepts. It changes nothing.
     *
     * @param run the id of the run that has the saved settings
     * @param existing the topic with that name, or null
     * @param doubtful the settings that the cluster has refused for other topics. They are tried separately, which saves requests
     * @throws TerseException if the existing topic is not an unfinished restore of the saved one
     */
    TargetTopic(
            Admin admin,
            SavedTopic saved,
            String run,
            String name,
            int replicas,
            TopicDescription existing,
            Set<String> doubtful)
            throws ExecutionException, InterruptedException {
        this.admin = admin;
        this.saved = saved;
        this.name = name;
        this.exists = existing != null;
        this.replicas = exists ? existing.partitions().get(0).replicas().size() : replicas;
        if (exists) {
            throwIfForeign(existing);
        }
        Map<String, String> freeze = new TreeMap<>(RetentionFreeze.SETTINGS);
        freeze.put(FreezeEnd.LABEL, FreezeEnd.label(run, saved.name()));
        Map<String, String> required = new TreeMap<>(freeze);
        required.put(LogConfigKeys.DELETE_RETENTION_MS, saved.restoreMark());
        Optional<String> refusal = refusal(required);
        if (refusal.isPresent()) {
            throw new TerseException(
                    "The cluster refuses the topic " + name + " with the retention freeze, without which it"
                            + " would delete the old records: " + refusal.get());
        }
        original = saved.overrides(this.replicas);
        Map<String, String> beside = new TreeMap<>(original);
        beside.keySet().removeAll(RetentionFreeze.SETTINGS.keySet());
        frozen = accepted(freeze, beside, doubtful, refused);
        original.keySet().removeAll(refused.keySet());
        required.putAll(without(frozen, Set.of(LogConfigKeys.DELETE_RETENTION_MS)));
        // A release that refuses one of these does not have that limit.
        loading = accepted(required, WHILE_LOADING, doubtful, new HashMap<>());
    }

    private ConfigResource resource() {
        return new ConfigResource(ConfigResource.Type.TOPIC, name);
    }

    private void throwIfForeign(TopicDescription existing) throws ExecutionException, InterruptedException {
        Config config =
                admin.describeConfigs(List.of(resource())).get(resource()).get();
        if (!saved.restoreMark()
                        .equals(config.get(LogConfigKeys.DELETE_RETENTION_MS).value())
                || existing.partitions().size() != saved.partitions().size()) {
            throw new TerseException(
                    "The topic " + name
                            + " exists, and is not an unfinished restore of these records. Nothing was changed.",
                    "a restore never deletes a topic, or writes into one that is in use. Choose another name with --as,"
                            + " leave the topic out with --exclude, or delete it yourself. Run --backup before you delete it.");
        }
    }

    /** Returns the base with as many of the wanted settings as the cluster accepts. */
    private Map<String, String> accepted(
            Map<String, String> base, Map<String, String> wanted, Set<String> doubtful, Map<String, String> reasons)
            throws ExecutionException, InterruptedException {
        Map<String, String> accepted = new TreeMap<>(base);
        accepted.putAll(without(wanted, doubtful));
        Set<String> separately = new TreeSet<>(wanted.keySet());
        if (refusal(accepted).isEmpty()) {
            separately.retainAll(doubtful);
        } else {
            accepted = new TreeMap<>(base);
        }
        for (String key : separately) {
            Map<String, String> more = new TreeMap<>(accepted);
            more.put(key, wanted.get(key));
            Optional<String> refusal = refusal(more);
            if (refusal.isPresent()) {
                doubtful.add(key);
                reasons.put(key, refusal.get());
            } else {
                accepted = more;
            }
        }
        return accepted;
    }

    private static Map<String, String> without(Map<String, String> settings, Set<String> keys) {
        Map<String, String> rest = new TreeMap<>(settings);
        rest.keySet().removeAll(keys);
        return rest;
    }

    private Optional<String> refusal(Map<String, String> settings) throws ExecutionException, InterruptedException {
        try {
            (exists ? alter(settings, Set.of(), true) : create(settings, true)).get();
            return Optional.empty();
        } catch (ExecutionException e) {
            if (!REFUSALS.contains(Source.errorOf(e))) {
                throw e;
            }
            return Optional.of(e.getCause().getMessage());
        }
    }

    private CompletableFuture<Void> create(Map<String, String> settings, boolean validateOnly) {
        NewTopic topic = new NewTopic(name, saved.partitions().size(), (short) replicas).configs(settings);
        return admin.createTopics(List.of(topic), new CreateTopicsOptions(validateOnly))
                .get(name);
    }

    private CompletableFuture<Void> alter(Map<String, String> settings, Set<String> removed, boolean validateOnly) {
        List<AlterConfigOp> changes = new ArrayList<>();
        settings.forEach((key, value) -> changes.add(new AlterConfigOp(key, AlterConfigOp.Type.SET, value)));
        removed.forEach(key -> changes.add(new AlterConfigOp(key, AlterConfigOp.Type.DELETE, null)));
        return admin.incrementalAlterConfigs(
                        Map.of(resource(), changes), AlterConfigsOptions.DEFAULT.validateOnly(validateOnly))
                .get(resource());
    }

    boolean isUnfinished() {
        return exists;
    }

    boolean isDecrypted() {
        return saved.wasEncrypted() && !Boolean.parseBoolean(frozen.get(LogConfigKeys.ENCRYPTION));
    }

    /** Creates the topic unless an earlier attempt has, and returns its id. */
    Uuid open() throws ExecutionException, InterruptedException {
        if (!exists) {
            try {
                create(loading, false).get();
            } catch (ExecutionException e) {
                // The client repeats a request whose response was lost. The mark shows below whose topic it is.
                if (Source.errorOf(e) != Errors.TOPIC_ALREADY_EXISTS) {
                    throw e;
                }
            }
        }
        Backoff backoff = new Backoff(50, 1_000);
        for (int attempts = 1; ; attempts++) {
            try {
                TopicDescription topic =
                        admin.describeTopics(List.of(name)).get(name).get();
                throwIfForeign(topic);
                return topic.topicId();
            } catch (ExecutionException e) {
                // The broker that responds may not have heard of the new topic yet.
                if (Source.errorOf(e) != Errors.UNKNOWN_TOPIC_OR_PARTITION || attempts == 60) {
                    throw e;
                }
                TimeUnit.MILLISECONDS.sleep(backoff.afterFailures(attempts));
            }
        }
    }

    /** Applies the saved settings, except those of the freeze. That removes the mark, so no restore writes to the topic again. */
    void finish() throws ExecutionException, InterruptedException {
        alter(frozen, without(loading, frozen.keySet()).keySet(), false).get();
    }

    /** Returns the options of kafka-configs.sh that end the freeze. */
    String endOfFreeze() {
        Map<Boolean, List<String>> byKnown = new TreeSet<>(RetentionFreeze.SETTINGS.keySet())
                .stream().collect(Collectors.partitioningBy(original::containsKey));
        String added = byKnown.get(true).stream()
                .map(key -> key + "=" + original.get(key))
                .collect(Collectors.joining(","));
        return "--alter --topic " + name + " --add-config " + ShellWord.quote(added)
                + (byKnown.get(false).isEmpty() ? "" : " --delete-config " + String.join(",", byKnown.get(false)));
    }

    /** Describes what the end of the freeze would delete at this time. */
    String loss(long nowMs) {
        SavedTopic after = new SavedTopic(name, saved.id(), replicas, original, Set.of(), saved.partitions());
        long expiredBeforeMs = nowMs - after.retention(LogConfigKeys.RETENTION_MS);
        long expired = saved.partitions().stream()
                .mapToLong(each -> each.recordsBefore(expiredBeforeMs))
                .sum();
        return FreezeEnd.loss(after, expiredBeforeMs, expired, saved.records());
    }
}
