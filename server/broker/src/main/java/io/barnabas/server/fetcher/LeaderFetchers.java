package io.barnabas.server.fetcher;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.NamedGauge;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.EndPoint;
import io.barnabas.partition.Follower;
import io.barnabas.server.link.BrokerLinks;
import io.barnabas.server.replica.hosted.OwnedPartition;
import io.barnabas.server.replica.roles.ReplicaFetchers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The fetchers of this broker. Each leader has up to num.replica.fetchers of them. A fetcher is opened for its first
 * partition and closed with its last. Partitions wait while their leader's address is unknown.
 *
 * <p>Partitions whose appends may block get further fetchers, for each log directory. So they do not delay the others.
 */
public final class LeaderFetchers implements ReplicaFetchers, AutoCloseable {
    /**
     * The services that fetchers need.
     *
     * @param links opens links to leaders
     * @param endPoints a live broker's inter-broker listener, null if unknown
     * @param brokerEpoch returns the epoch of this broker's newest registration; -1 before the first
     * @param throttle limits the followers that have fallen behind
     * @param metrics gets the values of {@code ReplicaFetcherManager}, {@code FetcherStats} and {@code FetcherLagMetrics}
     */
    public record Ports(
            BrokerLinks links,
            IntFunction<@Nullable EndPoint> endPoints,
            LongSupplier brokerEpoch,
            FollowerThrottle throttle,
            Metrics metrics) {}

    /** A leader's fetchers by number. */
    private static final class Leader {
        private final int id;
        private final Map<Integer, ReplicaFetcher> fetchers = new TreeMap<>();
        private @Nullable EndPoint endPoint;
        private int partitions;

        Leader(int id) {
            this.id = id;
        }
    }

    /** The leader that a partition follows. There is no fetcher while the leader's address is unknown. */
    private record Role(
            OwnedPartition owned, Uuid topicId, int leaderId, int leaderEpoch, @Nullable FollowedPartition fetched) {
        boolean isSameAs(Uuid otherTopicId, int otherLeaderId, int otherLeaderEpoch, OwnedPartition otherOwned) {
            return leaderId == otherLeaderId
                    && leaderEpoch == otherLeaderEpoch
                    && owned == otherOwned
                    && topicId.equals(otherTopicId);
        }
    }

    private final FetcherConfig config;
    private final Ports ports;

    @GuardedBy("this")
    private final Map<Integer, Leader> leaders = new TreeMap<>();

    @GuardedBy("this")
    private final Map<TopicPartition, Role> roles = new LinkedHashMap<>();
    /** The log directories that have had fetchers of their own. Their position decides the numbers of those. */
    @GuardedBy("this")
    private final List<Executor> blockingDisks = new ArrayList<>();

    @GuardedBy("this")
    private int numFetchers;

    @GuardedBy("this")
    private boolean closed;

    public LeaderFetchers(FetcherConfig config, Ports ports) {
        this.config = config;
        this.ports = ports;
        this.numFetchers = Math.max(1, config.replication().numFetchers());
        register("MaxLag", this::maxLag);
        register("MinFetchRate", this::minFetchRate);
        register("FailedPartitionsCount", this::failedPartitions);
        // Fetchers run on event loops, which do not die.
        register("DeadThreadCount", () -> 0);
        ports.metrics().source(this::forEachLag);
    }

    private void register(String name, Gauge gauge) {
        MetricName metric = MetricName.of("kafka.server", "ReplicaFetcherManager", name);
        ports.metrics().gauge(metric.with("clientId", "Replica"), gauge);
    }

    private synchronized void forEachLag(Consumer<NamedGauge> action) {
        for (Role role : roles.values()) {
            if (role.fetched() != null) {
                action.accept(new FollowerLag(role.fetched()));
            }
        }
    }

