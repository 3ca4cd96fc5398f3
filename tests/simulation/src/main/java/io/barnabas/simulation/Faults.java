package io.barnabas.simulation;

import io.barnabas.common.files.SimVolume;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.disk.SimDiskThreads;
import io.barnabas.simulation.store.SimZooKeeper;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.SimNetwork;
import io.barnabas.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;

/** Causes all kinds of faults, at times that the seed decides, until it is stopped. */
final class Faults {
    private final SimulatedCluster cluster;
    private final SimAdmin admin;
    private final EventQueue queue;
    private final SimNetwork network;
    private final LateRequests lateRequests;
    private final DiskFaults diskFaults;
    private final Random random;
    private final List<SimBroker> brokers;
    private final List<Integer> nodes = new ArrayList<>();
    private final int paceMs;
    private final boolean powerFails;
    private final Focus focus;
    private boolean stopped;

    /**
     * @param admin asks the controller on behalf of brokers that stop
     * @param clientNodes where clients run
     * @param paceMs the mean pause between two faults
     * @param powerFails whether machines may lose what they have not flushed
     * @param copies null if no transactional request is repeated
     */
    Faults(
            SimulatedCluster cluster,
            SimAdmin admin,
            List<Integer> clientNodes,
            int paceMs,
            boolean powerFails,
            Focus focus,
            LateCopies copies) {
        this.cluster = cluster;
        this.admin = admin;
        this.queue = cluster.queue();
        this.network = cluster.network();
        this.lateRequests = new LateRequests(network, focus == Focus.LATE_REQUESTS, copies);
        this.diskFaults = new DiskFaults(queue);
        this.random = queue.random();
        this.brokers = cluster.brokers();
        this.paceMs = paceMs;
        this.powerFails = powerFails || focus == Focus.LAST_REPLICA;
        this.focus = focus;
        brokers.forEach(broker -> nodes.add(broker.id()));
        nodes.addAll(clientNodes);
    }

    void start() {
        lateRequests.start();
        strikeLater();
    }

    private void strikeLater() {
        queue.afterMs(random.nextInt(2 * paceMs), "fault", () -> {
            if (!stopped) {
                strike(brokers.get(random.nextInt(brokers.size())));
                strikeLater();
            }
        });
        if (powerFails) {
            writeBack();
        }
    }

    private void writeBack() {
        queue.afterMs(500 + random.nextInt(2_000), "write back", () -> {
            brokers.get(random.nextInt(brokers.size())).disk().writeBack(random);
            if (!stopped) {
                writeBack();
            }
        });
    }

    /** Lets any fault hit this broker within the next second. */
    void aimAt(SimBroker broker) {
        later(random.nextInt(1_000), () -> strike(broker));
    }

    /** Ends this broker's process between two of its next file operations. */
    void interruptSoon(SimBroker broker) {
        later(random.nextInt(500), () -> diskFaults.interrupt(broker, powerFails ? this::losePower : this::kill));
    }

    private void strike(SimBroker broker) {
        switch (focus) {
            case ALL -> strikeAny(broker);
            case APPEND_ERRORS -> breakAppends(broker);
            case LAST_REPLICA -> strikeLast(broker);
            case ABSENCE, LATE_REQUESTS, TIER -> {}
        }
    }

    private void strikeAny(SimBroker broker) {
        switch (random.nextInt(25)) {
            case 0, 1, 2 -> kill(broker);
            case 3 -> losePower(broker);
            case 4, 5 -> pause(broker);
            case 6 -> cutOff(broker.id(), SimZooKeeper.NODE);
            case 7, 8 -> cutOff(broker.id(), nodes.get(random.nextInt(nodes.size())));
            case 9 -> isolate(broker);
            case 10 -> slow(broker);
            case 11 -> network.resetOne(random.nextInt(1_000));
            case 12 -> session(broker, "ends", () -> broker.session().expire());
            case 13 ->
                session(broker, "loses its connection", () -> broker.session().suspend());
            case 14 ->
                session(broker, "loses replies", () -> broker.session().store().loseReplies(1 + random.nextInt(2)));
            case 15 -> breakAppends(broker);
            case 16 -> slowDisk(broker);
            case 17 -> ApacheController.takeOver(cluster.zooKeeper().server(), queue);
            case 18 -> diskFaults.fill(broker, soon());
            case 19, 20 -> diskFaults.interrupt(broker, powerFails ? this::losePower : this::kill);
            case 21, 22 -> strikeLast(broker);
            case 23 -> diskFaults.hang(broker, brokers);
            default -> other(broker);
        }
    }

