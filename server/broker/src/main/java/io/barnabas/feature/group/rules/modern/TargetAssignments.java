package io.barnabas.feature.group.rules.modern;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Uuid;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.group.rules.assignor.Assignor;
import io.barnabas.feature.group.rules.assignor.Subscriber;
import io.barnabas.feature.group.rules.common.AppendErrors;
import io.barnabas.feature.group.rules.common.GroupDecision;
import io.barnabas.feature.group.rules.common.GroupLogger;
import io.barnabas.feature.group.rules.common.GroupTimers;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Computes a group's target assignment in the background when its epoch has risen: one at a time, and not too often. */
public final class TargetAssignments {
    private static final long RETRY_MS = 1_000;

    private final ModernGroups groups;
    private final ModernPorts ports;
    private final GroupTimers timers;
    private final GroupLogger log;
    /** The groups whose computation is scheduled, running or being written. */
    private final Set<String> pending = new HashSet<>();

    private Preparation preparation = (decision, group, done) -> false;

    /** A step that must happen before a group's partitions can be assigned. */
    @FunctionalInterface
    public interface Preparation {
        /**
         * Begins the step, or returns false if there is nothing to do.
         *
         * @param done runs in a later event, after success and after failure
         */
        boolean begin(GroupDecision decision, ModernGroup group, Runnable done);
    }

    /** A computation's input for one member. */
    private record Input(String memberId, Subscription subscription, NavigableSet<PartitionId> target) {}

    /** A computation's input for one group. Nothing in it changes. */
    private record Job(
            int epoch,
            Assignor assignor,
            List<Input> members,
            Map<String, Set<String>> regexTopics,
            MetadataImage image,
            @Nullable StateTopics stateTopics) {}

    /**
     * A computed target assignment.
     *
     * @param changed the records of the members whose target changes, by member id
     * @param largest the one of them with the most partitions; empty if there is none
     */
    private record Result(int epoch, long metadataHash, Map<String, CoordinatorRecord> changed, String largest) {}

    public TargetAssignments(ModernGroups groups, ModernPorts ports, GroupTimers timers, GroupLogger log) {
        this.groups = groups;
        this.ports = ports;
        this.timers = timers;
        this.log = log;
    }

    public void setPreparation(Preparation newPreparation) {
        preparation = newPreparation;
    }

    /** The assignor that most members request, or the default one. */
    public Assignor assignor(ModernGroup group) {
        if (!group.isConsumerGroup()) {
            return Assignor.SIMPLE;
        }
        Assignor chosen = ports.limits().assignors().get(0);
        long most = 0;
        for (Assignor assignor : ports.limits().assignors()) {
            String name = assignor.protocolName();
            long votes = group.members().stream()
                    .filter(member -> name.equals(member.subscription.assignor()))
                    .count();
            if (votes > most) {
                chosen = assignor;
                most = votes;
            }
        }
        return chosen;
    }

    /** Whether a subscribed topic has been created, deleted or given more partitions since the target was computed. */
    public boolean haveTopicsChanged(ModernGroup group) {
        MetadataImage image = ports.metadata().get();
        if (group.isAssigning() || group.checkedTopicsVersion == image.topicsVersion() || !isComplete(image)) {
            return false;
        }
        if (hash(partitionCounts(group.subscribedTopics(), image, null)) != group.metadataHash) {
            return true;
        }
        group.checkedTopicsVersion = image.topicsVersion();
        return false;
    }

    /**
     * Whether the metadata has the cluster's topics. A broker that starts can lead partitions before it knows the topics. It must not take
     * them for deleted.
     */
    public static boolean isComplete(MetadataImage image) {
        return image.topic(InternalTopics.GROUP_METADATA) != null;
    }

    private static long hash(Map<Uuid, Integer> partitionCounts) {
        long sum = 0;
        for (Map.Entry<Uuid, Integer> topic : partitionCounts.entrySet()) {
            // The id is random. An odd factor makes the product differ for each partition count.
            sum += ((topic.getKey().mostSignificantBits() * 31 + topic.getKey().leastSignificantBits()) | 1)
                    * topic.getValue();
        }
        return sum;
    }

    /** How long it takes until the next computation may start, in milliseconds. */
    public long delayMs(ModernGroup group, long nowMs) {
        long intervalMs = ports.timing().apply(group.groupType(), group.id()).assignmentIntervalMs();
        return Math.max(0, Math.min(intervalMs, group.targetTimestampMs + intervalMs - nowMs));
    }

    /** Schedules a computation if the group's target is out of date and none is pending. Call it after each change of a group. */
    public void update(ModernGroup group, long nowMs) {
        if (group.isAssigning() && pending.add(group.id())) {
            schedule(group.id(), delayMs(group, nowMs));
        }
    }

    private void schedule(String groupId, long delayMs) {
        timers.schedule("assign", groupId, "", delayMs, decision -> start(decision, groupId, false));
    }

