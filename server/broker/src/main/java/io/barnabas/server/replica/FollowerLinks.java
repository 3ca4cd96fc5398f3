package io.barnabas.server.replica;

import io.barnabas.metadata.BrokenLinks;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.partition.CutRules;
import io.barnabas.partition.Leader;
import io.barnabas.partition.Partition;
import io.barnabas.server.metadata.MetadataCache;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** What this broker knows of the links on which its followers fetch: their reports, and their last fetches. Thread-safe. */
public final class FollowerLinks {
    /** The time after its last fetch for which a broker counts as fetching. The first report of a cut comes a little later. */
    private static final long FETCHING_MS = 6_000;

    private final MetadataCache metadata;
    private final LongSupplier nowMs;
    private final Map<Integer, AtomicLong> lastFetchMs = new ConcurrentHashMap<>();
    private volatile BrokenLinks links = BrokenLinks.NONE;
    private volatile Runnable listener = () -> {};

    FollowerLinks(MetadataCache metadata, LongSupplier nowMs) {
        this.metadata = metadata;
        this.nowMs = nowMs;
    }

    /** Sets the listener for new reports. It must not block. */
    void setListener(Runnable newListener) {
        listener = newListener;
    }

    public void update(BrokenLinks now) {
        links = now;
        listener.run();
    }

    void onFetch(int brokerId, long timeMs) {
        AtomicLong last = lastFetchMs.get(brokerId);
        if (last != null) {
            last.lazySet(timeMs);
        } else if (metadata.image().brokers().containsKey(brokerId)) {
            lastFetchMs.put(brokerId, new AtomicLong(timeMs));
        }
    }

    public boolean isFetching(int brokerId) {
        AtomicLong last = lastFetchMs.get(brokerId);
        return last != null && nowMs.getAsLong() - last.get() < FETCHING_MS;
    }

    boolean isCut(int from, int to) {
        return links.isCut(from, to);
    }

    /** Whether any broker reports that its link to that one is cut. */
    boolean hasCutsTowards(int brokerId) {
        return links.cutsTowards(brokerId) > 0;
    }

    /** Returns the rules for a partition that this broker serves as the leader, while any link is reported. */
    Optional<CutRules> rulesFor(Partition partition) {
        BrokenLinks now = links;
        if (now.silent().isEmpty() || partition.isFenced() || !(partition.state() instanceof Leader leader)) {
            return Optional.empty();
        }
        PartitionImage image = metadata.image().partition(partition.topicPartition());
        List<Integer> offline = image == null ? List.of() : image.offlineReplicas();
        return Optional.of(new CutRules(
                partition,
                leader,
                now,
                metadata.image().controllerId(),
                this::isFetching,
                id -> now.silent().containsKey(id) && !offline.contains(id)));
    }
}