    /** How many offsets the slowest follower of this broker lacks. The lock is taken by changes of roles, not by fetches. */
    private synchronized long maxLag() {
        long max = 0;
        for (Role role : roles.values()) {
            max = Math.max(
                    max, role.fetched() == null ? 0 : role.fetched().progress().lag());
        }
        return max;
    }

    /** The slowest fetcher's fetches per second, 0 without fetchers. */
    private synchronized double minFetchRate() {
        return leaders.values().stream()
                .flatMap(leader -> leader.fetchers.values().stream())
                .mapToDouble(ReplicaFetcher::rate)
                .min()
                .orElse(0);
    }

    /** How many partitions are not fetched until they get a new role. */
    private synchronized int failedPartitions() {
        int failed = 0;
        for (Role role : roles.values()) {
            boolean stopped = role.fetched() != null && role.fetched().state() == FetchState.STOPPED;
            failed += stopped ? 1 : 0;
        }
        return failed;
    }

    @Override
    public synchronized Map<TopicPartition, Errors> stuck() {
        Map<TopicPartition, Errors> stuck = new TreeMap<>();
        roles.forEach((tp, role) -> {
            Errors error =
                    role.fetched() == null ? null : role.fetched().progress().repeatedError();
            if (error != null) {
                stuck.put(tp, error);
            }
        });
        return stuck;
    }

    @Override
    public synchronized void follow(OwnedPartition partition, Uuid topicId, int leaderId, int leaderEpoch) {
        if (closed) {
            return;
        }
        TopicPartition tp = partition.partition().topicPartition();
        Role before = roles.get(tp);
        if (before != null && before.isSameAs(topicId, leaderId, leaderEpoch, partition)) {
            if (before.fetched() != null) {
                before.fetched().fetcher().wake();
                return;
            }
        }
        leaders.computeIfAbsent(leaderId, Leader::new).partitions++;
        if (before != null) {
            leave(before);
        }
        roles.put(tp, start(new Role(partition, topicId, leaderId, leaderEpoch, null)));
    }

    @Override
    public synchronized void unfollow(TopicPartition partition) {
        Role role = roles.remove(partition);
        if (role != null) {
            leave(role);
        }
    }

    /** Picks up changed addresses of brokers. Call after each change of the cluster's metadata. */
    public synchronized void onMetadataChange() {
        if (closed) {
            return;
        }
        for (Leader leader : leaders.values()) {
            EndPoint now = ports.endPoints().apply(leader.id);
            // A leader that has stopped keeps its address. The controller will select another leader.
            if (now != null && !now.equals(leader.endPoint)) {
                restart(leader);
            }
        }
    }

    /** Applies a new value of num.replica.fetchers. */
    public synchronized void resize(int newNumFetchers) {
        if (closed || newNumFetchers == numFetchers) {
            return;
        }
        numFetchers = Math.max(1, newNumFetchers);
        restart();
    }

    /** Replaces all fetchers with new ones. */
    public synchronized void restart() {
        for (Leader leader : leaders.values()) {
            restart(leader);
        }
    }

    /** Stops all fetching permanently. */
    @Override
    public synchronized void close() {
        closed = true;
        roles.values().forEach(role -> {
            if (role.fetched() != null) {
                role.fetched().release();
            }
        });
        roles.clear();
        leaders.values().forEach(LeaderFetchers::closeFetchers);
        leaders.clear();
    }

    /** Moves the partitions whose appends have begun or ceased to block, and closes the fetchers that they leave empty. */
    private synchronized void regroup() {
        Set<ReplicaFetcher> used = new HashSet<>();
        for (Map.Entry<TopicPartition, Role> entry : roles.entrySet()) {
            FollowedPartition fetched = entry.getValue().fetched();
            if (fetched != null && !fetched.fetcher().suits(fetched.owned())) {
                fetched.fetcher().remove(fetched);
                entry.setValue(start(entry.getValue()));
                fetched = entry.getValue().fetched();
            }
            if (fetched != null) {
                used.add(fetched.fetcher());
            }
        }
        for (Leader leader : leaders.values()) {
            leader.fetchers.values().stream()
                    .filter(each -> !used.contains(each))
                    .forEach(ReplicaFetcher::close);
            leader.fetchers.values().retainAll(used);
        }
    }

