package io.barnabas.tools.zookeeperbackup;

import static io.barnabas.tools.zookeeperbackup.RestorePlan.Finding.ADDED_PARTITIONS;
import static io.barnabas.tools.zookeeperbackup.RestorePlan.Finding.BEHIND;
import static io.barnabas.tools.zookeeperbackup.RestorePlan.Finding.DELETED_TOPIC;
import static io.barnabas.tools.zookeeperbackup.RestorePlan.Finding.DIVERGED;
import static io.barnabas.tools.zookeeperbackup.RestorePlan.Finding.EMPTY;
import static io.barnabas.tools.zookeeperbackup.RestorePlan.Finding.ENCRYPTED;
import static io.barnabas.tools.zookeeperbackup.RestorePlan.Finding.MOVED;
import static io.barnabas.tools.zookeeperbackup.RestorePlan.Finding.NEW_TOPIC;
import static io.barnabas.tools.zookeeperbackup.RestorePlan.Finding.NOT_REPEATED;
import static io.barnabas.tools.zookeeperbackup.RestorePlan.Finding.REPLACED_TOPIC;
import static io.barnabas.tools.zookeeperbackup.RestorePlan.Finding.TIERED;
import static io.barnabas.tools.zookeeperbackup.RestorePlan.Finding.UNTIERED;
import static io.barnabas.tools.zookeeperbackup.RestorePlan.Finding.WAITING;
import static io.barnabas.tools.zookeeperbackup.RestorePlan.Finding.WARNING;

import io.barnabas.common.Quantities;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.coordination.EncryptionRules;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.EligibleReplicasZNode;
import io.barnabas.coordination.znode.ExtraTopicConfigZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.coordination.znode.UnconfirmedZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.LogEnd;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.RetentionFreeze;
import io.barnabas.metadata.Tiering;
import io.barnabas.metadata.TopicAssignment;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpoint;
import io.barnabas.tools.Report;
import io.barnabas.tools.TerseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds one topic to a {@link RestorePlan}. Every broker that has a log of a partition becomes its replica, so no broker has a reason to
 * delete one. No partition gets a leader: the controller elects the most complete log when those brokers have recovered theirs.
 */
final class TopicReconciliation {

    private final Evidence evidence;
    private final RestorePlan plan;
    private final String topic;
    private final List<Replica> replicas;
    private final SortedMap<Integer, List<Replica>> byPartition = new TreeMap<>();
    private final Optional<Uuid> idOnDisk;
    private final boolean isEncrypted;
    private final boolean isTiered;
    private final boolean wasTiered;

    /** The most complete log of each partition. */
    private final List<DiskSummary.Source> leaders = new ArrayList<>();

    /** The topic in the backup. It is null if that has none with this name and id. */
    private final TopicAssignment saved;

    /** The topic as the brokers would create it. It is null unless it is internal. */
    private final Inventory.InternalTopic internal;

    /** A log on a broker. */
    record Replica(int broker, Inventory.Log log) {

        LogEnd end() {
            return new LogEnd(broker, log.end().lastEpoch(), log.end().offset());
        }
    }

    /**
     * The brokers of a partition.
     *
     * @param candidates the replicas whose logs the election compares
     * @param isr the replicas that a controller may elect without a comparison, as Apache's does
     */
    private record Placement(List<Integer> replicas, List<Integer> candidates, List<Integer> isr) {}

    /**
     * @param tieredIds the topics that the metadata of tiered storage names, and whether they still have remote segments
     * @throws TerseException if the logs belong to different topics
     */
    TopicReconciliation(
            Evidence evidence, RestorePlan plan, String topic, List<Replica> replicas, Map<String, Boolean> tieredIds) {
        this.evidence = evidence;
        this.plan = plan;
        this.topic = topic;
        this.replicas = replicas;
        replicas.forEach(replica -> byPartition
                .computeIfAbsent(replica.log().partition(), first -> new ArrayList<>())
                .add(replica));
        this.isEncrypted = replicas.stream().anyMatch(replica -> replica.log().encrypted());
        this.idOnDisk = idOf(topic, replicas);
        TopicAssignment named = evidence.savedTopics().get(topic);
        boolean isOther = named != null
                && named.topicId().isPresent()
                && idOnDisk.isPresent()
                && !named.topicId().equals(idOnDisk);
        this.saved = isOther ? null : named;
        Optional<Boolean> hasSegments = id().map(id -> tieredIds.get(id.toString()));
        this.wasTiered = hasSegments.isPresent();
        this.isTiered = hasSegments.orElse(false)
                || replicas.stream()
                        .map(replica -> replica.log().tier())
                        .anyMatch(tier -> tier != null && tier.startsInTier());
        this.internal = evidence.brokers().get(0).settings().internalTopics().get(topic);
    }

