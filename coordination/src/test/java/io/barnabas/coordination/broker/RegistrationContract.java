package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.Controller;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.FailureDetectionConfig;
import io.barnabas.coordination.SessionListener;
import io.barnabas.coordination.memory.NoRegistrationMemory;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.ControllerEpochZNode;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EndPoint;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** Tests the registration of a broker: its changes, its loss, and conflicts about its id. */
abstract class RegistrationContract extends ClusterFixture {
    @Test
    void shouldTellAllBrokersOfChangedListeners() {
        // Given
        MetadataStore store = connect();
        ClusterCoordination cluster = join(store, new NoRegistrationMemory());
        Controller controller = startBroker(cluster, 0);
        Await.until("elected", controller::isActive);
        Await.until("told of itself", () -> brokers.metadata.containsKey(0));
        long epoch = cluster.brokerEpoch();

        // When
        EndPoint other = new EndPoint("EXTRA", SecurityProtocol.SSL, "elsewhere", 9999);
        cluster.updateEndPoints(List.of(broker(0).endPoints().get(0), other));

        // Then
        Await.until("told of the new listener", () -> brokers.sent().stream()
                .filter(request -> request instanceof UpdateMetadataRequestData)
                .anyMatch(request -> request.toString().contains("elsewhere")));
        assertEquals(epoch, cluster.brokerEpoch());
        assertTrue(text(store, "/brokers/ids/0").contains("\"EXTRA://elsewhere:9999\""));

        // When
        Await.value(store.multi(List.of(MetadataStore.Write.delete("/brokers/ids/0", -1))));

        // Then
        Await.until("registered again", () -> cluster.brokerEpoch() > epoch);
        assertTrue(text(store, "/brokers/ids/0").contains("\"EXTRA://elsewhere:9999\""));
    }

    @Test
    void shouldFenceItselfWhenItsRegistrationIsRemovedAndComeBackSpared() {
        // Given
        MetadataStore store = connect();
        ClusterCoordination cluster = join(store, new NoRegistrationMemory());
        Controller controller = startBroker(cluster, 0);
        cluster.startFailureDetection(new FailureDetectionConfig(true, 3, 50, "PLAINTEXT"));
        Await.until("elected", controller::isActive);
        long epoch = cluster.brokerEpoch();
        Await.until(
                "watches", () -> children(store, "/barnabas/failure_detection").equals(List.of("detector-0-" + epoch)));
        List<String> told = Collections.synchronizedList(new ArrayList<>());
        cluster.addSessionListener(new SessionListener() {
            @Override
            public void onRegistrationEnded(long removedEpoch) {
                told.add("removed " + removedEpoch + ", controller=" + controller.isActive() + ", epoch="
                        + cluster.brokerEpoch());
            }

            @Override
            public void onReregistered(long brokerEpoch) {
                told.add("back as " + brokerEpoch);
            }
        });

        // When
        Await.value(store.multi(List.of(MetadataStore.Write.delete("/brokers/ids/0", MetadataStore.ANY_VERSION))));

        // Then
        Await.until("back: " + told, () -> told.size() == 2);
        assertTrue(cluster.brokerEpoch() > epoch);
        assertEquals(
                List.of("removed " + epoch + ", controller=false, epoch=-1", "back as " + cluster.brokerEpoch()), told);
        Await.until("in office again", controller::isActive);
        List<String> marks = List.of("detector-0-" + cluster.brokerEpoch(), "spared-0-" + epoch);
        Await.until(
                "spared", () -> children(store, "/barnabas/failure_detection").equals(marks));
    }

    @Test
    void shouldNotComeBackWhenItsRegistrationIsRemovedWhileItLeaves() {
        // Given
        MetadataStore store = connect();
        ClusterCoordination cluster = join(store, new NoRegistrationMemory());
        startBroker(cluster, 0);
        cluster.leave();

        // When
        Await.value(store.multi(List.of(MetadataStore.Write.delete("/brokers/ids/0", MetadataStore.ANY_VERSION))));
        Await.value(store.get("/brokers"));
        Await.value(store.get("/brokers"));

        // Then
        assertEquals(List.of(), children(store, "/brokers/ids"));
    }

    private static List<String> children(MetadataStore store, String path) {
        return Await.value(StoreFutures.orElse(store.children(path), MetadataStoreException.Code.NO_NODE, List.of()))
                .stream()
                .sorted()
                .toList();
    }

