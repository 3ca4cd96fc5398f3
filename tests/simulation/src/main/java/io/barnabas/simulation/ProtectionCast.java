package io.barnabas.simulation;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Uuid;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.client.SimDataOfficer;
import io.barnabas.simulation.disk.SimMasterKey;
import io.barnabas.simulation.disk.SimMasterKey.Mistake;
import io.barnabas.simulation.invariant.EncryptionRules;
import io.barnabas.simulation.invariant.ErasureRules;
import io.barnabas.simulation.world.EventQueue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The part of a scenario that encrypts topics and erases keys: the operator's actions, the master key's faults, and the rules. */
final class ProtectionCast {
    /** The records have the keys k0 and so on. */
    static final int KEYS = 6;

    private static final int CHECK_MS = 2_000;
    private static final List<String> TOPICS = List.of(
            "orders",
            "events",
            "idle",
            "results",
            "table",
            "passing-1",
            BalancerCast.TOPIC,
            InternalTopics.GROUP_METADATA,
            InternalTopics.TRANSACTION_STATE,
            InternalTopics.SHARE_GROUP_STATE);

    private final List<SimBroker> brokers;
    private final EventQueue queue;
    private final Random random;
    private final List<SimMasterKey> masterKeys;
    private final KeyOperator operator;
    private final Set<String> encrypted = new TreeSet<>();
    private final List<String> switched = new ArrayList<>();
    private final EncryptionRules encryption;
    private final ErasureRules erasures;
    private final SimDataOfficer officer;
    private final Map<String, Integer> counts = new TreeMap<>();
    private List<String> erasable;
    private Faults faults;
    private boolean stopped;

    /** The brokers must not have started yet. */
    ProtectionCast(SimulatedCluster cluster, SimAdmin admin, int node) {
        this.brokers = cluster.brokers();
        this.queue = cluster.queue();
        this.random = queue.random();
        this.encryption = new EncryptionRules(
                cluster.histories(), queue, topic -> TOPICS.contains(topic) && !switched.contains(topic));
        this.erasures = cluster.checker().addErasures();
        this.officer = new SimDataOfficer(
                cluster.network(), node, brokers.stream().map(SimBroker::id).toList(), admin);
        this.operator = new KeyOperator(cluster, officer);
        this.masterKeys = operator.keys();
        // A directory loses its mark only if no topic is encrypted for good.
        boolean switchesAll = random.nextBoolean();
        for (String topic : TOPICS) {
            if (switchesAll || random.nextBoolean()) {
                switched.add(topic);
            }
            set(topic, !switched.contains(topic) || random.nextBoolean());
        }
    }

    private void set(String topic, boolean on) {
        if (on ? encrypted.add(topic) : encrypted.remove(topic)) {
            queue.note("the encryption of " + topic + " is " + (on ? "on" : "off"));
            brokers.forEach(broker -> broker.setEncrypted(topic, on));
        }
    }

    /** @param topics the topics in which keys may be erased */
    void start(Faults newFaults, List<String> topics) {
        faults = newFaults;
        erasable = topics;
        actLater();
        checkLater();
    }

    private void actLater() {
        queue.afterMs(random.nextInt(1_500), "protection", () -> {
            if (!stopped) {
                act(brokers.get(random.nextInt(brokers.size())));
                actLater();
            }
        });
    }

    private void checkLater() {
        queue.afterMs(CHECK_MS, "check of the files", () -> {
            check(false);
            checkLater();
        });
    }

    void check(boolean allFiles) {
        encryption.check();
        erasures.check(allFiles);
    }

    private void act(SimBroker broker) {
        switch (random.nextInt(14)) {
            case 0, 1, 2 -> erase();
            case 3, 4 ->
                switched.stream()
                        .filter(topic -> random.nextInt(3) == 0)
                        .forEach(topic -> set(topic, !encrypted.contains(topic)));
            case 5 -> switched.forEach(topic -> set(topic, false));
            case 6 -> rotate();
            case 7, 8 -> outage(broker);
            case 9, 10 -> mistake(broker);
            default -> officer.move();
        }
        // Chance alone would seldom hit a broker while it rewrites segments.
        if (random.nextInt(5) == 0) {
            faults.interruptSoon(broker);
        }
    }

    private void erase() {
        List<String> topics = new ArrayList<>(erasable);
        Collections.shuffle(topics, random);
        topics = topics.subList(0, 1 + random.nextInt(topics.size()));
        Set<ByteBuffer> keys = new TreeSet<>();
        List<String> names = random.ints(1 + random.nextInt(2), 0, KEYS)
                .mapToObj(key -> "k" + key)
                .toList();
        names.forEach(name -> keys.add(ByteBuffer.wrap(name.getBytes(StandardCharsets.US_ASCII))));
        Uuid id = new Uuid(1, random.nextLong());
        queue.note("the operator asks for erasure " + id + " of " + names + " in " + topics);
        erasures.onRequest(id, topics, keys);
        officer.erase(id, topics, keys);
    }

    private void rotate() {
        queue.note("the master key is rotated");
        counts.merge("rotations", 1, Integer::sum);
        masterKeys.forEach(SimMasterKey::rotate);
        operator.rewrap();
    }

    private void outage(SimBroker broker) {
        List<SimMasterKey> hit = random.nextInt(3) == 0 ? masterKeys : List.of(masterKeys.get(broker.id()));
        queue.note("the master key fails for " + (hit.size() > 1 ? "all brokers" : "broker " + broker.id()));
        hit.forEach(SimMasterKey::beginOutage);
        queue.afterMs(random.nextInt(8_000), "the master key answers", () -> hit.forEach(SimMasterKey::endOutage));
        if (random.nextBoolean()) {
            faults.interruptSoon(broker);
        }
    }

    private void mistake(SimBroker first) {
        Mistake mistake = Mistake.values()[random.nextInt(Mistake.values().length)];
        int durationMs = random.nextInt(8_000);
        for (SimBroker broker : random.nextInt(3) == 0 ? brokers : List.of(first)) {
            if (operator.make(mistake, broker, durationMs)) {
                counts.merge("mistakes: " + mistake, 1, Integer::sum);
            }
        }
        if (random.nextBoolean()) {
            faults.interruptSoon(first);
        }
    }

    void stop() {
        stopped = true;
    }

    /** Describes the erasures that are not done, and the logs that have not settled. */
    List<String> missing() {
        List<String> missing = new ArrayList<>(erasures.open());
        for (SimBroker broker : brokers) {
            missing.addAll(encryption.unsettled(
                    broker, encrypted::contains, masterKeys.get(broker.id()).newest()));
        }
        return missing;
    }

    Map<String, Integer> counts() {
        Map<String, Integer> all = new TreeMap<>(counts);
        all.putAll(encryption.counts());
        all.putAll(erasures.counts());
        masterKeys.stream()
                .filter(key -> key.refusedUnwraps() > 0)
                .forEach(key -> all.merge("brokers that start without the master key", 1, Integer::sum));
        return all;
    }
}
