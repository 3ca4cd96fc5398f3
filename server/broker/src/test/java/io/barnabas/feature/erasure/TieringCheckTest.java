package io.barnabas.feature.erasure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.ErasureStore;
import io.barnabas.coordination.broker.StoreConfigStore;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.ErasureZNode;
import io.barnabas.coordination.znode.PersistentZNodes;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Erasure;
import io.barnabas.metadata.Tiering;
import io.barnabas.metadata.TopicAssignment;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TieringCheckTest {
    private static final Map<String, String> TIERED = Map.of(Tiering.TOPIC_SETTING, "true");
    private static final Erasure OPEN = new Erasure(
            new Uuid(1, 1),
            "User:a",
            "",
            1,
            List.of(new Erasure.Topic("erased", Uuid.ZERO_UUID, List.of(1L))),
            Erasure.State.OPEN,
            0,
            -1);

    private final MetadataStore store = new InMemoryMetadataServer(Runnable::run, () -> 0).connect();
    private final ConfigStore configs = new StoreConfigStore(store, Time.SYSTEM);
    private final ErasureStore erasures = (ErasureStore) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ErasureStore.class},
            (proxy, method, args) -> CompletableFuture.completedFuture(
                    method.getName().equals("open") ? List.of(OPEN.id()) : Optional.of(OPEN)));
    private final TieringCheck check = new TieringCheck(erasures, configs);

    private static Errors errorOf(CompletableFuture<?> result) {
        return result.handle((nothing, thrown) -> thrown == null ? Errors.NONE : Errors.forException(thrown))
                .join();
    }

    @Test
    void shouldRefuseTheErasureOfATieredTopic() {
        configs.alter(ConfigEntity.topic("tiered"), present -> TIERED).join();

        assertEquals(Errors.NONE, errorOf(check.checkErasure(topics("local"))));
        assertEquals(Errors.INVALID_REQUEST, errorOf(check.checkErasure(topics("local", "tiered"))));
    }

    private static List<Erasure.Topic> topics(String... names) {
        return Stream.of(names)
                .map(name -> new Erasure.Topic(name, Uuid.ZERO_UUID, List.of(Erasure.UNFIXED)))
                .toList();
    }

    @Test
    void shouldMarkATopicWhoseTieringWasSwitchedOff() {
        StoreFutures.createMissing(store, PersistentZNodes.paths()).join();
        var topic = new TopicAssignment("left", Optional.of(new Uuid(2, 2)), Map.of());
        store.multi(List.of(MetadataStore.Write.create(TopicZNode.path("left"), TopicZNode.encode(topic))))
                .join();
        configs.alter(ConfigEntity.topic("left"), present -> TIERED).join();
        configs.alter(ConfigEntity.topic("left"), present -> Map.of()).join();

        List<Erasure.Topic> checked =
                check.checkErasure(topics("local", "left")).join();

        Erasure erasure = new Erasure(OPEN.id(), "User:a", "", 1, checked, Erasure.State.OPEN, 0, -1);
        byte[] stored = ErasureZNode.encode(erasure.withEndOffsets(Map.of()).withoutEndOffsets());
        assertEquals(List.of("left"), ErasureZNode.decode(OPEN.id(), stored).formerlyTiered());
    }

    @Test
    void shouldRefuseToTierATopicWithAnOpenErasure() {
        ConfigEntity erased = ConfigEntity.topic("erased");

        assertEquals(Errors.INVALID_CONFIG, errorOf(check.check(erased, Map.of(), TIERED)));
        assertEquals(Errors.NONE, errorOf(check.check(erased, TIERED, TIERED)));
        assertEquals(Errors.NONE, errorOf(check.check(ConfigEntity.topic("other"), Map.of(), TIERED)));
    }
}
