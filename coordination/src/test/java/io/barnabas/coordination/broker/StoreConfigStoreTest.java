package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ConfigStore.ConfigChangeListener;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.memory.InMemoryMetadataStore;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.TopicAssignment;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.curator.utils.PathUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The configuration in a store that no broker has prepared yet. */
@Tag("slow")
class StoreConfigStoreTest {
    private static final Map<String, String> VALIDATED =
            Map.of("retention.ms", "1000", "confluent.value.schema.validation", "true");

    private final InMemoryMetadataServer server = new InMemoryMetadataServer(Runnable::run, () -> 0);
    private final MetadataStore store = server.connect();
    private final StoreConfigStore configs = new StoreConfigStore(store, Time.SYSTEM);

    private void alter(ConfigEntity entity, Map<String, String> settings) {
        configs.alter(entity, present -> settings).join();
    }

    private boolean exists(String path) {
        return store.exists(path, null).join().isPresent();
    }

    @Test
    void shouldApplyAllConcurrentChangesOfAnEntityThroughSeveralBrokers() {
        // Given
        Queue<Runnable> network = new ArrayDeque<>();
        InMemoryMetadataServer distant = new InMemoryMetadataServer(network::add, () -> 0);
        List<StoreConfigStore> brokers = List.of(
                new StoreConfigStore(distant.connect(), Time.SYSTEM),
                new StoreConfigStore(distant.connect(), Time.SYSTEM));
        List<CompletableFuture<Map<String, String>>> changes = new ArrayList<>();

        // When
        for (int i = 0; i < 300; i++) {
            String key = "key" + i;
            changes.add(brokers.get(i % 2).alter(ConfigEntity.user("alice"), present -> {
                Map<String, String> next = new HashMap<>(present);
                next.put(key, "1");
                return next;
            }));
        }
        while (!network.isEmpty()) {
            network.remove().run();
        }

        // Then
        assertEquals(
                300,
                changes.stream().map(change -> change.join().size()).distinct().count());
    }

    @Test
    void shouldStoreCredentialsBeforeTheFirstBrokerStarts() {
        // Given
        assertEquals(Map.of(), configs.readAll("users").join());

        // When
        alter(ConfigEntity.user("alice"), Map.of("SCRAM-SHA-256", "salt=..."));

        // Then
        assertEquals(
                Map.of(ConfigEntity.user("alice"), Map.of("SCRAM-SHA-256", "salt=...")),
                configs.readAll("users").join());
        assertTrue(exists("/config/changes/config_change_0000000000"));
    }

    @Test
    void shouldDeleteUsersWithoutSettings() {
        // Given
        alter(ConfigEntity.user("alice"), Map.of("SCRAM-SHA-256", "salt=..."));
        alter(ConfigEntity.userClient("alice", "app"), Map.of("request_percentage", "5"));
        alter(ConfigEntity.broker(0), Map.of("log.cleaner.threads", "2"));

        // When
        alter(ConfigEntity.user("alice"), Map.of());
        boolean whileItHasAClient = exists("/config/users/alice");
        alter(ConfigEntity.userClient("alice", "app"), Map.of());
        alter(ConfigEntity.broker(0), Map.of());

        // Then
        assertTrue(whileItHasAClient);
        assertEquals(Map.of(), configs.readAll("users").join());
        assertTrue(exists("/config/users"));
        assertTrue(exists("/config/brokers/0"));
    }

    @Test
    void shouldKeepTheSettingsOfGroupsWhereApacheDoesNotLook() {
        // Given
        Map<String, String> settings = Map.of("consumer.session.timeout.ms", "50000");
        List<String> ids = List.of(".", "..", "%2E", "a/b", "/", "<default>", "\0 +*\uFFFF", "ü".repeat(16_000));

        // When
        ids.forEach(id -> alter(ConfigEntity.group(id), settings));

        // Then
        assertEquals(
                Set.copyOf(ids),
                configs.readAll("groups").join().keySet().stream()
                        .map(group -> ConfigEntity.plainName(group.name()))
                        .collect(Collectors.toSet()));
        store.children("/barnabas/config/groups").join().forEach(name -> PathUtils.validatePath("/" + name));
        assertFalse(exists("/config"));

        // When
        ids.forEach(id -> alter(ConfigEntity.group(id), Map.of()));
        alter(ConfigEntity.group("never"), Map.of());

        // Then
        assertEquals(List.of(), store.children("/barnabas/config/groups").join());
    }

