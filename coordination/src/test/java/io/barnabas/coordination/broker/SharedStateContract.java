package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.ConsumerOffsets;
import io.barnabas.coordination.ProducerIdAllocator;
import io.barnabas.coordination.memory.NoRegistrationMemory;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.metadata.ConfigEntity;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the ids, settings and offsets that all brokers share. */
abstract class SharedStateContract extends ClusterFixture {
    @Test
    void shouldHandOutEveryProducerIdOnce() {
        // Given
        ProducerIdAllocator one = join(connect(), new NoRegistrationMemory()).producerIdAllocator(1);
        MetadataStore store = connect();
        ProducerIdAllocator two = join(store, new NoRegistrationMemory()).producerIdAllocator(2);

        // When
        List<CompletableFuture<Long>> ids = new ArrayList<>();
        for (int i = 0; i < 1500; i++) {
            ids.add(one.nextProducerId());
            ids.add(two.nextProducerId());
        }

        // Then
        Set<Long> distinct = new HashSet<>();
        ids.forEach(id -> distinct.add(Await.value(id)));
        assertEquals(3000, distinct.size());
        assertTrue(text(store, "/latest_producer_id_block").contains("\"block_end\":\"3999\""));
    }

    @Test
    void shouldTellEveryBrokerOfChangedConfigurations() {
        // Given
        MetadataStore store = connect();
        ConfigStore writer = join(store, new NoRegistrationMemory()).configStore();
        ConfigStore reader = join(connect(), new NoRegistrationMemory()).configStore();
        List<String> told = java.util.Collections.synchronizedList(new ArrayList<>());
        Await.value(writer.alter(ConfigEntity.topic("old"), configs -> Map.of("a", "1")));
        reader.addListener((entity, configs) -> told.add(entity.path() + configs));
        Await.value(reader.read(ConfigEntity.topic("old")));

        // When
        Await.value(writer.alter(ConfigEntity.topic("orders"), configs -> Map.of("retention.ms", "5")));
        Await.value(
                writer.alter(ConfigEntity.userClient("alice", "app"), configs -> Map.of("request_percentage", "50.0")));
        Await.value(writer.alter(ConfigEntity.topic("orders"), configs -> Map.of()));

        // Then
        Await.until("three changes: " + told, () -> told.size() == 3);
        assertEquals("topics/orders{}", told.get(2));
        assertEquals("users/alice/clients/app{request_percentage=50.0}", told.get(1));
        assertEquals(
                "{\"version\":2,\"entity_path\":\"topics/orders\"}",
                text(store, "/config/changes/config_change_0000000001"));
        assertEquals("{\"version\":1,\"config\":{}}", text(store, "/config/topics/orders"));
        assertEquals(Map.of("a", "1"), Await.value(reader.readAll("topics")).get(ConfigEntity.topic("old")));
    }

    @Test
    void shouldDeleteUsersWithoutSettings() {
        // Given
        MetadataStore store = connect();
        ConfigStore configs = join(store, new NoRegistrationMemory()).configStore();
        assertEquals(Map.of(), Await.value(configs.readAll("users")));
        Await.value(configs.alter(ConfigEntity.userClient("alice", "app"), before -> Map.of("a", "1")));
        Await.value(configs.alter(ConfigEntity.userClient("bob", "app"), before -> Map.of("a", "1")));
        Await.value(configs.alter(ConfigEntity.user("bob"), before -> Map.of("b", "2")));

        // When
        Await.value(configs.alter(ConfigEntity.userClient("alice", "app"), before -> Map.of()));
        Await.value(configs.alter(ConfigEntity.userClient("bob", "app"), before -> Map.of()));

        // Then
        assertEquals(Map.of(ConfigEntity.user("bob"), Map.of("b", "2")), Await.value(configs.readAll("users")));
        assertEquals(List.of(), Await.value(store.children("/config/users/bob")));
    }

    @Test
    void shouldKeepOneClusterIdAndCountBrokerIds() {
        ClusterCoordination one = join(connect(), new NoRegistrationMemory());
        ClusterCoordination two = join(connect(), new NoRegistrationMemory());

        assertEquals(one.clusterId(Map.of("epoch", "1")), two.clusterId(Map.of("epoch", "2")));
        assertEquals(
                Map.of("epoch", "1"),
                two.configStore().read(ConfigEntity.features()).join());
        assertEquals(1001, one.generateBrokerId(1000));
        assertEquals(1002, two.generateBrokerId(1000));
    }

    @Test
    void shouldKeepTheOffsetsOfOldConsumersWhereApacheKeepsThem() {
        // Given
        MetadataStore store = connect();
        ConsumerOffsets offsets = join(store, new NoRegistrationMemory()).consumerOffsets();

        // When
        OptionalLong before = Await.value(offsets.read("readers", "orders", 3));
        Await.value(offsets.write("readers", "orders", 3, 42));
        Await.value(offsets.write("readers", "orders", 3, 43));

        // Then
        assertEquals(OptionalLong.empty(), before);
        assertEquals(OptionalLong.of(43), Await.value(offsets.read("readers", "orders", 3)));
        assertEquals(
                "43",
                new String(
                        Await.value(store.get("/consumers/readers/offsets/orders/3"))
                                .data(),
                        StandardCharsets.UTF_8));
    }
}
