package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.client.SimDataOfficer;
import io.barnabas.simulation.client.SimProducer;
import io.barnabas.simulation.disk.SimMasterKey;
import io.barnabas.simulation.disk.SimMasterKey.Mistake;
import io.barnabas.simulation.invariant.EncryptionRules;
import io.barnabas.simulation.invariant.InvariantViolation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plays each mistake with master keys step by step, so that no case depends on a seed. */
@Tag("slow")
class KeyMistakesTest {
    private static final TopicPartition OLD = new TopicPartition("old", 0);
    private static final TopicPartition NEW = new TopicPartition("new", 0);
    private static final List<Integer> IDS = List.of(0, 1, 2);
    private static final long MISTAKE_MS = 8_000;
    private static final long LIMIT_MS = 60_000;

    private final SimulatedCluster cluster =
            new SimulatedCluster(1, 3, Map.of("log.segment.bytes", "1000000"), Hooks.NONE);
    private final List<SimBroker> brokers = cluster.brokers();
    private final EncryptionRules rules = new EncryptionRules(cluster.histories(), cluster.queue(), topic -> true);
    private final SimAdmin admin = new SimAdmin(cluster.network(), 10, IDS);
    private final SimDataOfficer officer = new SimDataOfficer(cluster.network(), 11, IDS, admin);
    private final KeyOperator operator = new KeyOperator(cluster, officer);

    /** Broker 2 has no replica, and so no stored key. */
    @BeforeEach
    void writeUnderTheSecondMasterKey() {
        for (SimBroker broker : brokers) {
            broker.setEncrypted(OLD.topic(), true);
            broker.setEncrypted(NEW.topic(), true);
            broker.start();
        }
        create(OLD, List.of(0, 1), 12);
        awaitRecords(OLD);
        operator.keys().forEach(SimMasterKey::rotate);
        rewrap();
    }

    private void create(TopicPartition partition, List<Integer> replicas, int node) {
        admin.create(partition.topic(), List.of(replicas));
        new SimProducer(cluster.network(), "producer-" + node, node, IDS, List.of(partition), 200, cluster.witness())
                .start();
    }

    private void rewrap() {
        operator.rewrap();
        cluster.run(2_500);
        assertFalse(brokers.stream().anyMatch(broker -> EncryptionRules.needsOtherThan(broker, "sim:v2")));
    }

    private void restartAll() {
        brokers.forEach(SimBroker::kill);
        brokers.forEach(SimBroker::start);
    }

    /** The cluster's rules fail the run if a leader lacks a committed record. */
    private void awaitRecords(TopicPartition partition) {
        long before = cluster.histories().committedEnd(partition);
        assertTrue(cluster.runUntil(() -> cluster.histories().committedEnd(partition) > before + 3, LIMIT_MS));
        rules.check();
    }

    @ParameterizedTest
    @EnumSource(Mistake.class)
    void shouldLoseNothingToAMistakeThatIsCorrected(Mistake mistake) {
        // Given a mistake on a broker that runs, on one that restarts, and on one that restarts without keys
        brokers.forEach(broker -> assertTrue(operator.make(mistake, broker, MISTAKE_MS)));
        for (SimBroker broker : brokers.subList(1, 3)) {
            broker.kill();
            broker.start();
        }

        // When they get a new topic
        create(NEW, IDS, 13);
        cluster.run(MISTAKE_MS - 1);

        // Then none stores it
        assertTrue(cluster.histories().topics().containsKey(NEW.topic()));
        brokers.forEach(broker -> assertTrue(
                broker.disk().directories().stream()
                        .noneMatch(directory -> directory.children().containsKey(NEW.toString())),
                "broker " + broker.id()));

        // When the mistake is corrected, then both topics work, also after a restart
        awaitRecords(NEW);
        restartAll();
        awaitRecords(OLD);
        awaitRecords(NEW);
    }

    @Test
    void shouldSaveTheKeysInMemoryWhenTheMasterKeyIsLostForGood() {
        // When
        operator.keys().forEach(SimMasterKey::lose);
        rewrap();
        restartAll();

        // Then
        awaitRecords(OLD);
    }

    /** The mutation is a rotation that the operator has not asked for. */
    @ParameterizedTest
    @EnumSource(names = {"WRONG_FILE", "OLD_FILE", "MADE_AGAIN"})
    void shouldNoticeABrokerThatAdoptsAMistake(Mistake mistake) {
        // Given
        assertTrue(operator.make(mistake, brokers.get(0), MISTAKE_MS));

        // When
        officer.rewrap(0, succeeded -> {}, () -> {});

        // Then
        InvariantViolation violation = assertThrows(InvariantViolation.class, () -> cluster.run(MISTAKE_MS));
        assertEquals("OperatorHasTheKeys", violation.invariant());
    }
}
