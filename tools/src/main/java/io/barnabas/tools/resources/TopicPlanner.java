package io.barnabas.tools.resources;

import static io.barnabas.storage.log.LogConfigKeys.CLEANUP_POLICY;
import static io.barnabas.storage.log.LogConfigKeys.DELETE_RETENTION_MS;
import static io.barnabas.storage.log.LogConfigKeys.ENCRYPTION;
import static io.barnabas.storage.log.LogConfigKeys.LOCAL_RETENTION_BYTES;
import static io.barnabas.storage.log.LogConfigKeys.LOCAL_RETENTION_MS;
import static io.barnabas.storage.log.LogConfigKeys.MIN_COMPACTION_LAG_MS;
import static io.barnabas.storage.log.LogConfigKeys.MIN_IN_SYNC_REPLICAS;
import static io.barnabas.storage.log.LogConfigKeys.REMOTE_STORAGE_ENABLE;
import static io.barnabas.storage.log.LogConfigKeys.RETENTION_BYTES;
import static io.barnabas.storage.log.LogConfigKeys.RETENTION_MS;

import io.barnabas.clients.admin.AlterConfigOp;
import io.barnabas.clients.admin.ConfigEntry;
import io.barnabas.clients.admin.NewTopic;
import io.barnabas.tools.resources.Change.Action;
import io.barnabas.tools.resources.Change.State;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares a topic's file with the topic, and judges which differences are dangerous. */
final class TopicPlanner {
    /** The value of a local retention that stands for the topic's whole retention. */
    private static final long AS_RETENTION = -2;

    private static final String LOCAL = "local.";

    private final Plan plan;
    private final Resources.Topic wanted;
    private final ClusterState.Topic actual;

    private TopicPlanner(Plan plan, Resources.Topic wanted, ClusterState.Topic actual) {
        this.plan = plan;
        this.wanted = wanted;
        this.actual = actual;
    }

    /** @param actual null if the topic does not exist */
    static void plan(Plan plan, Resources.Topic wanted, ClusterState.Topic actual) {
        TopicPlanner planner = new TopicPlanner(plan, wanted, actual);
        if (actual == null) {
            planner.create();
        } else {
            planner.compareCounts();
            planner.compareSettings();
        }
    }

    private void create() {
        Map<String, String> config = new TreeMap<>();
        wanted.config().forEach((name, setting) -> config.put(name, setting.value()));
        Integer partitions = wanted.partitions() == Resources.OMITTED ? null : wanted.partitions();
        Integer replicas = wanted.replicas() == Resources.OMITTED ? null : wanted.replicas();
        StringBuilder text = new StringBuilder("+ create with partitions=" + Objects.toString(partitions, "default")
                + " replicas=" + Objects.toString(replicas, "default"));
        config.forEach(
                (name, value) -> text.append(' ').append(name).append('=').append(value));
        NewTopic topic = new NewTopic(wanted.name(), wanted.partitions(), (short) wanted.replicas()).configs(config);
        Change<NewTopic> change =
                new Change<>(Action.CREATE_TOPIC, wanted.name(), wanted.origin(), text.toString(), topic);
        change.details
                .with("partitionCount", partitions)
                .with("replicationFactor", replicas)
                .with("config", config);
        plan.creations.add(change);
    }

    private void compareCounts() {
        if (wanted.partitions() != Resources.OMITTED && wanted.partitions() != actual.partitions()) {
            Change<Integer> change =
                    count(Action.SET_PARTITIONS, "partitions", actual.partitions(), wanted.partitions());
            if (wanted.partitions() > actual.partitions()) {
                change.danger = "Keys move to other partitions, so their records can be read out of order.";
            } else {
                change.stop(State.MANUAL, "Partitions cannot be removed. Correct the file, or use a new topic.");
            }
            plan.partitions.add(change);
        }
        if (wanted.replicas() != Resources.OMITTED && wanted.replicas() != actual.replicas()) {
            Change<Integer> change = count(Action.SET_REPLICAS, "replicas", actual.replicas(), wanted.replicas());
            change.stop(
                    State.MANUAL,
                    "Run kafka-balance.sh --replication-factor " + wanted.replicas() + " --topic " + wanted.name());
            plan.replicas.add(change);
        } else if (actual.isUneven()) {
            plan.notes.add(
                    "Some partitions of " + wanted.name() + " have more than " + actual.replicas() + " replicas.");
        }
    }

