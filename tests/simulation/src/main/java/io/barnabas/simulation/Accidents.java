package io.barnabas.simulation;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.files.SimVolume;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.memory.InMemoryMetadataServer.Backup;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.invariant.AccidentRules;
import io.barnabas.simulation.invariant.Histories;
import io.barnabas.simulation.invariant.InvariantViolation;
import io.barnabas.simulation.store.SimZooKeeper;
import io.barnabas.simulation.world.EventQueue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** One accident, which strikes when the ordinary faults have ended and the clients still write. */
final class Accidents {
    /** It has one replica, so that a reassignment leaves no copy behind. */
    static final TopicPartition SINGLE = new TopicPartition("single", 0);

    /** Enough for sessions to end, for the controller's wait for candidates, and for an election. */
    private static final long LEADER_LIMIT_MS = 30_000;

    private static final long RECOVERY_LIMIT_MS = 180_000;

    /** Enough for a producer to time out, and to repeat its batch. */
    private static final long SERVING_MS = 4_000;

    private static final long RECORD_STOP_MS = 2_000;

    /** Longer than the pause between two searches for stray logs. */
    private static final long STRAY_CHECK_MS = 12_000;

    /** In the order of the seeds. */
    enum Kind {
        LOST_MACHINE,
        LOST_DIRECTORY,
        ORDERLY_STOP,
        WRONG_ZOOKEEPER,
        RESTORE
    }

    private final SimulatedCluster cluster;
    private final SimAdmin admin;
    private final EventQueue queue;
    private final Random random;
    private final Histories histories;
    private final List<SimBroker> brokers;
    private final AccidentRules rules;
    private final Kind kind;
    private final Backup empty;

    /** @param number the seed's number within its band */
    Accidents(SimulatedCluster cluster, SimAdmin admin, int number) {
        this.cluster = cluster;
        this.admin = admin;
        this.queue = cluster.queue();
        this.random = queue.random();
        this.histories = cluster.histories();
        this.brokers = new ArrayList<>(cluster.brokers());
        this.rules = new AccidentRules(histories);
        this.empty = cluster.zooKeeper().server().backUp();
        // The shift gives each kind all sizes of clusters.
        this.kind = Kind.values()[(number + number / 20) % Kind.values().length];
    }

    /** Of each twenty seeds, five have three as the minimum, and five allow unclean elections. */
    static Map<String, String> settings(int number) {
        Map<String, String> settings = new TreeMap<>();
        settings.put("log.retention.check.interval.ms", "1000");
        settings.put("barnabas.election.candidate.wait.ms", "3000");
        if (number / 5 % 4 == 1) {
            settings.put("min.insync.replicas", "3");
            settings.put("transaction.state.log.min.isr", "3");
            settings.put("share.coordinator.state.topic.min.isr", "3");
        } else if (number / 5 % 4 == 3) {
            settings.put("unclean.leader.election.enable", "true");
        }
        return settings;
    }

    Map<String, Integer> counts() {
        return rules.counts();
    }

    /** Returns when the operator has done what the accident requires. */
    void play() {
        // The last faults take a moment to end.
        cluster.run(1_000);
        awaitWhole();
        rules.begin();
        Collections.shuffle(brokers, random);
        queue.note("the accident is " + kind);
        rules.count(kind.name());
        switch (kind) {
            case LOST_MACHINE -> loseMachine(brokers.get(0));
            case LOST_DIRECTORY -> loseDirectory(brokers.get(0));
            case ORDERLY_STOP -> stopAndStart();
            case WRONG_ZOOKEEPER -> replaceZooKeeper();
            case RESTORE -> restore();
        }
    }

    /** Call it when the cluster has recovered. */
    void audit() {
        rules.checkCopies();
        rules.checkTails();
        rules.countTraces();
    }

    private void loseMachine(SimBroker lost) {
        queue.note("the machine of broker " + lost.id() + " is gone");
        lost.setAway(true);
        if (random.nextInt(4) > 0) {
            cutPower();
        } else {
            crash(lost);
        }
        awaitLeaders(brokers.subList(1, brokers.size()));
        if (random.nextBoolean()) {
            queue.note("an empty machine takes the place of broker " + lost.id());
            loseData(lost, lost.disk()::wipe);
        }
        lost.setAway(false);
        lost.start();
    }

    private void loseDirectory(SimBroker broker) {
        int index = random.nextInt(2);
        SimVolume volume = broker.disk().volumes().get(index);
        queue.note("volume " + index + " of broker " + broker.id() + " is dead");
        volume.setDead(true);
        if (random.nextInt(4) > 0) {
            cutPower();
        } else {
            // The next checkpoint finds it.
            cluster.run(2_000);
        }
        awaitLeaders(brokers);
        queue.note("the operator replaces the volume");
        stop(broker);
        volume.setDead(false);
        loseData(broker, volume::wipe);
        broker.start();
    }

    /** All brokers die. Mostly only one loses data, because otherwise nothing is promised. */
    private void cutPower() {
        if (random.nextInt(3) == 0) {
            // Then some partitions have fewer candidates than replicas.
            crash(brokers.get(random.nextInt(brokers.size())));
            cluster.run(random.nextInt(3_000));
        }
        queue.note("the power is cut");
        brokers.forEach(this::crash);
        SimBroker unlucky = brokers.get(random.nextInt(brokers.size()));
        boolean othersAreOnlyKilled = random.nextBoolean();
        for (SimBroker broker : brokers) {
            if (broker == unlucky || random.nextInt(6) == 0) {
                loseData(broker, broker::losePower);
            } else if (!othersAreOnlyKilled) {
                broker.disk().reboot();
            }
            queue.afterMs(random.nextInt(8_000), "start", broker::start);
        }
    }

