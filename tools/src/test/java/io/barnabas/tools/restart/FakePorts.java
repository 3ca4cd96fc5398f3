package io.barnabas.tools.restart;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeRestartsResponseData;
import io.barnabas.common.message.DescribeRestartsResponseData.AffectedPartition;
import io.barnabas.common.message.DescribeRestartsResponseData.RegisteredBroker;
import io.barnabas.common.message.DescribeRestartsResponseData.StopCheck;
import io.barnabas.common.protocol.Errors;
import io.barnabas.diagnosis.RestartReport;
import io.barnabas.metadata.RollingRestartLease;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/** A cluster of three brokers with a manual clock. A restarted broker needs ten seconds to catch up, and the command is its id. */
final class FakePorts implements RollingRestartPorts {
    static final long CATCH_UP_MS = 10_000;

    final Map<Integer, Long> epochs = new TreeMap<>(Map.of(1, 1L, 2, 2L, 3, 3L));
    final Map<Integer, String> hosts = new HashMap<>(Map.of(1, "a", 2, "b", 3, "c"));
    final Set<Integer> demoted = new HashSet<>();
    final Set<Integer> neverSafe = new HashSet<>();
    final Set<Integer> needed = new HashSet<>();
    /** The partitions that are being reassigned. Null if the controller does not list them. */
    Set<TopicPartition> moves = Set.of();
    /** The demotions and commands in their order. */
    final List<String> events = new ArrayList<>();

    final Map<Integer, Long> caughtUpMs = new HashMap<>();
    int controller = 1;
    long nowMs;
    RollingRestartLease lease = RollingRestartLease.NONE;
    boolean losesResponses;
    /** Whether the only Barnabas broker is down, so that no lease can be stored. */
    boolean isDown;

    long interruptMs = Long.MAX_VALUE;
    IntFunction<CompletableFuture<Integer>> command = this::restart;
    /** Runs once, after the next check of a single broker. */
    Runnable afterCheck;
    /** Each runs once, when its time has come. */
    final NavigableMap<Long, Runnable> accidents = new TreeMap<>();

    private int version = -1;
    private long storedMs;
    private CompletableFuture<Integer> running;

    CompletableFuture<Integer> restart(int id) {
        epochs.merge(id, 10L, Long::sum);
        caughtUpMs.put(id, nowMs + CATCH_UP_MS);
        return CompletableFuture.completedFuture(0);
    }

    private boolean lags(int id) {
        return caughtUpMs.getOrDefault(id, 0L) > nowMs;
    }

    @Override
    public RestartReport describe(List<Integer> brokers) {
        RestartReport report = new RestartReport(new DescribeRestartsResponseData()
                .setControllerId(controller)
                .setRegistered(epochs.entrySet().stream()
                        .map(each -> new RegisteredBroker()
                                .setBrokerId(each.getKey())
                                .setEpoch(each.getValue()))
                        .toList())
                .setChecks(brokers.stream()
                        .map(id -> new StopCheck()
                                .setBrokerId(id)
                                .setLagging(lags(id) ? 1 : 0)
                                .setAffected(neverSafe.contains(id) ? 1 : 0)
                                .setPartitions(
                                        neverSafe.contains(id)
                                                ? List.of(new AffectedPartition()
                                                        .setTopic("t")
                                                        .setReason("Would go offline"))
                                                : List.of())
                                .setNotYetSafe(needed.contains(id) ? 1 : 0)
                                .setNeverSafe(neverSafe.contains(id) ? 1 : 0))
                        .toList())
                .setLeaseStatus(lease.status(nowMs - storedMs).name())
                .setLeaseVersion(version)
                .setLeaseUser("alice")
                .setLease(lease.toResponse()));
        if (afterCheck != null && brokers.size() == 1) {
            Runnable once = afterCheck;
            afterCheck = null;
            once.run();
        }
        return report;
    }

    @Override
    public int store(RollingRestartLease next, int expected) {
        if (isDown) {
            throw Errors.REQUEST_TIMED_OUT.exception("down");
        } else if (expected != version) {
            throw Errors.INVALID_UPDATE_VERSION.exception("changed");
        }
        boolean loses = losesResponses && !next.equals(lease) && version >= 0;
        lease = next;
        storedMs = nowMs;
        version++;
        if (loses) {
            throw Errors.REQUEST_TIMED_OUT.exception("lost");
        }
        return version;
    }

    @Override
    public Map<Integer, String> hosts() {
        return hosts;
    }

    @Override
    public Set<TopicPartition> moves() {
        if (moves == null) {
            throw Errors.REQUEST_TIMED_OUT.exception();
        }
        return moves;
    }

    @Override
    public DescribeBalancerResponseData balancer() {
        return new DescribeBalancerResponseData().setDemoted(List.copyOf(demoted));
    }

    @Override
    public void setDemoted(int brokerId, boolean on) {
        if (on ? demoted.add(brokerId) : demoted.remove(brokerId)) {
            events.add((on ? "demote " : "undemote ") + brokerId + (lags(brokerId) ? " while it lags" : ""));
        }
    }

    @Override
    public CompletableFuture<Integer> start(String line) {
        events.add("restart " + line);
        running = command.apply(Integer.parseInt(line));
        return running;
    }

    @Override
    public void stopCommand() {
        if (running.complete(143)) {
            events.add("terminate");
        }
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public void sleep(long ms) throws InterruptedException {
        nowMs += ms;
        while (accidents.floorKey(nowMs) != null) {
            accidents.pollFirstEntry().getValue().run();
        }
        if (nowMs >= interruptMs) {
            interruptMs = Long.MAX_VALUE;
            throw new InterruptedException();
        }
    }
}