    /** Restarts all fetchers of a leader. */
    @GuardedBy("this")
    private void restart(Leader leader) {
        for (Map.Entry<TopicPartition, Role> entry : roles.entrySet()) {
            Role role = entry.getValue();
            if (role.leaderId() == leader.id && role.fetched() != null) {
                role.fetched().release();
            }
        }
        closeFetchers(leader);
        for (Map.Entry<TopicPartition, Role> entry : roles.entrySet()) {
            if (entry.getValue().leaderId() == leader.id) {
                entry.setValue(start(entry.getValue()));
            }
        }
    }

    @GuardedBy("this")
    private Role start(Role role) {
        Leader leader = requireNonNull(leaders.get(role.leaderId()));
        ReplicaFetcher fetcher = fetcherOf(leader, role.owned());
        if (fetcher == null) {
            return role;
        }
        FollowedPartition fetched =
                new FollowedPartition(role.owned(), role.topicId(), role.leaderEpoch(), fetcher, isInSync(role));
        fetcher.add(fetched);
        return new Role(role.owned(), role.topicId(), role.leaderId(), role.leaderEpoch(), fetched);
    }

    /**
     * Whether producers may be waiting for this replica, so that it must not be throttled. A follower learns the ISR only with a new
     * role, so a former fetcher in the same role knows better.
     */
    private boolean isInSync(Role role) {
        if (role.fetched() != null) {
            return role.fetched().isCaughtUp();
        }
        return role.owned().partition().state() instanceof Follower follower
                && follower.isr().contains(config.brokerId());
    }

    /**
     * Returns the partition's fetcher, which is selected like in Apache's brokers. Returns null while the leader's
     * address is unknown.
     */
    @GuardedBy("this")
    private @Nullable ReplicaFetcher fetcherOf(Leader leader, OwnedPartition owned) {
        Executor diskThreads = ReplicaFetcher.diskThreadsOf(owned);
        if (diskThreads != null && !blockingDisks.contains(diskThreads)) {
            blockingDisks.add(diskThreads);
        }
        TopicPartition tp = owned.partition().topicPartition();
        int hash = 31 * tp.topic().hashCode() + tp.partition();
        int index = (hash == Integer.MIN_VALUE ? 0 : Math.abs(hash)) % numFetchers
                + (blockingDisks.indexOf(diskThreads) + 1) * numFetchers;
        if (!leader.fetchers.containsKey(index)) {
            EndPoint endPoint = ports.endPoints().apply(leader.id);
            if (endPoint == null) {
                endPoint = leader.endPoint;
            }
            if (endPoint == null) {
                return null;
            }
            leader.endPoint = endPoint;
            ReplicaFetcher fetcher = new ReplicaFetcher(
                    config,
                    ports,
                    new FetcherLogger(config.brokerId(), leader.id, index),
                    new FetcherMeters(ports.metrics(), index, leader.id, endPoint),
                    ports.links()
                            .openForFetcher(leader.id, endPoint, "broker-" + config.brokerId() + "-fetcher-" + index),
                    diskThreads,
                    this::regroup);
            leader.fetchers.put(index, fetcher);
        }
        return leader.fetchers.get(index);
    }

    @GuardedBy("this")
    private void leave(Role role) {
        if (role.fetched() != null) {
            role.fetched().fetcher().remove(role.fetched());
        }
        Leader leader = requireNonNull(leaders.get(role.leaderId()));
        leader.partitions--;
        if (leader.partitions == 0) {
            closeFetchers(leader);
            leaders.remove(leader.id);
        }
    }

    private static void closeFetchers(Leader leader) {
        leader.fetchers.values().forEach(ReplicaFetcher::close);
        leader.fetchers.clear();
    }
}
