package io.barnabas.simulation;

import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.disk.SimDiskThreads;
import io.barnabas.simulation.store.SimZooKeeper;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.Firewall;
import io.barnabas.storage.log.LogDir;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Causes slow disks, slow links, short cuts and pauses that stay below Apache Kafka's default time-outs. They come in episodes. The delays of an
 * episode overlap in any way, but all end with it, so together they are no longer than the episode.
 */
final class Delays {
    private static final int MIN_EPISODE_MS = 5_000;
    private static final int MAX_EPISODE_MS = 25_000;
    private static final int MAX_KINDS_PER_EPISODE = 3;
    private static final int MAX_LATENCY_MS = 1_000;
    private static final int MAX_WRITE_MS = 500;
    private static final int MAX_CUT_MS = 5_000;

    enum Kind {
        FROZEN_VOLUME,
        SLOW_FSYNC,
        SLOW_WRITES,
        SLOW_LINKS,
        PACKET_LOSS,
        SHORT_CUT,
        PAUSE
    }

    private final SimulatedCluster cluster;
    private final EventQueue queue;
    private final Random random;
    private final List<Integer> nodes;
    private final int sessionTimeoutMs;
    private final Set<Kind> occurred = EnumSet.noneOf(Kind.class);
    private int stalls;

    Delays(SimulatedCluster cluster, List<Integer> clientNodes, int sessionTimeoutMs) {
        this.cluster = cluster;
        this.queue = cluster.queue();
        this.random = queue.random();
        this.sessionTimeoutMs = sessionTimeoutMs;
        this.nodes = new ArrayList<>(clientNodes);
        nodes.add(SimZooKeeper.NODE);
        cluster.brokers().forEach(broker -> nodes.add(broker.id()));
    }

    Set<Kind> occurred() {
        return occurred;
    }

    int stalls() {
        return stalls;
    }

    /** Schedules an episode, and returns its length in milliseconds. Its first delay lasts throughout. */
    long beginEpisode() {
        int episodeMs = random.nextInt(MIN_EPISODE_MS, MAX_EPISODE_MS + 1);
        List<Kind> kinds = new ArrayList<>(List.of(Kind.values()));
        Collections.shuffle(kinds, random);
        // A full accept queue and a short cut can add up to a long cut.
        kinds.remove(Math.max(kinds.indexOf(Kind.PAUSE), kinds.indexOf(Kind.SHORT_CUT)));
        int count = 1 + random.nextInt(MAX_KINDS_PER_EPISODE);
        for (int i = 0; i < count; i++) {
            Kind kind = kinds.get(i);
            int durationMs = i == 0 ? episodeMs : 1 + random.nextInt(episodeMs);
            queue.afterMs(random.nextInt(episodeMs - durationMs + 1), "delay", () -> begin(kind, durationMs));
        }
        return episodeMs;
    }

    private void begin(Kind kind, int durationMs) {
        occurred.add(kind);
        // Storage, networks and hosts can be shared.
        List<SimBroker> all = cluster.brokers();
        boolean isShared = random.nextInt(4) == 0;
        for (SimBroker broker : isShared ? all : List.of(all.get(random.nextInt(all.size())))) {
            List<LogDir> dirs = isShared || random.nextBoolean()
                    ? broker.logDirs()
                    : List.of(broker.logDirs().get(random.nextInt(2)));
            switch (kind) {
                case FROZEN_VOLUME -> dirs.forEach(dir -> freeze(broker, dir, durationMs));
                case SLOW_FSYNC -> dirs.forEach(dir -> slowFsync(broker, dir, durationMs));
                case SLOW_WRITES -> slowWrites(broker, durationMs);
                case SLOW_LINKS -> slowLinks(broker, durationMs);
                case PACKET_LOSS ->
                    last(
                            durationMs,
                            broker.process() + " loses packets",
                            cluster.network().losePackets(broker.id()));
                case SHORT_CUT -> cut(broker, Math.min(durationMs, MAX_CUT_MS));
                case PAUSE -> pause(broker, Math.min(durationMs, sessionTimeoutMs - 1_000));
            }
        }
    }

    private void freeze(SimBroker broker, LogDir dir, int durationMs) {
        SimDiskThreads threads = broker.diskThreads();
        if (threads.tryFreeze(dir)) {
            last(durationMs, "directory " + dir + " of " + broker.process() + " is frozen", () -> {
                stalls += dir.watch().state().isStalled() ? 1 : 0;
                threads.resume(dir);
            });
        }
    }

    private void slowFsync(SimBroker broker, LogDir dir, int durationMs) {
        SimDiskThreads threads = broker.diskThreads();
        if (threads.tryDelayFsyncs(dir)) {
            last(durationMs, "fsyncs in " + dir + " of " + broker.process() + " wait", () -> threads.resume(dir));
        }
    }

    private void slowWrites(SimBroker broker, int durationMs) {
        int writeMs = 1 + random.nextInt(MAX_WRITE_MS);
        SimDiskThreads threads = broker.diskThreads();
        threads.slowDown(writeMs);
        last(durationMs, "writes of " + broker.process() + " need " + writeMs + " ms", () -> threads.slowDown(0));
    }

    private void slowLinks(SimBroker broker, int durationMs) {
        int latencyMs = 1 + random.nextInt(MAX_LATENCY_MS);
        addLatency(broker, latencyMs);
        last(durationMs, "links of " + broker.process() + " need " + latencyMs + " ms", () -> addLatency(broker, 0));
    }

    private void addLatency(SimBroker broker, int latencyMs) {
        nodes.forEach(node -> cluster.network().addLatency(broker.id(), node, latencyMs));
    }

    private void cut(SimBroker broker, int durationMs) {
        Firewall firewall = cluster.network().firewall();
        cluster.brokers().stream()
                .filter(other -> other != broker)
                .forEach(other -> firewall.separate(broker.id(), other.id()));
        last(durationMs, broker.process() + " is cut off from the other brokers", firewall::clear);
    }

    private void pause(SimBroker broker, int durationMs) {
        if (random.nextInt(4) > 0) {
            last(
                    durationMs,
                    "the accept queue of " + broker.process() + " is full",
                    cluster.network().fillAcceptQueue(broker.id()));
        }
        if (random.nextInt(4) > 0) {
            queue.note(broker.process() + " closes its idle connections");
            cluster.network().resetIdleConnections(broker.id());
        }
        broker.process().pause();
        last(durationMs, broker.process() + " is paused", () -> {
            broker.process().resume(queue);
            // ZooKeeper's client gives up a connection that has been silent for this long, and keeps its session.
            if (durationMs > sessionTimeoutMs * 2 / 3) {
                broker.session().suspend();
            }
        });
    }

    private void last(int durationMs, String delay, Runnable end) {
        queue.note("for " + durationMs + " ms, " + delay);
        queue.afterMs(durationMs, "end of a delay", end);
    }
}