    private void other(SimBroker broker) {
        switch (random.nextInt(5)) {
            case 0 ->
                session(broker, "loses requests", () -> broker.session().store().loseRequests(1));
            case 2 -> {
                queue.note("somebody sets the clock of broker " + broker.id());
                broker.time().step(random.nextInt(8_000) - 4_000);
            }
            case 3 -> depose();
            case 4 -> stop(broker);
            default -> diskFaults.fail(broker, soon());
        }
    }

    /**
     * Deletes the controller's node, like operators who want another controller. The old controller learns of it later.
     */
    private void depose() {
        var server = cluster.zooKeeper().server();
        if (server.peek(ControllerZNode.PATH) != null) {
            queue.note("somebody deletes " + ControllerZNode.PATH);
            server.write(List.of(Write.delete(ControllerZNode.PATH, MetadataStore.ANY_VERSION)));
        }
    }

    private long soon() {
        return random.nextInt(4) == 0 ? 4_000 + random.nextInt(8_000) : 200 + random.nextInt(3_000);
    }

    private void kill(SimBroker broker) {
        if (broker.isAlive()) {
            queue.note("kill -9 of " + broker.process());
            broker.kill();
        }
        queue.afterMs(soon(), "start", broker::start);
    }

    /** A controlled shutdown, followed by a clean stop or a kill after a short time. */
    private void stop(SimBroker broker) {
        if (broker.isServing()) {
            queue.note(broker.process() + " is asked to stop (SIGTERM)");
            admin.shutDown(broker.id(), broker.brokerEpoch());
            SimProcess process = broker.process();
            queue.afterMs(random.nextInt(600), "end after SIGTERM", () -> {
                if (process.isAlive()) {
                    if (!process.isPaused() && random.nextBoolean()) {
                        queue.note(process + " stops cleanly");
                        broker.stop();
                    }
                    kill(broker);
                }
            });
        }
    }

    private void losePower(SimBroker broker) {
        if (!powerFails || !broker.isAlive()) {
            return;
        }
        cutPower(broker, () -> random.nextInt(4) == 0);
    }

    /** Gives the broker empty disks, unless a replica still lacks records that it has lost. Two losses at once would end the guarantee. */
    void replaceDisks(SimBroker broker) {
        if (broker.isAlive() && !cluster.histories().isDamaged()) {
            cutPower(broker, () -> true);
        }
    }

    private void cutPower(SimBroker broker, BooleanSupplier wipes) {
        queue.note("the machine of " + broker.process() + " loses power");
        var before = cluster.histories().ends(broker);
        broker.losePower();
        if (wipes.getAsBoolean()) {
            queue.note("broker " + broker.id() + " gets empty disks");
            broker.disk().wipe();
        }
        cluster.histories().onPowerLoss(broker, before);
        queue.afterMs(soon(), "start", broker::start);
    }

    /** The other brokers stop or die one after the other, or all at once. Then the last one loses power. */
    private void strikeLast(SimBroker last) {
        if (!powerFails) {
            return;
        }
        int stepMs = random.nextBoolean() ? 0 : 1 + random.nextInt(1_500);
        int atMs = 0;
        for (SimBroker broker : brokers) {
            if (broker != last) {
                later(atMs, random.nextBoolean() ? () -> kill(broker) : () -> stop(broker));
                atMs += stepMs;
            }
        }
        later(atMs, () -> losePower(last));
    }

    private void later(int delayMs, Runnable fault) {
        queue.afterMs(delayMs, "fault", () -> {
            if (!stopped) {
                fault.run();
            }
        });
    }

