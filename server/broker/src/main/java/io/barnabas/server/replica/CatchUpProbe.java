package io.barnabas.server.replica;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.partition.Offline;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.replica.hosted.HostedPartition;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The readiness probe for rolling restarts: whether this broker has caught up since its start. It has when its own
 * replicas are served and in the ISR. It reads only memory. Thread-safe.
 *
 * <p>A success is final. Otherwise one slow leader could make all other brokers unready at once, and take them away from their clients.
 */
public final class CatchUpProbe {
    /** The longest wait for topics that are in ZooKeeper. They may never come, for example if they are being deleted. */
    private static final long TOPICS_WAIT_NS = TimeUnit.MINUTES.toNanos(1);

    /** The shortest time between two scans of all partitions. Requests need no login, and share their thread with /health. */
    private static final long SCAN_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final String NO_METADATA = "The broker has not received the metadata from the controller yet.";

    /** The reasons why a replica holds the probe back. */
    private enum Obstacle {
        OFFLINE("Replicas that are offline or on a stalled disk (kafka-doctor.sh says why)"),
        NO_ROLE("Replicas that are not served yet"),
        OUT_OF_SYNC("Replicas that are not in sync yet");

        private final String text;

        Obstacle(String text) {
            this.text = text;
        }
    }

    private final int brokerId;
    private final ReplicaManager replicas;
    private final MetadataCache metadata;
    private final BooleanSupplier hasStoredTopics;
    private final Time time;
    /** When the probe first found metadata without topics; null before. */
    @GuardedBy("this")
    private @Nullable Long noTopicsSinceNs;

    @GuardedBy("this")
    private long nextScanNs;
    /** What the last scan has found. */
    @GuardedBy("this")
    private String reasons = "";

    @GuardedBy("this")
    private boolean hasCaughtUp;

    /** @param hasStoredTopics whether ZooKeeper has any topic */
    public CatchUpProbe(
            int brokerId, ReplicaManager replicas, MetadataCache metadata, BooleanSupplier hasStoredTopics, Time time) {
        this.brokerId = brokerId;
        this.replicas = replicas;
        this.metadata = metadata;
        this.hasStoredTopics = hasStoredTopics;
        this.time = time;
        this.nextScanNs = time.nanoseconds();
    }

    /** Returns why the broker has not caught up; empty if it has. The text names no topic or path, because it needs no login. */
    public synchronized Optional<String> whyNotCaughtUp() {
        if (hasCaughtUp) {
            return Optional.empty();
        }
        MetadataImage image = metadata.image();
        if (!image.brokers().containsKey(brokerId) || awaitsTopics(image)) {
            return Optional.of(NO_METADATA);
        }
        if (time.nanoseconds() - nextScanNs >= 0) {
            reasons = countObstacles(image).entrySet().stream()
                    .map(count -> count.getKey().text + ": " + count.getValue() + ".")
                    .collect(Collectors.joining(" "));
            hasCaughtUp = reasons.isEmpty();
            nextScanNs = time.nanoseconds() + SCAN_INTERVAL_NS;
        }
        return hasCaughtUp ? Optional.empty() : Optional.of(reasons);
    }

    /** A new controller sends the live brokers first, and the topics later. Until then this broker seems to have no replicas. */
    @GuardedBy("this")
    private boolean awaitsTopics(MetadataImage image) {
        if (image.topicCount() > 0 || !hasStoredTopics.getAsBoolean()) {
            return false;
        }
        if (noTopicsSinceNs == null) {
            noTopicsSinceNs = time.nanoseconds();
        }
        return time.nanoseconds() - noTopicsSinceNs < TOPICS_WAIT_NS;
    }

    private Map<Obstacle, Integer> countObstacles(MetadataImage image) {
        Map<TopicPartition, HostedPartition> hosted = new HashMap<>();
        replicas.forEachHosted(hosted::put);
        Map<Obstacle, Integer> counts = new EnumMap<>(Obstacle.class);
        image.forEachTopic(topic -> {
            for (PartitionImage state : topic.partitions()) {
                if (state.replicas().contains(brokerId)) {
                    HostedPartition replica = hosted.get(new TopicPartition(topic.name(), state.partitionIndex()));
                    obstacleOf(image, state, replica).ifPresent(obstacle -> counts.merge(obstacle, 1, Integer::sum));
                }
            }
        });
        return counts;
    }

    /** @param replica null if it has no role */
    private Optional<Obstacle> obstacleOf(
            MetadataImage image, PartitionImage state, @Nullable HostedPartition replica) {
        if (!image.brokers().containsKey(state.leader()) && state.replicas().size() > 1) {
            // The election may need a broker that starts only after this one is ready.
            return Optional.empty();
        }
        boolean isInSync = state.isr().contains(brokerId);
        if (replica != null && replica.isAdding(brokerId) && !isInSync) {
            // A throttled move can take days, and the partition keeps its old replicas until then.
            return Optional.empty();
        }
        if (state.offlineReplicas().contains(brokerId)
                || (replica != null
                        && (replica.isStalled() || replica.partition().state() instanceof Offline))) {
            // The next broker of a rolling restart may fail for the same reason, such as a wrong master key.
            return Optional.of(Obstacle.OFFLINE);
        }
        if (replica == null
                || replica.partition().isFenced()
                || replica.partition().state().leaderId() < 0) {
            return Optional.of(Obstacle.NO_ROLE);
        }
        return isInSync ? Optional.empty() : Optional.of(Obstacle.OUT_OF_SYNC);
    }
}
