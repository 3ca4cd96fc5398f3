package io.barnabas.coordinator.group.modern;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Uuid;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.coordinator.group.assignor.Assignor;
import io.barnabas.coordinator.group.assignor.Subscriber;
import io.barnabas.coordinator.group.common.GroupDecision;
import io.barnabas.coordinator.group.common.GroupLogger;
import io.barnabas.coordinator.group.common.GroupTimers;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** Computes a group's target assignment in the background when its epoch has risen: one at a time, and not too often. */
public final class TargetAssignments {
    private static final long RETRY_MS = 1_000;

    private final ModernGroups groups;
    private final ModernPorts ports;
    private final GroupTimers timers;
    private final GroupLogger log;
    /** The groups whose computation is scheduled, running or being written. */
    private final Set<String> pending = new HashSet<>();

    /** What a computation knows of a member. */
    private record Input(String memberId, Subscription subscription, SortedSet<PartitionId> target) {}

    /** What a computation knows of a group. Nothing in it changes. */
    private record Job(
            int epoch,
            Assignor assignor,
            List<Input> members,
            Map<String, Set<String>> regexTopics,
            MetadataImage image) {}

    /** @param changed the records of the members whose target changes, by member id */
    private record Result(int epoch, long metadataHash, Map<String, CoordinatorRecord> changed) {}

    public TargetAssignments(ModernGroups groups, ModernPorts ports, GroupTimers timers, GroupLogger log) {
        this.groups = groups;
        this.ports = ports;
        this.timers = timers;
        this.log = log;
    }

    /** The assignor that most members ask for, or the default one. */
    public Assignor assignor(ModernGroup group) {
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
        if (hash(group.subscribedTopics(), image) != group.metadataHash) {
            return true;
        }
        group.checkedTopicsVersion = image.topicsVersion();
        return false;
    }

    /** A broker that starts can lead partitions before it knows the topics. It must not take them for deleted. */
    public static boolean isComplete(MetadataImage image) {
        return image.topic(InternalTopics.GROUP_METADATA) != null;
    }

    private static long hash(Set<String> topics, MetadataImage image) {
        long sum = 0;
        for (String name : topics) {
            TopicImage topic = image.topic(name);
            if (topic != null) {
                // The id is random. An odd factor makes the product differ for each partition count.
                sum += (topic.topicId().mostSignificantBits() * 31
                                        + topic.topicId().leastSignificantBits()
                                | 1)
                        * topic.indexLimit();
            }
        }
        return sum;
    }

    /** How long it takes until the next computation may start, in milliseconds. */
    public long delayMs(ModernGroup group, long nowMs) {
        long intervalMs = ports.timing().apply(group.groupType(), group.id()).assignmentIntervalMs();
        return Math.max(0, Math.min(intervalMs, group.targetTimestampMs + intervalMs - nowMs));
    }

    /** Call after each change of a group. */
    public void update(ModernGroup group, long nowMs) {
        if (group.isAssigning() && pending.add(group.id())) {
            schedule(group.id(), delayMs(group, nowMs));
        }
    }

    private void schedule(String groupId, long delayMs) {
        timers.schedule("assign", groupId, "", delayMs, decision -> start(groupId));
    }

    private void start(String groupId) {
        ModernGroup group = groups.find(groupId);
        MetadataImage image = ports.metadata().get();
        if (group == null || !group.isAssigning()) {
            pending.remove(groupId);
        } else if (!isComplete(image)) {
            schedule(groupId, RETRY_MS);
        } else {
            List<Input> members = group.members().stream()
                    .map(member -> new Input(member.id(), member.subscription, member.target))
                    .toList();
            Job job = new Job(group.epoch, assignor(group), members, new HashMap<>(group.regexTopics), image);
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

    /** Runs in the background. Of the group, it uses only the id and the type. */
    private static Result compute(ModernGroup group, Job job) {
        // Most members of a group have the same subscription.
        Map<List<Object>, SortedMap<Uuid, Integer>> resolved = new HashMap<>();
        Set<String> allTopics = new HashSet<>();
        List<Subscriber> subscribers = new ArrayList<>();
        for (Input member : job.members) {
            Subscription wanted = member.subscription;
            SortedMap<Uuid, Integer> topics =
                    resolved.computeIfAbsent(List.of(wanted.topics(), wanted.regex()), key -> {
                        Set<String> names = new HashSet<>(wanted.topics());
                        names.addAll(job.regexTopics.getOrDefault(wanted.regex(), Set.of()));
                        allTopics.addAll(names);
                        return partitionCounts(names, job.image);
                    });
            subscribers.add(new Subscriber(
                    Objects.requireNonNullElse(wanted.instanceId(), member.memberId), topics, member.target));
        }
        List<SortedSet<PartitionId>> targets = job.assignor.assign(subscribers);
        Map<String, CoordinatorRecord> changed = new LinkedHashMap<>();
        for (int i = 0; i < targets.size(); i++) {
            Input member = job.members.get(i);
            if (!targets.get(i).equals(member.target)) {
                changed.put(member.memberId, ModernRecords.target(group, member.memberId, targets.get(i)));
            }
        }
        return new Result(job.epoch, hash(allTopics, job.image), changed);
    }

    private static SortedMap<Uuid, Integer> partitionCounts(Set<String> names, MetadataImage image) {
        SortedMap<Uuid, Integer> counts = new TreeMap<>();
        for (String name : names) {
            TopicImage topic = image.topic(name);
            if (topic != null && !topic.topicId().equals(Uuid.ZERO_UUID)) {
                counts.put(topic.topicId(), topic.indexLimit());
            }
        }
        return counts;
    }

    /**
     * The records may need several batches. If only some are written, two members can have a partition in their targets, but never
     * in their assignments. The epoch comes last, so that the target is then computed again.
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
                error -> onFailed(group.id(), error.message()));
    }

    private void onFailed(String groupId, String reason) {
        log.warn("Failed to update the target assignment of group {}, trying again: {}", groupId, reason);
        schedule(groupId, RETRY_MS);
    }
}
