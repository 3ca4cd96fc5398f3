package io.barnabas.coordination.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.NewerFormatException;
import io.barnabas.common.Uuid;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.EncryptionRules.KeySample;
import io.barnabas.coordination.TierRegistry;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.BalancerZNode;
import io.barnabas.coordination.znode.BrokerProfileZNode;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.ErasureZNode;
import io.barnabas.coordination.znode.ExtraTopicConfigZNode;
import io.barnabas.coordination.znode.MasterKeyZNode;
import io.barnabas.coordination.znode.RollingRestartLeaseZNode;
import io.barnabas.coordination.znode.TierStoreZNode;
import io.barnabas.coordination.znode.UncleanStartZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.LogEnd;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what brokers and controllers do with the znodes of a newer release. */
class NewerZnodesTest extends ControllerFixture {
    private static final String NEWER = "{\"version\":2}";

    private final InMemoryMetadataServer server = new InMemoryMetadataServer(Runnable::run, () -> 0);
    private final MetadataStore store = connect();

    @Override
    MetadataStore connect() {
        return server.connect();
    }

    private static Write makeNewer(String path) {
        return Write.setData(path, NEWER.getBytes(UTF_8), MetadataStore.ANY_VERSION);
    }

    private void createNewer(String path) {
        List<String> paths = new ArrayList<>();
        for (String each = path; !each.isEmpty(); each = each.substring(0, each.lastIndexOf('/'))) {
            paths.add(0, each);
        }
        Await.value(StoreFutures.createMissing(store, paths));
        write(store, makeNewer(path));
    }

    private void assertRefused(String path, CompletableFuture<?> call) {
        Throwable cause = assertThrows(CompletionException.class, call::join).getCause();
        assertInstanceOf(NewerFormatException.class, cause);
        assertTrue(cause.getMessage().startsWith(path + " has format version 2,"), cause.getMessage());
        assertEquals(NEWER, text(store, path));
    }

    @Test
    void shouldNotReplaceTheMasterKey() {
        createNewer(MasterKeyZNode.PATH);
        StoreEncryptionRules rules = new StoreEncryptionRules(store);

        assertRefused(MasterKeyZNode.PATH, rules.masterKey());
        assertRefused(MasterKeyZNode.PATH, rules.recordMasterKey(new KeySample("key", "sample"), true, List.of()));
    }

    @Test
    void shouldNotReplaceTheClaimOfTheTierStore() {
        createNewer(TierStoreZNode.PATH);
        var entry = new TierRegistry.Entry("marker", List.of("url"), List.of(), 0);

        assertRefused(TierStoreZNode.PATH, new StoreTierRegistry(store).update(none -> Optional.of(entry)));
    }

    @Test
    void shouldNotTakeTheLeaseOfARollingRestartForFree() {
        ConfigStore configs = join(0).configStore();
        createNewer(RollingRestartLeaseZNode.PATH);

        assertRefused(RollingRestartLeaseZNode.PATH, new StoreRestartStore(store, configs).read(null));
    }

    @ParameterizedTest
    @ValueSource(strings = {BalancerZNode.LEADER, BalancerZNode.STATE, BalancerZNode.DEMOTIONS})
    void shouldLeaveTheBalancerToOtherBrokers(String path) {
        createNewer(path);

        assertRefused(path, join(0).balancerStore(0, () -> {}).elect(null));
        assertEquals(path.equals(BalancerZNode.LEADER), exists(store, BalancerZNode.LEADER));
    }

    @Test
    void shouldNotReplaceSettings() {
        ConfigStore configs = join(0).configStore();
        String defaults = ExtraTopicConfigZNode.path(ConfigEntity.DEFAULT);
        ConfigEntity group = new ConfigEntity(ConfigEntity.GROUPS + "/g");
        createNewer(defaults);
        createNewer(ConfigZNode.path(group));

        assertRefused(defaults, configs.alter(ConfigEntity.defaultBroker(), present -> Map.of()));
        assertRefused(ConfigZNode.path(group), configs.alter(group, present -> Map.of()));
    }

    @Test
    void shouldNotForgetAnErasure() {
        Uuid id = new Uuid(2, 2);
        List.of(ErasureZNode.path(id), ErasureZNode.keysPath(id), ErasureZNode.topicPath("t"))
                .forEach(this::createNewer);
        StoreErasureStore erasures = new StoreErasureStore(store);

        assertRefused(ErasureZNode.path(id), erasures.all());
        assertRefused(ErasureZNode.keysPath(id), erasures.keys(id));
        assertRefused(ErasureZNode.topicPath("t"), erasures.finished());
    }

    @Test
    void shouldCountTheStartAfterARollbackAsUnclean() {
        createNewer(BrokerProfileZNode.path(0));

        join(0);

        assertEquals(1, Await.value(store.children(UncleanStartZNode.PARENT)).size());
    }

    @Test
    void shouldCompareAllLogsIfTheEligibleReplicasAreNewer() {
        // Given: broker 0 is the last in-sync replica, and only the znode says that it has lost records
        withEligibleReplica();
        joinUnclean(0);
        startController(2);
        awaitState(store, -1, "[0]");
        Await.until("the mark is deleted", () -> Await.value(store.children(UncleanStartZNode.PARENT))
                .isEmpty());
        clusters.get(2).close();
        byte[] state = Await.value(store.get(STATE)).data();
        Await.value(store.multi(List.of(Write.setData(STATE, state, MetadataStore.ANY_VERSION), makeNewer(ELIGIBLE))));
        brokers.logEnds.putAll(Map.of(0, new LogEnd(0, 0, 400), 1, new LogEnd(1, 0, 1_000), 2, new LogEnd(2, 0, 300)));
        join(1);
        join(2);

        // When
        startController(2);

        // Then
        awaitState(store, 1, "[1]");
    }
}