    private void crash(SimBroker broker) {
        queue.note(broker.process() + " dies");
        broker.kill();
        rules.onCrash(broker);
    }

    private void loseData(SimBroker broker, Runnable loss) {
        queue.note("broker " + broker.id() + " may lose data");
        rules.losingData(() -> {
            var before = histories.ends(broker);
            loss.run();
            histories.onPowerLoss(broker, before);
        });
    }

    /** Mostly the brokers start in the order of their stops, so that the last leaders return last. */
    private void stopAndStart() {
        for (SimBroker broker : brokers) {
            stop(broker);
            cluster.run(random.nextInt(1_500));
        }
        if (random.nextInt(4) == 0) {
            Collections.shuffle(brokers, random);
        }
        for (int i = 0; i < brokers.size(); i++) {
            brokers.get(i).start();
            awaitLeaders(brokers.subList(0, i + 1));
        }
    }

    /** A controlled shutdown and a clean stop, which ends the session. */
    private void stop(SimBroker broker) {
        queue.note(broker.process() + " is asked to stop (SIGTERM)");
        admin.shutDown(broker.id(), broker.brokerEpoch());
        cluster.run(100 + random.nextInt(500));
        broker.stopTakingRequests();
        cluster.run(10);
        cluster.runUntil(broker.broker().recordStop()::isDone, RECORD_STOP_MS);
        rules.onCleanStop(broker);
        broker.stop();
        if (broker.hasLeftLossToReport()) {
            rules.onCrash(broker);
        }
        broker.session().expire();
    }

    private void restart(SimBroker broker) {
        stop(broker);
        broker.start();
        awaitWhole();
    }

    /** ZooKeeper runs with no data or an older copy, under brokers that go on running. Then its data is back. */
    private void replaceZooKeeper() {
        InMemoryMetadataServer server = cluster.zooKeeper().server();
        Backup old = server.backUp();
        restart(brokers.get(0));
        cluster.run(500);
        Backup right = server.backUp();
        boolean isEmpty = random.nextBoolean();
        queue.note("ZooKeeper restarts with " + (isEmpty ? "no data" : "an older copy"));
        rules.count(isEmpty ? "empty ZooKeepers" : "old ZooKeepers");
        cluster.zooKeeper().restartWith(isEmpty ? empty : old);
        if (random.nextBoolean()) {
            queue.note("other users write, until the zxid is higher than before");
            for (long left = server.requests(); left > 0; left--) {
                server.write(List.of());
            }
        }
        cluster.run(1_000 + random.nextInt(2 * SimZooKeeper.SESSION_TIMEOUT_MS));
        rules.checkServesAlone(() -> cluster.run(SERVING_MS));
        queue.note("ZooKeeper restarts with its data");
        cluster.zooKeeper().restartWith(right);
        if (random.nextBoolean()) {
            brokers.forEach(broker -> broker.session().expire());
        }
    }

    /** After the backup, leaders change and mostly partitions move. Then all brokers stop, and start with that backup. */
    private void restore() {
        Backup backup = cluster.zooKeeper().server().backUp();
        queue.note("ZooKeeper is backed up");
        brokers.subList(0, random.nextInt(3)).forEach(this::restart);
        if (random.nextInt(4) > 0) {
            move(SINGLE);
            move(new TopicPartition("events", 0));
        }
        cluster.run(random.nextInt(2_000));
        // An earlier fault may still have a start pending. A broker that runs during the restore refuses the backup.
        brokers.forEach(broker -> broker.setAway(true));
        brokers.forEach(this::stop);
        brokers.forEach(broker -> broker.setAway(false));
        queue.note("ZooKeeper is restored");
        cluster.zooKeeper().restartWith(backup);
        cluster.checker().onRestore();
        cluster.network().onRestore();
        brokers.forEach(broker -> queue.afterMs(random.nextInt(2_000), "start", broker::start));
        awaitWhole();
        cluster.run(STRAY_CHECK_MS);
    }

    /** Replaces the preferred leader, which then leads again without a log if the assignment is restored. */
    private void move(TopicPartition partition) {
        List<Integer> before = replicas(partition);
        List<Integer> after = new ArrayList<>(before);
        brokers.stream().filter(broker -> !before.contains(broker.id())).forEach(broker -> after.set(0, broker.id()));
        admin.reassign(partition, after);
        if (cluster.runUntil(() -> replicas(partition).equals(after), LEADER_LIMIT_MS) && !after.equals(before)) {
            rules.count("restores from before a reassignment");
        }
    }

    private List<Integer> replicas(TopicPartition partition) {
        return histories
                .topics()
                .get(partition.topic())
                .partitions()
                .get(partition.partition())
                .replicas();
    }

    /** Waits until these brokers serve and all partitions that can have a leader have one, and lets the clients use them. */
    private void awaitLeaders(List<SimBroker> running) {
        if (!cluster.runUntil(() -> running.stream().allMatch(SimBroker::isServing), LEADER_LIMIT_MS)) {
            throw new InvariantViolation("Liveness", "a broker does not start after the accident");
        }
        cluster.runUntil(() -> rules.needlesslyOffline().isEmpty(), LEADER_LIMIT_MS);
        rules.checkLeaders();
        cluster.run(500 + random.nextInt(1_500));
    }

    private void awaitWhole() {
        if (!cluster.runUntil(this::isWhole, RECOVERY_LIMIT_MS)) {
            throw new InvariantViolation("Liveness", "nothing has failed for long, but " + histories.notWhole());
        }
    }

    private boolean isWhole() {
        return brokers.stream().allMatch(SimBroker::isServing)
                && histories.notWhole().isEmpty();
    }
}
