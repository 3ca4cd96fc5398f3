package io.barnabas.tests.integration;

import io.barnabas.common.Await;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Injects faults into a cluster under load. After each fault, waits until the load continues and all replicas are in sync. */
public final class Faults {
    /** Sessions expire after two seconds, and followers leave the in-sync set after three. A short pause exceeds both. */
    public static final List<String> SETTINGS = List.of(
            BrokerCluster.FOUR_NETWORK_THREADS,
            "zookeeper.session.timeout.ms=" + Integer.getInteger("faults.session.ms", 2000),
            "replica.lag.time.max.ms=3000",
            // When packets are dropped, a connection is replaced after this time.
            "replica.socket.timeout.ms=3000",
            "controller.socket.timeout.ms=3000");

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int PROGRESS = 400;
    private static final int REPLICAS = 3;

    private final BrokerCluster cluster;
    private final ClusterAdmin admin;
    private final SteadyProducer producer;
    private final SteadyGroup group;
    private final Consumer<String> listener;

    /**
     * @param producer writes the topic "orders"
     * @param group reads it as the group "readers"
     * @param listener gets the description of each fault before it begins
     */
    public Faults(
            BrokerCluster cluster,
            ClusterAdmin admin,
            SteadyProducer producer,
            SteadyGroup group,
            Consumer<String> listener) {
        this.cluster = cluster;
        this.admin = admin;
        this.producer = producer;
        this.group = group;
        this.listener = listener;
    }

    /** The faults that need no network namespaces. */
    public List<Runnable> ofProcesses(ZooKeeperEnsemble zooKeeper) {
        return List.of(
                this::killLeader,
                this::killController,
                this::pauseLeader,
                this::pauseController,
                this::killCoordinator,
                () -> killZooKeeperLeader(zooKeeper),
                this::restartInTurns,
                this::killEverybody,
                this::replaceDiskOfLastReplica,
                this::cutPower);
    }

    public void killLeader() {
        kill("leader", admin.leader("orders", 0));
    }

    public void killController() {
        kill("controller", admin.controller());
    }

    public void killCoordinator() {
        // The hash of the group id selects the offsets partition, as in the broker.
        int partition = ("readers".hashCode() & Integer.MAX_VALUE)
                % admin.describe("__consumer_offsets").size();
        kill("coordinator", admin.leader("__consumer_offsets", partition));
    }

    private void kill(String whom, int id) {
        announce("kill -9 of " + whom + " " + id);
        cluster.broker(id).kill();
        awaitProgress();
        restart(cluster.broker(id));
        awaitWhole();
    }

    public void pauseLeader() {
        pause("leader", admin.leader("orders", 1));
    }

    public void pauseController() {
        pause("controller", admin.controller());
    }

    /** Pauses a broker until it has left all in-sync sets. */
    private void pause(String whom, int id) {
        announce("SIGSTOP of " + whom + " " + id);
        cluster.broker(id).pause();
        awaitOutOfSync(id);
        awaitProgress();
        announce("SIGCONT");
        cluster.broker(id).resume();
        awaitWhole();
    }

    public void killZooKeeperLeader(ZooKeeperEnsemble zooKeeper) {
        int leader = zooKeeper.leader();
        announce("kill -9 of ZooKeeper's leader " + leader);
        zooKeeper.kill(leader);
        zooKeeper.awaitServing();
        awaitProgress();
        zooKeeper.restart(leader);
        awaitWhole();
    }

    /** Kills or stops each broker in turn and restarts it. Between restarts, waits only until the replicas are in sync. */
    public void restartInTurns() {
        for (ClusterBroker broker : cluster.brokers()) {
            announce("restart of " + broker.id());
            if (broker.id() % 2 == 0) {
                broker.kill();
            } else {
                broker.terminate();
            }
            restart(broker);
            admin.awaitInSync("orders", REPLICAS);
        }
        awaitWhole();
    }

    /** Kills and restarts all brokers. Data in the page cache survives. */
    public void killEverybody() {
        announce("kill -9 of everybody");
        cluster.brokers().forEach(ClusterBroker::kill);
        cluster.brokers().forEach(broker -> broker.launch(broker.product()));
        cluster.brokers().forEach(ClusterBroker::awaitStarted);
        awaitWhole();
    }

    /** The followers stop one after the other. Then the leader, alone in the in-sync sets, gets an empty disk and starts first. */
    public void replaceDiskOfLastReplica() {
        ClusterBroker last = cluster.broker(admin.leader("orders", 0));
        announce("empty disk for the last in-sync replica " + last.id());
        List<ClusterBroker> others =
                cluster.brokers().stream().filter(broker -> broker != last).toList();
        others.forEach(ClusterBroker::terminate);
        last.kill();
        files(last.dataDir()).forEach(File::delete);
        restart(last);
        others.forEach(this::restart);
        awaitWhole();
    }