    private void start(GroupDecision event, String groupId, boolean isPrepared) {
        ModernGroup group = groups.find(groupId);
        MetadataImage image = ports.metadata().get();
        if (group == null || !group.isAssigning()) {
            pending.remove(groupId);
        } else if (!isComplete(image)) {
            schedule(groupId, RETRY_MS);
        } else if (isPrepared
                || !preparation.begin(
                        event,
                        group,
                        () -> timers.schedule("assign", groupId, "", 0, later -> start(later, groupId, true)))) {
            List<Input> members = group.members().stream()
                    .map(member -> new Input(member.id(), member.subscription, member.target))
                    .toList();
            Job job = new Job(
                    group.epoch,
                    assignor(group),
                    members,
                    new HashMap<>(group.regexTopics),
                    image,
                    group.isConsumerGroup() ? null : group.stateTopics);
            ports.background().execute(() -> {
                try {
                    Result result = compute(group, job);
                    return decision -> write(decision, group, result);
                } catch (RuntimeException e) {
                    return decision -> onFailed(groupId, e.toString());
                }
            });
        }
    }

    /** Computes the target assignment, in the background. Of the group, it uses only the id and the type. */
    private static Result compute(ModernGroup group, Job job) {
        // Most members of a group have the same subscription.
        Map<List<Object>, SortedMap<Uuid, Integer>> resolved = new HashMap<>();
        List<Subscriber> subscribers = new ArrayList<>();
        for (Input member : job.members) {
            Subscription wanted = member.subscription;
            SortedMap<Uuid, Integer> topics =
                    resolved.computeIfAbsent(List.of(wanted.topics(), wanted.regex()), key -> {
                        Set<String> names = new HashSet<>(wanted.topics());
                        names.addAll(job.regexTopics.getOrDefault(wanted.regex(), Set.of()));
                        return partitionCounts(names, job.image, job.stateTopics);
                    });
            subscribers.add(new Subscriber(
                    Objects.requireNonNullElse(wanted.instanceId(), member.memberId), topics, member.target));
        }
        List<NavigableSet<PartitionId>> targets = job.assignor.assign(subscribers);
        Map<String, CoordinatorRecord> changed = new LinkedHashMap<>();
        String largest = "";
        int most = 0;
        for (int i = 0; i < targets.size(); i++) {
            Input member = job.members.get(i);
            if (!targets.get(i).equals(member.target)) {
                changed.put(member.memberId, ModernRecords.target(group, member.memberId, targets.get(i)));
                if (targets.get(i).size() > most) {
                    largest = member.memberId;
                    most = targets.get(i).size();
                }
            }
        }
        Map<Uuid, Integer> allTopics = new HashMap<>();
        resolved.values().forEach(allTopics::putAll);
        return new Result(job.epoch, hash(allTopics), changed, largest);
    }

    /**
     * The partition counts of the topics that exist, by topic id.
     *
     * @param stateTopics if not null, only initialized partitions count. If any is missing, the hash then differs from that of the topics,
     *     so that the next heartbeat starts another attempt
     */
    private static SortedMap<Uuid, Integer> partitionCounts(
            Set<String> names, MetadataImage image, @Nullable StateTopics stateTopics) {
        SortedMap<Uuid, Integer> counts = new TreeMap<>();
        for (String name : names) {
            TopicImage topic = image.topic(name);
            if (topic != null && !topic.topicId().equals(Uuid.ZERO_UUID)) {
                int usable = stateTopics == null ? Integer.MAX_VALUE : stateTopics.usable(topic.topicId());
                counts.put(topic.topicId(), Math.min(usable, topic.indexLimit()));
            }
        }
        return counts;
    }

    /**
     * Writes a computed target. The records may need several batches. If only some are written, two members can have a partition in their
     * targets, but never in their assignments. The epoch comes last, so that the target is then computed again.
     */
    private void write(GroupDecision decision, ModernGroup group, Result result) {
        if (groups.find(group.id()) != group || result.epoch <= group.targetEpoch) {
            schedule(group.id(), 0);
            return;
        }
        List<CoordinatorRecord> records = new ArrayList<>();
        result.changed.forEach((memberId, record) -> {
            if (group.member(memberId) != null) {
                records.add(record);
            }
        });
        group.regexTopics.keySet().stream()
                .filter(regex -> !group.hasSubscribers(regex))
                .forEach(regex -> records.add(
                        RecordKey.of(group, RecordKey.Part.REGEX, regex).tombstone()));
        if (result.metadataHash != group.metadataHash) {
            records.add(ModernRecords.epoch(group, group.epoch, result.metadataHash));
        }
        records.add(ModernRecords.targetEpoch(group, result.epoch, decision.nowMs()));
        group.checkedTopicsVersion = -1;
        decision.allowSeveralBatches();
        decision.write(
                records,
                () -> {
                    log.info(
                            "Computed the target assignment of epoch {} for {} group {}. It changes for {} of {} members",
                            result.epoch,
                            group.type(),
                            group.id(),
                            result.changed.size(),
                            group.members().size());
                    // The id may belong to another group by now.
                    ModernGroup current = groups.find(group.id());
                    pending.remove(group.id());
                    if (current != null) {
                        update(current, decision.nowMs());
                    }
                },
                error -> {
                    if (AppendErrors.isTooLarge(error)) {
                        group.oversized = new ModernGroup.Oversized(result.largest, result.epoch);
                    }
                    onFailed(group.id(), AppendErrors.explain(error));
                });
    }

    private void onFailed(String groupId, String reason) {
        log.warn("Failed to update the target assignment of group {}, trying again: {}", groupId, reason);
        schedule(groupId, RETRY_MS);
    }
}