    @Test
    void shouldLimitTheGroupsWithSettingsAlsoIfBrokersAddThemAtOnce() {
        // Given: room for 8 such ids, and a store that answers only when all changes have begun.
        Queue<Runnable> answers = new ArrayDeque<>();
        InMemoryMetadataServer slow = new InMemoryMetadataServer(answers::add, () -> 0);
        List<StoreConfigStore> brokers = List.of(
                new StoreConfigStore(slow.connect(), Time.SYSTEM), new StoreConfigStore(slow.connect(), Time.SYSTEM));
        List<CompletableFuture<Errors>> outcomes = new ArrayList<>();

        // When
        for (int i = 0; i < 40; i++) {
            outcomes.add(brokers.get(i % 2)
                    .alter(ConfigEntity.group(i + "g".repeat(30_000)), present -> Map.of("k", "v"))
                    .handle((written, thrown) -> thrown == null ? Errors.NONE : Errors.forException(thrown)));
        }
        while (!answers.isEmpty()) {
            answers.remove().run();
        }

        // Then
        List<Errors> errors = outcomes.stream().map(CompletableFuture::join).toList();
        assertEquals(8, Collections.frequency(errors, Errors.NONE), errors::toString);
        assertEquals(Errors.POLICY_VIOLATION, errors.get(39));
    }

    @Test
    void shouldKeepRoomForOtherGroupsIfLongIdsHaveUsedUpTheirs() {
        StoreConfigStore broker = new StoreConfigStore(store, Time.SYSTEM);
        Function<String, Errors> add = id -> broker.alter(ConfigEntity.group(id), present -> Map.of("k", "v"))
                .handle((written, thrown) -> thrown == null ? Errors.NONE : Errors.forException(thrown))
                .join();

        List<Errors> ofLongIds = IntStream.range(100, 120)
                .mapToObj(i -> add.apply(i + "g".repeat(32_000)))
                .toList();
        List<Errors> ofOthers = IntStream.range(1_000, 2_000)
                .mapToObj(i -> add.apply(i + "g".repeat(251)))
                .toList();

        assertEquals(8, ofLongIds.indexOf(Errors.POLICY_VIOLATION));
        assertEquals(933, ofOthers.indexOf(Errors.POLICY_VIOLATION));
    }

    private void createTopic(Uuid id) {
        StoreFutures.createMissing(store, List.of("/brokers", TopicZNode.PARENT))
                .join();
        TopicAssignment topic = new TopicAssignment("t", Optional.ofNullable(id), Map.of());
        store.multi(List.of(Write.create(TopicZNode.path("t"), TopicZNode.encode(topic))))
                .join();
    }

    private void deleteTopicAsApacheDoes() {
        store.multi(List.of(
                        Write.delete(TopicZNode.path("t"), MetadataStore.ANY_VERSION),
                        Write.delete("/config/topics/t", MetadataStore.ANY_VERSION)))
                .join();
    }

