package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.TierRegistry;
import io.barnabas.coordination.TierRegistry.Entry;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.BrokerProfileZNode;
import io.barnabas.metadata.BrokerStart;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StoreTierRegistryTest {
    private final MetadataStore store = new InMemoryMetadataServer(Runnable::run, () -> 0).connect();
    private final TierRegistry registry = new StoreTierRegistry(store);

    @BeforeEach
    void createFolders() {
        StoreFutures.createMissing(store, List.of("/brokers", BrokerIdZNode.PARENT))
                .join();
        StoreFutures.createMissing(store, StartZNodes.FOLDERS).join();
    }

    @Test
    void shouldAllowTieringOnlyIfAllOurBrokersReachTheStore() {
        joinAsApache(0);
        join(1, TierRegistry.FEATURE);
        assertRefused("broker 1 cannot use its store");

        registry.update(none -> Optional.of(new Entry("marker", List.of("url"), List.of(1, 2), 0)))
                .join();
        registry.checkBrokers().join();

        join(2);
        assertRefused("because broker 2 has no barnabas.tier.url");
    }

    @Test
    void shouldLeaveAClusterWithAPluginAlone() {
        join(1);

        registry.checkBrokers().join();
    }

    @Test
    void shouldAllowSwitchingOffOnlyWithoutApacheBrokers() {
        join(1);
        registry.checkOnlyOurs().join();

        joinAsApache(2);

        Throwable error = assertThrows(CompletionException.class, registry.checkOnlyOurs()::join)
                .getCause();
        assertEquals(Errors.INVALID_CONFIG, Errors.forException(error));
        assertTrue(error.getMessage().endsWith("while broker 2 runs Apache Kafka."), error.getMessage());
    }

    private void assertRefused(String reason) {
        Throwable error = assertThrows(CompletionException.class, registry.checkBrokers()::join)
                .getCause();
        assertEquals(Errors.INVALID_CONFIG, Errors.forException(error));
        assertTrue(error.getMessage().contains(reason), error.getMessage());
    }

    private void joinAsApache(int id) {
        byte[] data = BrokerIdZNode.encode(ClusterFixture.broker(id));
        store.multi(List.of(Write.createEphemeral(BrokerIdZNode.path(id), data)))
                .join();
    }

    private void join(int id, String... features) {
        joinAsApache(id);
        byte[] profile = BrokerProfileZNode.encode(new BrokerStart(1, List.of(), List.of(features)));
        store.multi(List.of(Write.create(BrokerProfileZNode.path(id), profile))).join();
    }
}
