package io.barnabas.tools.zookeeperbackup;

import static io.barnabas.storage.log.LogConfigKeys.CLEANUP_POLICY;
import static io.barnabas.storage.log.LogConfigKeys.MIN_CLEANABLE_DIRTY_RATIO;
import static io.barnabas.storage.log.LogConfigKeys.RETENTION_BYTES;
import static io.barnabas.storage.log.LogConfigKeys.RETENTION_MS;

import io.barnabas.common.Quantities;
import io.barnabas.coordination.znode.UnconfirmedZNode;
import io.barnabas.metadata.RetentionFreeze;
import io.barnabas.tools.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** A topic that waits for its confirmation. It compares the settings after the {@link RetentionFreeze} with the disks. */
final class FrozenTopic {

    private static final long NO_LIMIT = Long.MAX_VALUE;

    private final String name;
    private final BrokerDefaults defaults;
    private final DiskSummary disks;
    private final Map<String, String> settings;

    /** The overrides that the retention freeze has replaced; empty if they were lost. */
    private final Optional<Map<String, String>> replaced;

    /** @param znodes returns the data of a path, in ZooKeeper or in a plan */
    FrozenTopic(
            String name,
            Map<String, String> overrides,
            BrokerDefaults defaults,
            Function<String, Optional<byte[]>> znodes) {
        this.name = name;
        this.defaults = defaults;
        this.replaced = znodes.apply(UnconfirmedZNode.path(name)).map(data -> UnconfirmedZNode.decode(name, data));
        this.disks = znodes.apply(UnconfirmedZNode.disksPath(name))
                .map(data -> JsonLines.decode(data, DiskSummary.class))
                .orElseGet(() -> DiskSummary.of(List.of(), 0, false, false));
        this.settings = release(overrides);
    }

    String name() {
        return name;
    }

    boolean isRestored() {
        return replaced.isPresent();
    }

    /** The overrides after the confirmation. */
    Map<String, String> settings() {
        return settings;
    }

    Map<String, String> release(Map<String, String> overrides) {
        return RetentionFreeze.release(overrides, replaced.orElse(Map.of()));
    }

    String size() {
        return Quantities.bytes(disks.bytes());
    }

    String oldestRecord() {
        return disks.oldestMs() == Long.MAX_VALUE ? "none" : Evidence.time(disks.oldestMs());
    }

    JsonObject json(long nowMs) {
        return new JsonObject()
                .with("topic", name)
                .with("settingsRestored", isRestored())
                .with("settings", new TreeMap<>(settings))
                .with("sizeBytes", disks.bytes())
                .with("oldestTimestampMs", disks.oldestMs() == Long.MAX_VALUE ? null : disks.oldestMs())
                .with("expiredBytes", Math.min(expiredBytes(nowMs), disks.bytes()))
                .with("deletes", loss(nowMs).orElse(null))
                .with("doubts", doubts());
    }

    private long expiredBytes(long nowMs) {
        return disks.bytesBefore(nowMs - limit(RETENTION_MS)) + disks.bytesAbove(limit(RETENTION_BYTES));
    }

    /** Describes the most data that a confirmation at this time would delete. Returns empty if it deletes nothing. */
    Optional<String> loss(long nowMs) {
        List<String> parts = new ArrayList<>();
        long expired = expiredBytes(nowMs);
        if (expired > 0) {
            parts.add(expired >= disks.bytes() ? "up to ALL " + size() : "up to " + Quantities.bytes(expired));
        }
        if (hasRetention() && disks.remoteRecords() > 0) {
            parts.add("up to " + Quantities.count(disks.remoteRecords(), "remote record"));
        }
        if (hasPolicy("compact") && disks.bytes() > 0) {
            parts.add("older values of keys");
        }
        if (mayLoseUnseenRecords()) {
            parts.add("records that no inventory shows");
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(" and ", parts));
    }

    /** Returns the reasons why the settings may not be the topic's last ones, and may delete what those have kept. */
    List<String> doubts() {
        List<String> doubts = new ArrayList<>();
        DiskSummary.Kept kept = disks.kept();
        if (kept.ms() > limit(RETENTION_MS)) {
            doubts.add("The brokers kept its records for " + Quantities.duration(kept.ms())
                    + ", but retention.ms allows " + Quantities.duration(limit(RETENTION_MS)) + ".");
        }
        if (kept.bytes() > limit(RETENTION_BYTES)) {
            doubts.add("The brokers kept more than " + Quantities.bytes(kept.bytes())
                    + " of a partition, but retention.bytes allows " + Quantities.bytes(limit(RETENTION_BYTES)) + ".");
        }
        if (isPolicyInDoubt()) {
            doubts.add("It is compacted, or once was."
                    + (lacksPolicy() ? " Set its cleanup.policy." : " Check its cleanup.policy."));
        } else if (hasPolicy("compact")
                && numbers(MIN_CLEANABLE_DIRTY_RATIO).anyMatch(ratio -> kept.dirtyRatio() > ratio)) {
            doubts.add("Its cleanup.policy has compact, but the brokers left " + Math.round(100 * kept.dirtyRatio())
                    + "% of a partition uncompacted.");
        }
        if (hasRetention() && disks.remoteRecords() > 0) {
            doubts.add("Its oldest records are in tiered storage, and the inventories do not show their age.");
        }
        if (mayLoseUnseenRecords()) {
            doubts.add("It has partitions that no inventory shows.");
        }
        return doubts;
    }

    /** Whether only the operator can choose the policy. Each one would delete records that the other keeps. */
    boolean lacksPolicy() {
        return isPolicyInDoubt() && !settings.containsKey(CLEANUP_POLICY);
    }

    private boolean isPolicyInDoubt() {
        return disks.kept().wasCompacted() && !(isRestored() && hasPolicy("compact"));
    }

    private boolean mayLoseUnseenRecords() {
        return !disks.isComplete() && (defaults.byBroker().isEmpty() || hasRetention() || hasPolicy("compact"));
    }

    private boolean hasRetention() {
        return limit(RETENTION_MS) < NO_LIMIT || limit(RETENTION_BYTES) < NO_LIMIT;
    }

    private boolean hasPolicy(String policy) {
        return values(CLEANUP_POLICY).anyMatch(value -> value.contains(policy));
    }

    /** Returns the lowest limit that any broker applies, because each of them may lead. */
    private long limit(String setting) {
        return numbers(setting)
                .filter(number -> number >= 0 && hasPolicy("delete"))
                .mapToLong(Double::longValue)
                .reduce(NO_LIMIT, Math::min);
    }

    /** Returns the setting's values as numbers. A variable of a config provider counts as 0, which deletes the most. */
    private Stream<Double> numbers(String setting) {
        return values(setting).map(value -> value.contains("${") ? 0 : Double.parseDouble(value));
    }

    private Stream<String> values(String setting) {
        String own = settings.get(setting);
        return own == null ? defaults.values(setting) : Stream.of(own);
    }
}