    /** Returns the topic id of the logs. Two ids are refused, because only the times of files would tell which topic is the newer one. */
    private static Optional<Uuid> idOf(String topic, List<Replica> replicas) {
        Map<String, List<Replica>> byId = replicas.stream()
                .filter(replica -> replica.log().topicId() != null)
                .collect(Collectors.groupingBy(replica -> replica.log().topicId(), TreeMap::new, Collectors.toList()));
        if (byId.size() > 1) {
            StringBuilder text =
                    new StringBuilder("The disks have logs of different topics with the name " + topic + ":");
            byId.forEach((id, logs) -> text.append("\n  topic_id " + id + ", last written "
                    + Evidence.time(logs.stream()
                            .mapToLong(each -> each.log().content().writtenMs())
                            .reduce(0, Math::max))
                    + ": "
                    + Report.some(logs.stream()
                            .map(each -> each.log().name() + " on broker " + each.broker())
                            .toList())));
            throw new TerseException(
                    text.toString(),
                    "move the folders of the deleted topic out of the log directories, and take those inventories"
                            + " again. The inventories list all folders with their topic ids.");
        }
        return byId.keySet().stream().findFirst().map(Uuid::fromString);
    }

    void run(int leaderEpoch, int controllerEpoch) {
        if (saved == null || isDeleted()) {
            Stream.of(
                            TopicZNode.path(topic),
                            configPath(),
                            ExtraTopicConfigZNode.path(topic),
                            UnconfirmedZNode.path(topic))
                    .forEach(plan::remove);
        }
        if (isDeleted()) {
            plan.note(DELETED_TOPIC, topic, topic);
            return;
        }
        Map<Integer, ReplicaAssignment> assignments = new HashMap<>();
        int count = partitionCount();
        for (int index = 0; index < count; index++) {
            TopicPartition partition = new TopicPartition(topic, index);
            Placement placement = byPartition.containsKey(index) ? withLogs(partition) : withoutLogs(partition);
            assignments.put(index, ReplicaAssignment.of(placement.replicas()));
            putState(partition, placement, leaderEpoch, controllerEpoch);
        }
        Optional<Uuid> id = id();
        if (isEncrypted) {
            // The setting is stored with a topic id. Logs without one accept any.
            id = id.or(() -> Optional.of(new Uuid(evidence.nowMs(), topic.hashCode())));
            keepEncrypted(id.orElseThrow());
        }
        plan.put(TopicZNode.path(topic), TopicZNode.encode(new TopicAssignment(topic, id, assignments)));
        freeze(count);
    }

    private Optional<Uuid> id() {
        return idOnDisk.or(() -> Optional.ofNullable(saved).flatMap(TopicAssignment::topicId));
    }

    /** Whether no disk has the topic, although a broker with an inventory had a replica of it. */
    private boolean isDeleted() {
        return replicas.isEmpty()
                && saved.partitions().values().stream()
                        .anyMatch(partition -> !evidence.lost().containsAll(partition.replicas()));
    }

    private int partitionCount() {
        int onDisk = byPartition.isEmpty() ? 0 : byPartition.lastKey() + 1;
        if (saved != null) {
            int before = saved.partitions().keySet().stream().reduce(-1, Math::max) + 1;
            if (onDisk > before) {
                plan.note(ADDED_PARTITIONS, topic, topic + ": " + onDisk + " instead of " + before);
            }
            return Math.max(onDisk, before);
        }
        if (internal == null || internal.partitions() == onDisk) {
            return onDisk;
        }
        // The count decides which partition has a group. The last ones can be missing if others are, or if the lost
        // brokers are enough for all replicas of a partition.
        boolean mayLackLast = byPartition.size() < onDisk
                || byPartition.values().stream()
                        .allMatch(logs -> logs.size() <= evidence.lost().size());
        int count = mayLackLast ? Math.max(onDisk, internal.partitions()) : onDisk;
        plan.note(
                WARNING,
                topic,
                topic + " gets " + Quantities.count(count, "partition") + ". The disks show " + onDisk
                        + ", and server.properties has " + internal.partitions()
                        + ". With a wrong number, the coordinators do not find their state.");
        return count;
    }