    private Change<Integer> count(Action action, String name, int before, int after) {
        Change<Integer> change = new Change<>(
                action, wanted.name(), wanted.origin(), "~ " + name + ": " + before + " -> " + after, after);
        change.details.with("before", before).with("after", after);
        return change;
    }

    private void compareSettings() {
        wanted.config().forEach((name, setting) -> {
            ConfigEntry before = actual.config().get(name);
            boolean isOwn = before != null && ClusterState.isOwn(before);
            if (isOwn && before.sensitive()) {
                plan.notes.add("Topic " + wanted.name() + " keeps its " + name + ", whose value the brokers hide.");
            } else if (!isOwn || !isSame(before, setting.value())) {
                // An inherited value that is equal is set too, so that it no longer follows the brokers' default.
                String old = valueBefore(name);
                Change<AlterConfigOp> change = new Change<>(
                        Action.SET_CONFIG,
                        wanted.name(),
                        setting.origin(),
                        "~ " + name + ": " + Objects.toString(old, "none") + (isOwn ? "" : " (default)") + " -> "
                                + setting.value(),
                        new AlterConfigOp(name, AlterConfigOp.Type.SET, setting.value()));
                change.details.with("name", name).with("before", old).with("after", setting.value());
                change.danger = before != null && isSame(before, setting.value()) ? null : danger(name);
                plan.settings.add(change);
            }
        });
        for (ConfigEntry setting : actual.ownSettings()) {
            if (!wanted.config().containsKey(setting.name())) {
                plan.notes.add("Topic " + wanted.name() + " keeps " + setting.name()
                        + (setting.value() == null ? "" : "=" + setting.value()) + ", which its file omits.");
            }
        }
    }

    /** Brokers report a value in their own notation, for example 0.5 for 0.50. */
    private static boolean isSame(ConfigEntry setting, String value) {
        if (setting.value() == null) {
            return false;
        }
        String reported = setting.value().strip();
        try {
            return switch (setting.type()) {
                case BOOLEAN -> reported.equalsIgnoreCase(value.strip());
                case SHORT, INT, LONG -> Long.parseLong(reported) == Long.parseLong(value.strip());
                case DOUBLE -> Double.valueOf(reported).equals(Double.valueOf(value));
                case LIST -> items(reported).equals(items(value));
                default -> reported.equals(value.strip());
            };
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private static Set<String> items(String list) {
        return Stream.of(list.split(",")).map(String::strip).collect(Collectors.toSet());
    }

    /** Returns the harm that the new value of a setting can do, or null. */
    private String danger(String name) {
        try {
            return switch (name) {
                case RETENTION_MS, RETENTION_BYTES -> ifShorter(name, "A shorter retention deletes records.");
                case LOCAL_RETENTION_MS, LOCAL_RETENTION_BYTES ->
                    ifShorter(name, "A shorter local retention deletes records from the brokers' disks.");
                case DELETE_RETENTION_MS, MIN_COMPACTION_LAG_MS ->
                    ifShorter(name, "Compaction removes records sooner, so slow consumers can miss them.");
                case CLEANUP_POLICY -> "Another cleanup policy can delete records, or fill the disks.";
                case ENCRYPTION -> "This changes whether the brokers encrypt the records.";
                case REMOTE_STORAGE_ENABLE, "remote.log.copy.disable", "remote.log.delete.on.disable" ->
                    "A change of tiered storage can delete records, or fill the disks.";
                // The file may count on more replicas, which this command does not add.
                case MIN_IN_SYNC_REPLICAS ->
                    Long.parseLong(valueAfter(name)) > actual.replicas()
                            ? "The topic has fewer replicas than that, so writes with acks=all can fail."
                            : null;
                default -> null;
            };
        } catch (NumberFormatException e) {
            return "The old and the new value cannot be compared.";
        }
    }

    private String ifShorter(String name, String harm) {
        return limit(name, this::valueAfter) < limit(name, this::valueBefore) ? harm : null;
    }

    /** The limit that is in effect. A negative value is no limit at all. */
    private static long limit(String name, UnaryOperator<String> values) {
        long value = Long.parseLong(values.apply(name));
        if (value == AS_RETENTION && name.startsWith(LOCAL)) {
            return limit(name.substring(LOCAL.length()), values);
        }
        return value < 0 ? Long.MAX_VALUE : value;
    }

    private String valueBefore(String name) {
        ConfigEntry setting = actual.config().get(name);
        return setting == null ? null : setting.value();
    }

    private String valueAfter(String name) {
        Resources.Setting setting = wanted.config().get(name);
        return setting == null ? valueBefore(name) : setting.value().strip();
    }
}
