package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.message.AllocateProducerIdsRequestData;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.Controller;
import io.barnabas.coordination.ControllerConfigs;
import io.barnabas.coordination.store.FencedStore;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreProducerIdAllocator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** Tests the controller's term: its start, its metrics, its epoch, and the brokers that it accepts. */
abstract class ControllerTermsContract extends ControllerFixture {
    private Object value(int broker, String name) {
        MetricName metric = MetricName.of("kafka.controller", "KafkaController", name);
        return ((Gauge) metrics.get(broker).get(metric)).value();
    }

    @Test
    void shouldAnswerAndStartOverAfterAnErrorInAnEvent() {
        // Given
        Controller controller = controllerOfT();
        brokers.nextError.set(new NoClassDefFoundError("expected by the test"));

        // When
        var answer = Await.value(controller.alterPartitionReassignments(reassign(List.of(0, 2))));

        // Then
        assertEquals(Errors.NOT_CONTROLLER.code(), answer.errorCode());
        Await.until(
                "broker 2 has its replica",
                () -> brokers.leaders.getOrDefault(2, Map.of()).containsKey(T0));
    }

    @Test
    void shouldShowTheClusterOnTheActiveControllerOnly() {
        // Given
        controllerOfT();
        Controller next = clusters.get(1).startController(ControllerConfigs.of(1, "3.9-IV0"), brokers);
        Await.until("t is counted", () -> value(0, "GlobalPartitionCount").equals(1));
        assertEquals(List.of(1, 0), List.of(value(0, "ActiveControllerCount"), value(1, "ActiveControllerCount")));
        assertEquals(0, value(1, "GlobalPartitionCount"));

        // When
        clusters.get(0).close();

        // Then
        assertEquals(0, value(0, "ActiveControllerCount"));
        assertEquals(0, value(0, "GlobalPartitionCount"));
        Await.until("elected", next::isActive);
        assertEquals(1, value(1, "ActiveControllerCount"));
        Await.until("broker 1 leads t instead of broker 0", () -> value(1, "PreferredReplicaImbalanceCount")
                .equals(1));
        assertEquals(0, value(1, "OfflinePartitionsCount"));
    }

    @Test
    void shouldNotLetALeaderGoOnThatWasAwayWhileThereWasNoController() {
        // Given
        controllerOfT();
        MetadataStore store = connect();
        clusters.get(0).close();
        join(0);

        // When
        Controller next = clusters.get(1).startController(ControllerConfigs.of(1, "3.9-IV0"), brokers);

        // Then
        Await.until("elected", next::isActive);
        Await.until("broker 1 leads alone", () -> text(store, "/brokers/topics/t/partitions/0/state")
                .contains("\"leader\":1,\"version\":1,\"leader_epoch\":1,\"isr\":[1]"));
    }

    @Test
    void shouldTellARestartFromASecondRegistrationOfTheSameProcess() {
        // Given: without a controller, the leader restarts, and its follower loses only its registration
        controllerOfT();
        MetadataStore store = connect();
        clusters.get(0).close();
        long epoch = clusters.get(1).brokerEpoch();
        write(store, Write.delete("/brokers/ids/1", MetadataStore.ANY_VERSION));
        Await.until("broker 1 is back", () -> clusters.get(1).brokerEpoch() > epoch);
        joinUnclean(0);

        // When
        clusters.get(2).startController(ControllerConfigs.of(2, "3.9-IV0"), brokers);

        // Then
        Await.until("broker 1 leads alone", () -> text(store, "/brokers/topics/t/partitions/0/state")
                .contains("\"leader\":1,\"version\":1,\"leader_epoch\":1,\"isr\":[1]"));
    }

    @Test
    void shouldDeleteTheProfileOfABrokerThatHasGoneBackToApacheKafka() {
        // Given
        controllerOfT();
        MetadataStore store = connect();
        byte[] registration = Await.value(store.get("/brokers/ids/1")).data();
        clusters.get(1).close();

        // When
        write(store, Write.createEphemeral("/brokers/ids/1", registration));

        // Then
        Await.until("its profile is gone", () -> !exists(store, "/barnabas/brokers/1"));
    }

    @Test
    void shouldHandOutBlocksOfProducerIdsToBrokersThatAreWhoTheySay() {
        // Given
        Controller controller = controllerOfT();
        AllocateProducerIdsRequestData request = new AllocateProducerIdsRequestData()
                .setBrokerId(1)
                .setBrokerEpoch(clusters.get(1).brokerEpoch());

        // When
        var first = Await.value(controller.allocateProducerIds(request));
        var second = Await.value(controller.allocateProducerIds(request));

        // Then
        assertEquals("0 1000", first.producerIdStart() + " " + first.producerIdLen());
        assertEquals(1000, second.producerIdStart());
        assertEquals(
                "{\"version\":1,\"broker\":1,\"block_start\":\"1000\",\"block_end\":\"1999\"}",
                text(connect(), "/latest_producer_id_block"));
        assertEquals(
                Errors.STALE_BROKER_EPOCH.code(),
                Await.value(controller.allocateProducerIds(request.setBrokerEpoch(1)))
                        .errorCode());
        assertEquals(
                Errors.BROKER_ID_NOT_REGISTERED.code(),
                Await.value(controller.allocateProducerIds(request.setBrokerId(9)))
                        .errorCode());
    }

    @Test
    void shouldWriteNothingUnderAnEpochThatIsOver() {
        // Given
        controllerOfT();
        MetadataStore store = connect();
        FencedStore former = new FencedStore(store, -7);
        FencedStore present = new FencedStore(
                store, Await.value(store.get("/controller_epoch")).stat().version());
        String before = text(store, "/brokers/topics/t");
        Write write = Write.setData("/brokers/topics/t", new byte[0], MetadataStore.ANY_VERSION);

        // Then
        assertTrue(FencedStore.isFenced(
                assertThrows(CompletionException.class, () -> Await.value(former.multi(List.of(write))))));
        assertTrue(FencedStore.isFenced(assertThrows(
                CompletionException.class,
                () -> Await.value(former.update("/brokers/topics/t", node -> Optional.of(write))))));
        assertTrue(FencedStore.isFenced(assertThrows(
                CompletionException.class,
                () -> Await.value(former.deleteLeniently(List.of("/brokers/topics/t", "/nosuch"))))));
        assertTrue(FencedStore.isFenced(assertThrows(
                CompletionException.class,
                () -> Await.value(new StoreProducerIdAllocator(store, 1, List.of(former.fence())).allocateBlock()))));
        assertEquals(before, text(store, "/brokers/topics/t"));
        Await.value(present.deleteLeniently(List.of("/nosuch", "/latest_producer_id_block")));
        assertTrue(!exists(store, "/latest_producer_id_block"));
    }
}