    private ReplicaAssignment savedAssignment(TopicPartition partition) {
        ReplicaAssignment none = ReplicaAssignment.of(List.of());
        return saved == null ? none : saved.partitions().getOrDefault(partition.partition(), none);
    }

    private Placement withLogs(TopicPartition partition) {
        List<LogEnd> ends = byPartition.get(partition.partition()).stream()
                .map(Replica::end)
                .toList();
        ReplicaAssignment before = savedAssignment(partition);
        List<Integer> holders =
                new ArrayList<>(ends.stream().map(LogEnd::brokerId).distinct().toList());
        // The first replica is the preferred leader, and should not always be the broker with the lowest id.
        Collections.rotate(holders, -Math.floorMod(topic.hashCode() + partition.partition(), holders.size()));
        // Replicas of the backup without a log only keep the replication factor from falling.
        List<Integer> empty = before.targetReplicas().stream()
                .filter(broker -> !holders.contains(broker))
                .limit(Math.max(0, before.targetReplicas().size() - holders.size()))
                .toList();
        List<Integer> brokers = Stream.concat(before.replicas().stream(), holders.stream())
                .filter(broker -> holders.contains(broker) || empty.contains(broker))
                .distinct()
                .toList();
        if (before.isBeingReassigned()) {
            plan.note(
                    NOT_REPEATED,
                    partition,
                    "The move of " + partition + " to " + Evidence.ids(before.targetReplicas()) + ".");
        }
        if (!before.replicas().isEmpty() && !Set.copyOf(brokers).equals(Set.copyOf(before.replicas()))) {
            plan.note(
                    MOVED,
                    partition,
                    partition + ": " + Evidence.ids(brokers) + " instead of " + Evidence.ids(before.replicas()));
        }
        LogEnd best = LogEnd.mostComplete(ends).orElseThrow();
        List<Integer> candidates = brokers.stream().filter(holders::contains).toList();
        List<Integer> isr = candidates.stream()
                .filter(broker -> ends.contains(new LogEnd(broker, best.lastEpoch(), best.endOffset())))
                .toList();
        String accuracy = isEncrypted ? " (estimated, because the topic is encrypted)" : "";
        ends.stream()
                .filter(end -> !isr.contains(end.brokerId()))
                .forEach(end -> plan.note(
                        BEHIND, partition, partition + ": " + describe(end) + "; " + describe(best) + accuracy));
        compare(byPartition.get(partition.partition()), best);
        return new Placement(brokers, candidates, isr);
    }

    /** Remembers the log that will lead, and counts the records of the others that lie beyond the end of their epoch in it. */
    private void compare(List<Replica> logs, LogEnd best) {
        Inventory.Content leader = logs.stream()
                .filter(replica -> replica.end().equals(best))
                .findFirst()
                .orElseThrow()
                .log()
                .content();
        leaders.add(new DiskSummary.Source(
                leader, evidence.inventories().get(best.brokerId()).broker().checkedMs()));
        for (Replica replica : logs) {
            LogEnd end = replica.end();
            long common = leader.epochs().stream()
                    .filter(epoch -> epoch.epoch() > end.lastEpoch())
                    .mapToLong(LeaderEpochCheckpoint.Line::startOffset)
                    .reduce(best.endOffset(), Math::min);
            if (end.lastEpoch() >= 0 && end.lastEpoch() < best.lastEpoch() && end.endOffset() > common) {
                String fate = evidence.isOurs(end.brokerId()) ? "sets aside" : "DELETES, because it is Apache's";
                plan.note(
                        DIVERGED,
                        new TopicPartition(topic, replica.log().partition()),
                        replica.log().name() + ": at least " + Quantities.count(end.endOffset() - common, "record")
                                + ", which broker " + end.brokerId() + " " + fate);
            }
        }
    }