    @Test
    void shouldRefuseABrokerIdThatAnotherLiveBrokerHas() {
        // Given
        ClusterCoordination holder = join(connect(), new NoRegistrationMemory());
        Await.value(holder.registerBroker(broker(0), CLEAN));
        responding.add("host0:9092");
        EndPoint elsewhere = new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "otherhost", 9093);
        BrokerRegistration sameId =
                new BrokerRegistration(0, List.of(elsewhere), Optional.empty(), -1, 0, BrokerRegistration.NO_EPOCH);

        // When
        CompletableFuture<Long> second =
                join(connect(), new NoRegistrationMemory()).registerBroker(sameId, CLEAN);

        // Then
        Throwable thrown = assertThrows(CompletionException.class, () -> Await.value(second))
                .getCause();
        assertEquals(
                "broker.id 0 is already taken by a running broker at host0:9092 (registered in ZooKeeper with epoch "
                        + holder.brokerEpoch()
                        + "). Give this broker a broker.id of its own, or stop the other one first.",
                thrown.getMessage());
        ClusterCoordination loading = join(connect(), new NoRegistrationMemory());
        assertEquals(
                thrown.getMessage(),
                assertThrows(CoordinationException.class, () -> loading.throwIfIdIsTaken(0, sameId.endPoints()))
                        .getMessage());
        loading.throwIfIdIsTaken(1, sameId.endPoints());
        responding.clear();
        loading.throwIfIdIsTaken(0, sameId.endPoints());
    }

    @Test
    void shouldTakeOverAtOnceWhatItsDeadPredecessorLeft() {
        // Given
        Memory memory = new Memory();
        MetadataStore store = connect();
        join(store, new NoRegistrationMemory());
        Await.value(store.multi(List.of(
                MetadataStore.Write.createEphemeral(BrokerIdZNode.path(0), BrokerIdZNode.encode(broker(0))),
                MetadataStore.Write.createEphemeral("/controller", ControllerZNode.encode(0, 1)),
                MetadataStore.Write.create("/controller_epoch", ControllerEpochZNode.encode(1)))));

        long deadEpoch = Await.value(store.get(BrokerIdZNode.path(0))).stat().czxid();
        memory.remember(deadEpoch);

        // When
        ClusterCoordination next = join(connect(), memory);
        Controller controller = startBroker(next, 0);

        // Then
        assertTrue(next.brokerEpoch() > deadEpoch);
        Await.until("elected anew", controller::isActive);
        assertEquals("2", text(store, "/controller_epoch"));
    }

    /** A copy of the disk remembers the same epoch as the living broker. */
    @Test
    void shouldRefuseACopyOfALiveBrokersDisk() {
        // Given
        Memory memory = new Memory();
        ClusterCoordination original = join(connect(), memory);
        Await.value(original.registerBroker(broker(0), CLEAN));
        responding.add("host0:9092");
        EndPoint elsewhere = new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "otherhost", 9093);
        BrokerRegistration copy =
                new BrokerRegistration(0, List.of(elsewhere), Optional.empty(), -1, 0, BrokerRegistration.NO_EPOCH);

        // When
        CompletableFuture<Long> second = join(connect(), memory).registerBroker(copy, CLEAN);

        // Then
        assertThrows(CompletionException.class, () -> Await.value(second));
    }

    @Test
    void shouldWaitForAnUnprovenRegistrationToExpire() {
        // Given
        ClusterCoordination silent = join(connect(), new NoRegistrationMemory());
        Await.value(silent.registerBroker(broker(0), CLEAN));

        // When
        CompletableFuture<Long> waiting =
                join(connect(), new NoRegistrationMemory()).registerBroker(broker(0), CLEAN);
        assertFalse(waiting.isDone());
        silent.close();

        // Then
        assertTrue(Await.value(waiting) > 0);
    }

    @Test
    void shouldRegisterWithTheTimeAfterTheWait() {
        // Given: a broker has found its id taken at another address
        ClusterCoordination silent = join(connect(), new NoRegistrationMemory());
        Await.value(silent.registerBroker(broker(0), CLEAN));
        BrokerRegistration moved =
                new BrokerRegistration(0, broker(1).endPoints(), Optional.empty(), -1, 0, BrokerRegistration.NO_EPOCH);
        MetadataStore store = connect();
        CompletableFuture<Long> waiting =
                join(store, new NoRegistrationMemory()).registerBroker(moved, CLEAN);
        Await.until("the first attempt has failed", () -> hasProbed);
        long waitingMs = System.currentTimeMillis();
        Await.until("the clock has advanced", () -> System.currentTimeMillis() > waitingMs);

        // When
        silent.close();

        // Then
        long epoch = Await.value(waiting);
        byte[] stored = Await.value(store.get(BrokerIdZNode.path(0))).data();
        assertTrue(BrokerIdZNode.decode(0, stored, epoch).timestampMs() > waitingMs);
    }
}
