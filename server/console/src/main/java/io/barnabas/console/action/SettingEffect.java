package io.barnabas.console.action;

import io.barnabas.console.action.StoredMessages.Amount;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.SettingText;
import io.barnabas.diagnosis.MinIsrs;
import io.barnabas.diagnosis.Redundancy;
import io.barnabas.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The effect of a changed topic setting on the topic's messages.
 *
 * @param warning what is lost, or can be lost or exposed afterwards; null if nothing is
 */
record SettingEffect(String warning, List<String> notes) {
    private static final String POLICY = "cleanup.policy";
    private static final String RETENTION_MS = "retention.ms";
    private static final String RETENTION_BYTES = "retention.bytes";
    private static final SettingEffect NONE = new SettingEffect(null, List.of());

    /**
     * @param before the effective values of all settings of the topic
     * @param after the same with the change
     */
    static SettingEffect of(
            TopicImage topic,
            String name,
            Map<String, String> before,
            Map<String, String> after,
            Supplier<StoredMessages> stored,
            long nowMs) {
        return switch (name) {
            case POLICY, RETENTION_MS, RETENTION_BYTES -> ofCleanup(name, before, after, stored, nowMs);
            case "delete.retention.ms" ->
                warnIf(
                        compacts(after) && isLowered(name, before, after),
                        "Compaction deletes tombstones sooner, also those that slow consumers have not read.");
            case "min.compaction.lag.ms", "max.compaction.lag.ms" ->
                warnIf(
                        compacts(after) && isLowered(name, before, after),
                        "Compaction deletes replaced messages sooner, for good.");
            case MinIsrs.SETTING -> ofMinIsr(topic, before, after);
            case "unclean.leader.election.enable" ->
                warnIf(
                        !isTrue(name, before) && isTrue(name, after),
                        "From now on, an election can lose acknowledged messages.");
            case "barnabas.encryption" ->
                warnIf(
                        isTrue(name, before) && !isTrue(name, after),
                        "After this, the brokers decrypt all messages of the topic on their disks.");
            default -> NONE;
        };
    }

    private static SettingEffect ofMinIsr(TopicImage topic, Map<String, String> before, Map<String, String> after) {
        if (isLowered(MinIsrs.SETTING, before, after)) {
            return warnIf(true, "With fewer replicas, the failure of a broker can lose acknowledged messages.");
        }
        int minIsr = Integer.parseInt(after.get(MinIsrs.SETTING));
        long refusing = topic.partitions().stream()
                .filter(each -> new Redundancy(each.replicas().size(), each.isr(), minIsr).spareForWrites() < 0)
                .count();
        int replicas = topic.partitions().stream()
                .mapToInt(each -> each.replicas().size())
                .min()
                .orElse(minIsr);
        return new SettingEffect(
                refusing == 0
                        ? aboveReplicas(after, replicas)
                        : "Producers with acks=all then cannot write to " + Format.count(refusing, "partition")
                                + ", because too few replicas are in sync.",
                List.of());
    }

    /** The warning for a min.insync.replicas above the replication factor, or null. */
    static String aboveReplicas(Map<String, String> settings, int replicas) {
        int minIsr = Integer.parseInt(settings.getOrDefault(MinIsrs.SETTING, "1"));
        return minIsr <= replicas
                ? null
                : "min.insync.replicas is " + minIsr + ", but the replication factor is only " + replicas
                        + ". So messages are acknowledged with only " + Format.count(replicas, "replica")
                        + ", and producers with acks=all fail as soon as one is missing.";
    }

    private static SettingEffect ofCleanup(
            String name,
            Map<String, String> before,
            Map<String, String> after,
            Supplier<StoredMessages> stored,
            long nowMs) {
        if (!name.equals(POLICY) && !deletes(after)) {
            return new SettingEffect(null, List.of("This has no effect while cleanup.policy lacks delete."));
        }
        // A limit that does not get stricter deletes nothing that would have stayed.
        long maxMs = stricterLimit(RETENTION_MS, before, after);
        long maxBytes = stricterLimit(RETENTION_BYTES, before, after);
        boolean isStricter = maxMs != Long.MAX_VALUE || maxBytes != Long.MAX_VALUE;
        boolean startsCompaction = compacts(after) && !compacts(before);
        String retention = "Retention afterwards: " + SettingText.retention(after) + ".";
        if (!isStricter && !startsCompaction) {
            return new SettingEffect(null, List.of("This deletes no messages.", retention));
        }
        StoredMessages messages = stored.get();
        Amount beyond = messages.beyond(Math.max(0, nowMs - maxMs), maxBytes);
        String warning = "";
        if (isStricter && !beyond.isNothing()) {
            warning = "This deletes " + beyond.words() + " for good, also if consumers have not read them. ";
        }
        if (startsCompaction && !messages.all().isNothing()) {
            warning += "Compaction keeps only the newest message of each key, and deletes the others and those without"
                    + " a key for good. The topic has " + messages.all().words() + ".";
        }
        return warning.isEmpty()
                ? new SettingEffect(null, List.of("The topic has no messages that this deletes now.", retention))
                : new SettingEffect(warning.strip(), List.of(retention));
    }

    /** The new limit of retention if it is lower than the old one, and otherwise none. */
    private static long stricterLimit(String name, Map<String, String> before, Map<String, String> after) {
        boolean isStricter = deletes(after) && (!deletes(before) || isLowered(name, before, after));
        return isStricter ? limit(name, after) : Long.MAX_VALUE;
    }

    private static SettingEffect warnIf(boolean condition, String warning) {
        return condition ? new SettingEffect(warning, List.of()) : NONE;
    }

    static boolean deletes(Map<String, String> settings) {
        return settings.get(POLICY).contains("delete");
    }

    static boolean compacts(Map<String, String> settings) {
        return settings.get(POLICY).contains("compact");
    }

    private static boolean isLowered(String name, Map<String, String> before, Map<String, String> after) {
        return limit(name, after) < limit(name, before);
    }

    /** A negative number means that there is no limit. */
    private static long limit(String name, Map<String, String> settings) {
        long limit = Long.parseLong(settings.get(name));
        return limit < 0 ? Long.MAX_VALUE : limit;
    }

    static boolean isTrue(String name, Map<String, String> settings) {
        return Boolean.parseBoolean(settings.get(name));
    }
}