    private static String describe(LogEnd end) {
        return "broker " + end.brokerId() + " ends at offset " + end.endOffset()
                + (end.lastEpoch() < 0 ? "" : " in epoch " + end.lastEpoch());
    }

    /** Places a partition that no inventory has. If a lost broker may have it, an empty replica must not lead. */
    private Placement withoutLogs(TopicPartition partition) {
        List<Integer> before = savedAssignment(partition).replicas();
        List<Integer> awaited =
                before.stream().filter(evidence.lost()::contains).toList();
        if (awaited.isEmpty()) {
            awaited = List.copyOf(evidence.lost());
        }
        if (!awaited.isEmpty()) {
            plan.note(WAITING, partition, partition + " waits for " + Evidence.ids(awaited));
            List<Integer> brokers =
                    Stream.concat(before.stream(), awaited.stream()).distinct().toList();
            return new Placement(brokers, awaited, awaited);
        }
        List<Integer> brokers = before.isEmpty()
                ? byPartition.get(byPartition.firstKey()).stream()
                        .map(Replica::broker)
                        .distinct()
                        .toList()
                : before;
        plan.note(EMPTY, partition, partition.toString());
        return new Placement(brokers, brokers, brokers);
    }

    /** Writes the state that a partition has after a power cut of all its replicas, but in which the election waits for all of them. */
    private void putState(TopicPartition partition, Placement placement, int leaderEpoch, int controllerEpoch) {
        LeaderAndIsr state = new LeaderAndIsr(LeaderAndIsr.NO_LEADER, placement.isr()).withLeaderEpoch(leaderEpoch);
        plan.put(
                TopicPartitionZNode.statePath(partition),
                TopicPartitionZNode.encode(new PartitionRegistration(state, controllerEpoch)));
        List<Integer> candidates = placement.candidates();
        if (candidates.size() > 1 && candidates.stream().allMatch(evidence::isOurs)) {
            plan.put(
                    EligibleReplicasZNode.path(partition),
                    EligibleReplicasZNode.encode(
                            new EligibleReplicas(placement.isr().get(0), candidates.size(), 0, List.of(), candidates)));
        }
    }

    /** Turns encryption on unless it is. Brokers would decrypt the logs otherwise. */
    private void keepEncrypted(Uuid id) {
        if (setEncryption(id, true)) {
            plan.note(ENCRYPTED, topic, topic);
        }
    }

    /** Overrides the topic's encryption unless the backup has that value for it. Returns whether it did. */
    private boolean setEncryption(Uuid id, boolean on) {
        Map<String, String> extras = new TreeMap<>(savedExtras(topic, id));
        String byDefault =
                savedExtras(ConfigEntity.DEFAULT, Uuid.ZERO_UUID).getOrDefault(EncryptionRules.SETTING, "false");
        if (Boolean.parseBoolean(
                        extras.getOrDefault(EncryptionRules.SETTING, byDefault).strip())
                == on) {
            return false;
        }
        extras.put(EncryptionRules.SETTING, Boolean.toString(on));
        plan.put(ExtraTopicConfigZNode.path(topic), ExtraTopicConfigZNode.encode(id, extras));
        return true;
    }

    /** Adapts the settings of tiered storage to the disks, because it may have been switched on or off since. Returns whether they changed. */
    private boolean reconcileTiering(Map<String, String> overrides, boolean areKnown) {
        Map<String, String> before = Map.copyOf(overrides);
        if (isTiered && !Tiering.isOn(before)) {
            keepTiered(overrides);
        } else if (!isTiered && Tiering.isOn(before) && isEncrypted) {
            overrides.remove(Tiering.TOPIC_SETTING);
            plan.note(UNTIERED, topic, topic + " is no longer tiered, because its logs are encrypted");
        } else if (!isTiered && wasTiered && Tiering.isOn(before)) {
            plan.note(UNTIERED, topic, topic + " stays tiered, with the cleanup.policy of the backup");
        } else if (!isTiered && wasTiered && !areKnown) {
            plan.note(UNTIERED, topic, topic + " is no longer tiered");
        }
        boolean hasApache = !evidence.inventories().keySet().stream().allMatch(evidence::isOurs);
        if (hasApache || Tiering.isOn(before) != Tiering.isOn(overrides)) {
            Tiering.switchSettings(before).forEach(overrides::remove);
        }
        if ((wasTiered || Tiering.isOn(before)) && !Tiering.isOn(overrides)) {
            id().ifPresent(this::markFormerlyTiered);
        }
        return !overrides.equals(before);
    }

