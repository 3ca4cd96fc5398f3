package io.barnabas.feature.group.rules;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.group.rules.common.Group;
import io.barnabas.feature.group.rules.common.GroupConfig;
import io.barnabas.feature.group.rules.common.GroupDecision;
import io.barnabas.feature.group.rules.common.GroupLogger;
import io.barnabas.feature.group.rules.common.GroupTimers;
import io.barnabas.feature.group.rules.common.StoredGroups;
import io.barnabas.feature.group.rules.offsets.OffsetRetention;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Deletes expired offsets, offsets of deleted topics, and groups that have nothing left. */
final class OffsetCleanup {
    /** The most tombstones that one event writes. Later events write the rest, so that other events can run. */
    static final int MAX_TOMBSTONES_PER_TURN = 1_000;

    private final StoredGroups stored;
    private final Groups groups;
    private final GroupTimers timers;
    private final GroupDeletion deletion;
    private final OffsetRetention retention;
    private final GroupLogger log;
    private final Set<String> unfinished = new LinkedHashSet<>();

    OffsetCleanup(
            GroupConfig config,
            StoredGroups stored,
            Groups groups,
            GroupTimers timers,
            GroupDeletion deletion,
            GroupLogger log) {
        this.stored = stored;
        this.groups = groups;
        this.timers = timers;
        this.deletion = deletion;
        this.retention = new OffsetRetention(config.offsetsRetentionMs());
        this.log = log;
    }

    void expire(GroupDecision decision) {
        // The later turns keep this time. Theirs comes from a clock that may be ahead.
        long nowMs = decision.nowMs();
        sweep(decision, "expire", group -> {
            List<TopicPartition> expired =
                    retention.expired(stored.offsets().of(group.id()), group.retentionBasis(), nowMs);
            // A tombstone would also delete the offset that an open transaction is about to commit.
            expired.removeIf(partition -> stored.offsets().isPending(group.id(), partition));
            return expired;
        });
    }

    void dropTopic(GroupDecision decision, String topic) {
        sweep(decision, "drop " + topic, group -> {
            Set<TopicPartition> ofTopic =
                    new LinkedHashSet<>(stored.offsets().of(group.id()).keySet());
            ofTopic.addAll(stored.offsets().pendingOf(group.id()));
            ofTopic.removeIf(partition -> !partition.topic().equals(topic));
            return new ArrayList<>(ofTopic);
        });
    }

    /** Deletes the offsets that the rule selects in every group, and the groups that have nothing left. */
    private void sweep(GroupDecision decision, String job, Function<Group, List<TopicPartition>> rule) {
        List<CoordinatorRecord> tombstones = new ArrayList<>();
        for (Group group : groups.all()) {
            List<TopicPartition> gone = rule.apply(group);
            int room = MAX_TOMBSTONES_PER_TURN - tombstones.size();
            tombstones.addAll(deletion.drop(group, gone.size() <= room ? gone : gone.subList(0, room)));
            if (tombstones.size() >= MAX_TOMBSTONES_PER_TURN) {
                break;
            }
        }
        if (tombstones.isEmpty()) {
            return;
        }
        boolean more = tombstones.size() >= MAX_TOMBSTONES_PER_TURN;
        decision.write(
                tombstones,
                () -> {
                    if (more) {
                        goOn(job, rule);
                    }
                },
                // The next run finds these offsets again.
                error -> log.warn("Failed to write {} tombstones: {}", tombstones.size(), error.message()));
    }

    private void goOn(String job, Function<Group, List<TopicPartition>> rule) {
        unfinished.add(job);
        timers.scheduleNext(job, decision -> {
            unfinished.remove(job);
            sweep(decision, job, rule);
        });
    }

    /** Cancels the jobs that were to continue. */
    void cancel() {
        unfinished.forEach(timers::cancelNext);
        unfinished.clear();
    }
}