    /** Apache's broker refuses every later change of a topic that has a setting it does not know. */
    @Test
    void shouldStoreSettingsThatApacheDoesNotHaveApart() {
        // Given
        createTopic(new Uuid(1, 1));
        ConfigEntity topic = ConfigEntity.topic("t");
        List<Map<String, String>> news = new ArrayList<>();
        StoreFutures.createMissing(store, List.of("/config", "/config/changes")).join();
        configs.addListener((entity, settings) -> news.add(settings));

        // When
        alter(topic, VALIDATED);
        Map<String, String> withoutValidation = new HashMap<>(VALIDATED);
        withoutValidation.remove("confluent.value.schema.validation");

        // Then
        assertEquals(VALIDATED, configs.read(topic).join());
        assertEquals(Map.of(topic, VALIDATED), configs.readAll("topics").join());
        assertEquals(
                "{\"version\":1,\"config\":{\"retention.ms\":\"1000\"}}",
                new String(store.get("/config/topics/t").join().data(), StandardCharsets.UTF_8));

        // When
        alter(topic, withoutValidation);

        // Then
        assertEquals(withoutValidation, configs.read(topic).join());
        assertFalse(exists("/barnabas/topic_config/t"));
        assertEquals(List.of(VALIDATED, withoutValidation), news);
    }

    @Test
    void shouldRememberThatATopicHasLeftTheTierWhateverItsLaterSettingsAre() {
        // Given
        createTopic(new Uuid(1, 1));
        ConfigEntity topic = ConfigEntity.topic("t");
        Map<String, String> on = Map.of("remote.storage.enable", "true");
        alter(topic, on);
        assertEquals(OptionalLong.empty(), configs.tierLeftMs("t").join());

        // When
        alter(topic, Map.of());
        long leftMs = configs.tierLeftMs("t").join().orElseThrow();
        alter(topic, VALIDATED);
        alter(topic, on);

        // Then
        assertEquals(OptionalLong.of(leftMs), configs.tierLeftMs("t").join());
        assertEquals(on, configs.read(topic).join());
    }

    @Test
    void shouldNotGiveTheSettingsOfADeletedTopicToItsSuccessor() {
        // Given
        createTopic(new Uuid(1, 1));
        ConfigEntity topic = ConfigEntity.topic("t");
        alter(topic, VALIDATED);

        // When
        deleteTopicAsApacheDoes();
        createTopic(new Uuid(1, 2));
        Map<String, String> ofSuccessor = configs.read(topic).join();
        alter(topic, VALIDATED);

        // Then
        assertEquals(Map.of(), ofSuccessor);
        assertEquals(VALIDATED, configs.read(topic).join());
    }

    @Test
    void shouldRefuseSuchSettingsForTopicsWithoutId() {
        createTopic(null);
        CompletionException refusal =
                assertThrows(CompletionException.class, () -> alter(ConfigEntity.topic("t"), VALIDATED));
        assertEquals(Errors.INVALID_CONFIG, ((ApiException) Futures.cause(refusal)).error());
        assertFalse(exists("/config/topics/t"));
    }

    @Test
    void shouldHaveListenersReadAgainAfterAnInvalidNotification() {
        // Given
        StoreFutures.createMissing(store, List.of("/config", "/config/changes")).join();
        CompletableFuture<Void> missed = new CompletableFuture<>();
        configs.addListener(new ConfigChangeListener() {
            @Override
            public void onConfigChange(ConfigEntity entity, Map<String, String> settings) {}

            @Override
            public CompletableFuture<Void> onMissedChanges() {
                missed.complete(null);
                return missed;
            }
        });

        // When
        server.write(List.of(Write.createSequential("/config/changes/config_change_", null)));

        // Then
        Await.until("the listener reads again", missed::isDone);
    }

    /** Notifications are deleted after 15 minutes. */
    @Test
    void shouldHaveListenersReadAgainWhatTheyCanHaveMissed() {
        // Given
        alter(ConfigEntity.user("alice"), Map.of("producer_byte_rate", "1"));
        InMemoryMetadataStore away = server.connect();
        StoreConfigStore follower = new StoreConfigStore(away, Time.SYSTEM);
        Map<String, String> known = new HashMap<>();
        follower.addListener(new ConfigChangeListener() {
            @Override
            public void onConfigChange(ConfigEntity entity, Map<String, String> configs) {
                known.putAll(configs);
            }

            @Override
            public CompletableFuture<Void> onMissedChanges() {
                return follower.read(ConfigEntity.user("alice")).thenAccept(known::putAll);
            }
        });

        // When
        away.expireUnnoticed();
        alter(ConfigEntity.user("alice"), Map.of("producer_byte_rate", "2"));
        store.multi(List.of(MetadataStore.Write.delete(
                        "/config/changes/config_change_0000000001", MetadataStore.ANY_VERSION)))
                .join();
        away.learnOfExpiry();

        // Then
        assertEquals(Map.of("producer_byte_rate", "2"), known);

        // When
        alter(ConfigEntity.user("alice"), Map.of("producer_byte_rate", "3"));

        // Then: it watches again.
        assertEquals(Map.of("producer_byte_rate", "3"), known);
    }