    /** Records that the topic was tiered, because the receipt of an erasure must say so. The time of the switch is unknown. */
    private void markFormerlyTiered(Uuid id) {
        String path = ExtraTopicConfigZNode.path(topic);
        Map<String, String> extras = new TreeMap<>();
        if (plan.znodes().containsKey(path)) {
            extras.putAll(ExtraTopicConfigZNode.decode(
                    topic, id, plan.znodes().get(path).data()));
        }
        extras.putIfAbsent(Tiering.LEFT_MS, "0");
        plan.put(path, ExtraTopicConfigZNode.encode(id, extras));
    }

    /**
     * Turns tiered storage on, and what excludes it off. Apache's brokers would take the first local segment for the start of the log, and
     * delete the remote ones below it as soon as the setting returns.
     */
    private void keepTiered(Map<String, String> overrides) {
        overrides.put(Tiering.TOPIC_SETTING, "true");
        overrides.put(LogConfigKeys.CLEANUP_POLICY, "delete");
        boolean wasEncrypted = !isEncrypted && id().isPresent() && setEncryption(id().orElseThrow(), false);
        plan.note(
                TIERED,
                topic,
                topic
                        + (wasEncrypted
                                ? ", and " + EncryptionRules.SETTING + "=false, because its logs are not encrypted"
                                : ""));
    }

    private Map<String, String> savedExtras(String name, Uuid id) {
        return evidence.backup()
                .data(ExtraTopicConfigZNode.path(name))
                .map(data -> ExtraTopicConfigZNode.decode(name, id, data))
                .orElse(Map.of());
    }

    private String configPath() {
        return ConfigZNode.path(ConfigEntity.topic(topic));
    }

    /** Replaces the settings that delete records with the retention freeze, and keeps them aside if they are known. */
    private void freeze(int partitions) {
        Optional<Map<String, String>> known = evidence.backup()
                .data(configPath())
                .filter(data -> saved != null)
                .map(data -> ConfigZNode.decode(ConfigEntity.topic(topic), data))
                .or(() -> Optional.ofNullable(internal).map(Inventory.InternalTopic::configs));
        Map<String, String> overrides = new TreeMap<>(known.orElse(Map.of()));
        if (known.isEmpty()) {
            plan.note(
                    saved == null && evidence.savedTopics().containsKey(topic) ? REPLACED_TOPIC : NEW_TOPIC,
                    topic,
                    topic + ": " + Quantities.count(partitions, "partition"));
        }
        if (reconcileTiering(overrides, known.isPresent())) {
            known = known.map(older -> overrides);
        }
        if (RetentionFreeze.isIn(overrides)) {
            // The backup was taken during an earlier retention freeze, so it has the replaced settings aside already.
            Optional<Map<String, String>> replaced = evidence.backup()
                    .data(UnconfirmedZNode.path(topic))
                    .map(data -> UnconfirmedZNode.decode(topic, data));
            known = replaced.map(each -> RetentionFreeze.release(overrides, each));
        }
        plan.remove(UnconfirmedZNode.path(topic));
        known.ifPresent(own -> plan.put(UnconfirmedZNode.path(topic), UnconfirmedZNode.encode(own)));
        overrides.putAll(RetentionFreeze.settingsOf(overrides));
        plan.put(configPath(), ConfigZNode.encode(overrides));
        // Only remote segments prove that it is not compacted now. The backup's tiering may have been switched off.
        boolean wasCompacted =
                !isTiered && replicas.stream().anyMatch(replica -> replica.log().compacted());
        boolean isComplete = leaders.size() == partitions || evidence.lost().isEmpty();
        String lagMs = known.orElse(Map.of()).getOrDefault(LogConfigKeys.MIN_COMPACTION_LAG_MS, "0");
        DiskSummary summary = DiskSummary.of(leaders, Long.parseLong(lagMs.strip()), wasCompacted, isComplete);
        plan.put(UnconfirmedZNode.disksPath(topic), JsonLines.encode(summary));
    }
}