    private void pause(SimBroker broker) {
        SimProcess process = broker.process();
        if (!broker.isAlive() || process.isPaused()) {
            return;
        }
        queue.note(process + " is stopped (SIGSTOP)");
        process.pause();
        queue.afterMs(soon(), "SIGCONT", () -> {
            if (process.isAlive() && process.isPaused()) {
                queue.note(process + " goes on (SIGCONT)");
                process.resume(queue);
            }
        });
    }

    private void cutOff(int one, int other) {
        if (one == other) {
            return;
        }
        boolean there = random.nextInt(3) > 0;
        boolean back = !there || random.nextInt(3) > 0;
        queue.note("the way between " + one + " and " + other + " is cut" + (there && back ? "" : " one way"));
        if (there) {
            network.cut(one, other);
        }
        if (back) {
            network.cut(other, one);
        }
        queue.afterMs(soon(), "heal", () -> {
            network.heal(one, other);
            network.heal(other, one);
            queue.note("the way between " + one + " and " + other + " is open again");
        });
    }

    private void isolate(SimBroker broker) {
        boolean fromStoreToo = random.nextBoolean();
        queue.note("broker " + broker.id() + " is cut off from all" + (fromStoreToo ? "" : " but ZooKeeper"));
        List<Integer> others = new ArrayList<>(nodes);
        if (fromStoreToo) {
            others.add(SimZooKeeper.NODE);
        }
        others.removeIf(node -> node == broker.id());
        others.forEach(node -> {
            network.cut(broker.id(), node);
            network.cut(node, broker.id());
        });
        queue.afterMs(
                soon(),
                "heal",
                () -> others.forEach(node -> {
                    network.heal(broker.id(), node);
                    network.heal(node, broker.id());
                }));
    }

    private void slow(SimBroker broker) {
        int factor = 10 + random.nextInt(400);
        queue.note("everything to and from broker " + broker.id() + " takes " + factor + " times as long");
        nodes.forEach(node -> slow(broker.id(), node, factor));
        queue.afterMs(soon(), "fast again", () -> nodes.forEach(node -> slow(broker.id(), node, 1)));
    }

    private void slow(int one, int other, int factor) {
        network.slow(one, other, factor);
        network.slow(other, one, factor);
    }

    private void session(SimBroker broker, String what, Runnable fault) {
        if (broker.isServing()) {
            queue.note("the ZooKeeper session of " + broker.process() + " " + what);
            fault.run();
        }
    }

    private void breakAppends(SimBroker broker) {
        int count = 1 + random.nextInt(3);
        queue.note("the next " + count + " appends of broker " + broker.id() + " throw an Error");
        broker.disk().breakAppends(count);
    }

    private void slowDisk(SimBroker broker) {
        if (broker.isServing()) {
            int delayMs = 1 + random.nextInt(200);
            queue.note("a disk of " + broker.process() + " needs " + delayMs + " ms for a write");
            SimDiskThreads threads = broker.diskThreads();
            threads.slowDown(delayMs);
            queue.afterMs(soon(), "the disk is fast again", () -> threads.slowDown(0));
        }
    }

    /** Stops injecting faults and repairs the existing ones. */
    void stop() {
        stopped = true;
        lateRequests.stop();
        queue.note("all faults are mended");
        List<Integer> all = new ArrayList<>(nodes);
        all.add(SimZooKeeper.NODE);
        for (int one : all) {
            for (int other : all) {
                network.heal(one, other);
                network.slow(one, other, 1);
            }
        }
        for (SimBroker broker : brokers) {
            broker.disk().breakAppends(0);
            if (broker.isAlive()) {
                broker.diskThreads().resume();
            }
            broker.disk().volumes().forEach(SimVolume::makeRoom);
            if (broker.isAlive() && broker.process().isPaused()) {
                broker.process().resume(queue);
            }
            if (broker.isAlive() && broker.needsRepair()) {
                broker.kill();
            }
            broker.start();
        }
    }
}