    /** Apache's broker accepts any setting of brokers, and drops the others when a client replaces them. */
    @Test
    void shouldKeepTheDefaultOfEncryptionOutOfReachOfApache() {
        // Given
        ConfigEntity all = ConfigEntity.defaultBroker();
        String path = "/config/brokers/<default>";
        Map<String, String> settings = Map.of("barnabas.encryption", "true", "confluent.other", "1");

        // When
        alter(all, settings);

        // Then
        assertEquals(Map.of(all, settings), configs.readAll("brokers").join());
        assertEquals(
                Map.of("confluent.other", "1"),
                ConfigZNode.decode(all, store.get(path).join().data()));

        // When
        replaceAsApacheDoes(path, Map.of());

        // Then
        assertEquals(Map.of("barnabas.encryption", "true"), configs.read(all).join());

        // When
        alter(all, Map.of());
        replaceAsApacheDoes(path, settings);

        // Then
        assertEquals(Map.of("confluent.other", "1"), configs.read(all).join());
        assertFalse(exists("/barnabas/topic_config/<default>"));
    }

    private void replaceAsApacheDoes(String path, Map<String, String> settings) {
        store.multi(List.of(Write.setData(path, ConfigZNode.encode(settings), MetadataStore.ANY_VERSION)))
                .join();
    }

    @Test
    void shouldNotListANewTopicWithoutItsExtraSettings() {
        // Given
        Queue<Runnable> requests = new ArrayDeque<>();
        MetadataStore slow = server.connect(requests::add, Runnable::run, Runnable::run);
        StoreFutures.createMissing(store, List.of("/config", "/config/topics")).join();
        var all = new StoreConfigStore(slow, Time.SYSTEM).readAll("topics");

        // When
        requests.remove().run();
        createTopic(new Uuid(1, 1));
        alter(ConfigEntity.topic("t"), VALIDATED);
        while (!all.isDone()) {
            requests.remove().run();
        }

        // Then
        assertEquals(VALIDATED, all.join().getOrDefault(ConfigEntity.topic("t"), VALIDATED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"clients", "ips", "users"})
    void shouldIgnoreAndReplaceAnInvalidQuota(String type) {
        // Given
        ConfigEntity entity = new ConfigEntity(type + "/x");
        storeInvalid(entity);
        assertEquals(Map.of(entity, Map.of()), configs.readAll(type).join());

        // When
        alter(entity, Map.of("rate", "2"));

        // Then
        assertEquals(Map.of("rate", "2"), configs.read(entity).join());
    }

    @Test
    void shouldSkipInvalidSettingsOnlyWhileTheirTopicDoesNotExist() {
        // Given
        storeInvalid(ConfigEntity.topic("t"));
        assertEquals(Map.of(), configs.readAll(ConfigEntity.TOPICS).join());

        // When
        createTopic(new Uuid(1, 1));

        // Then
        assertTrue(configs.readAll(ConfigEntity.TOPICS).isCompletedExceptionally());
        assertTrue(configs.read(ConfigEntity.topic("t")).isCompletedExceptionally());
    }

    private void storeInvalid(ConfigEntity entity) {
        alter(entity, Map.of("rate", "1"));
        server.write(List.of(Write.setData(ConfigZNode.path(entity), new byte[] {'{'}, MetadataStore.ANY_VERSION)));
    }
}
