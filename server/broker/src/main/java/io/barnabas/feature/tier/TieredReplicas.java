package io.barnabas.feature.tier;

import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_MANAGER_TASK_INTERVAL_MS;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.feature.tier.rules.PartitionSegments;
import io.barnabas.metadata.MetadataDelta;
import io.barnabas.storage.log.UnifiedLog;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Visits the tiered logs of a broker in rounds, and when their role changes. It belongs to the loop, apart from the accessors. */
final class TieredReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(TieredReplicas.class);

    private final TierContext context;
    private final SegmentCopier copier;
    private final RetentionClock clock;
    private final RemoteRetention retention;
    private final DeletedTopics deletedTopics;
    private final Map<TopicPartition, TieredReplica> replicas = new ConcurrentHashMap<>();
    private volatile List<String> problems = List.of();

    TieredReplicas(TierContext context, RemoteDeleter deleter, DeletedTopics deletedTopics, ReplicaPoll poll) {
        this.context = context;
        this.copier = new SegmentCopier(context, deleter);
        this.clock = new RetentionClock(context.broker().time());
        this.retention = new RemoteRetention(context, deleter, poll, clock, repaired -> {
            repaired.survey();
            copier.check(repaired);
        });
        this.deletedTopics = deletedTopics;
    }

    void start() {
        context.broker().metadataCache().addListener((image, delta) -> onMetadata(delta));
        context.loop().execute(this::round);
    }

    List<TierStatus.Partition> status(Map<TopicPartition, String> readProblems) {
        return replicas.values().stream()
                .map(each -> each.status(readProblems.get(each.topicPartition())))
                .toList();
    }

    List<String> problems() {
        return Stream.concat(problems.stream(), clock.problem().stream()).toList();
    }

    /** A new leader may have to repair its start before consumers can read there. */
    private void onMetadata(MetadataDelta delta) {
        List<TopicPartition> changed = new ArrayList<>();
        delta.forEachChangedPartition((topic, partition) -> {
            if (partition.replicas().contains(context.broker().brokerId())) {
                changed.add(new TopicPartition(topic, partition.partitionIndex()));
            }
        });
        boolean hasDeletions = !delta.deletedTopics().isEmpty();
        context.loop().execute(() -> {
            if (hasDeletions) {
                removeOutdated();
            }
            visit(changed.iterator(), () -> {});
        });
    }

    private void round() {
        clock.update();
        List<TopicPartition> hosted = new ArrayList<>();
        context.broker().replicaManager().forEachPartition(partition -> hosted.add(partition.topicPartition()));
        reportMissingIds(hosted);
        visit(hosted.iterator(), () -> {
            context.loop().schedule(this::round, context.setting(REMOTE_LOG_MANAGER_TASK_INTERVAL_MS));
            removeOutdated();
            deletedTopics.round();
        });
    }

    /** The metadata lists remote segments by topic id. */
    private void reportMissingIds(List<TopicPartition> hosted) {
        List<String> found = hosted.stream()
                .flatMap(partition -> context.logs().getLog(partition).stream())
                .filter(log -> log.topicId().isEmpty() && log.tier().isTiered())
                .limit(1)
                .map(log ->
                        log.topicPartition() + " has no topic id, so its segments are neither copied nor read from the"
                                + " tier. A new controller assigns one, from inter.broker.protocol.version 2.8 on.")
                .toList();
        found.stream().filter(text -> !problems.contains(text)).forEach(LOG::warn);
        problems = found;
    }

    private void removeOutdated() {
        replicas.keySet().forEach(this::current);
        context.metrics()
                .removeTopics(topic -> context.broker().metadataCache().image().topic(topic) == null);
    }

    /** Visits one partition in each task, because reads share the loop, and a visit looks at all remote segments. */
    private void visit(Iterator<TopicPartition> rest, Runnable then) {
        if (!rest.hasNext()) {
            then.run();
            return;
        }
        TopicPartition partition = rest.next();
        // Queued first, so that an error in one partition does not end the rounds.
        context.loop().execute(() -> visit(rest, then));
        TieredReplica replica = current(partition);
        replica = replica == null ? add(partition) : replica;
        if (replica != null) {
            retention.check(replica);
            copier.check(replica);
        }
    }

    /** Returns the known replica. If it is outdated, it is removed instead. */
    private @Nullable TieredReplica current(TopicPartition partition) {
        TieredReplica known = replicas.get(partition);
        if (known == null || (known.isCurrent() && usesTier(known.log(), known.topicId()))) {
            return known;
        }
        known.retire();
        replicas.remove(partition);
        return null;
    }

    private @Nullable TieredReplica add(TopicPartition name) {
        UnifiedLog log = context.logs().getLog(name).orElse(null);
        Uuid topicId = log == null ? null : log.topicId().orElse(null);
        if (log == null || topicId == null || !usesTier(log, topicId)) {
            return null;
        }
        TieredReplica replica = TieredReplica.of(context, name);
        if (replica != null) {
            replicas.put(name, replica);
        }
        return replica;
    }

    /** A log whose setting is off may have left segments. */
    private boolean usesTier(UnifiedLog log, Uuid topicId) {
        if (log.tier().isTiered()) {
            return true;
        }
        PartitionSegments segments =
                context.metadata().segments(topicId, log.topicPartition().partition());
        return segments != null && !segments.all().isEmpty();
    }
}