    /** All brokers die at once, and a leader loses the records that it has written last. */
    public void cutPower() {
        ClusterBroker leader = cluster.broker(admin.leader("orders", 0));
        announce("power cut, in which " + leader.id() + " loses its page cache");
        Map<File, Long> flushed = activeSegments(leader).stream().collect(Collectors.toMap(file -> file, File::length));
        awaitProgress();
        cluster.brokers().forEach(ClusterBroker::kill);
        // A segment that has rolled in the meantime may have been flushed or deleted.
        flushed.keySet().retainAll(activeSegments(leader));
        flushed.forEach(Faults::truncate);
        cluster.brokers().forEach(this::restart);
        awaitWhole();
    }

    /** The newest segment of each log. A running broker may delete files meanwhile. */
    private static List<File> activeSegments(ClusterBroker broker) {
        return Stream.of(broker.dataDir().toFile().listFiles())
                .flatMap(log -> Stream.ofNullable(log.listFiles((parent, name) -> name.endsWith(".log"))))
                .flatMap(segments -> Stream.of(segments).max(Comparator.naturalOrder()).stream())
                .toList();
    }

    /** Everything in a directory, children first. */
    private static List<File> files(Path directory) {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.sorted(Comparator.reverseOrder()).map(Path::toFile).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void truncate(File file, long size) {
        try (FileChannel channel = FileChannel.open(file.toPath(), StandardOpenOption.WRITE)) {
            channel.truncate(size);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void isolateLeader(NetworkNamespaces network, ZooKeeperEnsemble zooKeeper) {
        isolate("leader", admin.leader("orders", 0), network, zooKeeper);
    }

    public void isolateController(NetworkNamespaces network, ZooKeeperEnsemble zooKeeper) {
        isolate("controller", admin.controller(), network, zooKeeper);
    }

    /** Isolates the broker and the ZooKeeper server in the same network namespace. */
    private void isolate(String whom, int id, NetworkNamespaces network, ZooKeeperEnsemble zooKeeper) {
        announce("isolation of " + whom + " " + id);
        network.isolate(id);
        awaitOutOfSync(id);
        awaitProgress();
        announce("back on the network");
        network.rejoin(id);
        awaitWhole();
        // The ZooKeeper server may rejoin later than the broker. Without it, the next isolation would break the quorum.
        zooKeeper.awaitServing();
    }

    /** Cuts each direction between a leader and a follower in turn. Both still reach ZooKeeper and all other nodes. */
    public void cutFollowerFromLeader(NetworkNamespaces network) {
        int leader = admin.leader("orders", 0);
        int follower = leader % cluster.brokers().size() + 1;
        announce("cut between leader " + leader + " and follower " + follower);
        network.cut(follower, leader);
        awaitProgress();
        network.mend(follower, leader);
        awaitWhole();
        announce("one way from leader " + leader + " to follower " + follower);
        network.cut(leader, follower);
        awaitProgress();
        network.mend(leader, follower);
        awaitWhole();
    }

    private void restart(ClusterBroker broker) {
        broker.start(broker.product());
    }

    /** Waits until the broker is neither a leader nor an in-sync replica of the topic. */
    private void awaitOutOfSync(int id) {
        Await.until(
                "broker " + id + " is in no in-sync set",
                LIMIT,
                () -> admin.describe("orders").values().stream()
                        .allMatch(info -> info.isr().stream().noneMatch(node -> node.id() == id)
                                && info.leader().id() != id),
                () -> admin.describe("orders") + "\n" + cluster.state());
    }

    private void awaitProgress() {
        producer.awaitMore(PROGRESS, cluster);
        group.awaitMore(PROGRESS, cluster);
    }

    private void awaitWhole() {
        for (String topic : Set.of("orders", "__consumer_offsets")) {
            admin.awaitInSync(topic, REPLICAS);
            // With a spare broker, the preferred leader may be a new replica that is still copying.
            if (cluster.brokers().size() == REPLICAS) {
                admin.electPreferred(topic);
            }
        }
        awaitProgress();
    }

    /** Each fault, and the end of one, begins with this. */
    private void announce(String what) {
        producer.hurry(cluster);
        listener.accept(what);
        System.out.printf(
                "%tT %s; so far %s, longest pause %d ms%n",
                System.currentTimeMillis(),
                what,
                producer.ledger(),
                producer.longestPause().toMillis());
    }
}
