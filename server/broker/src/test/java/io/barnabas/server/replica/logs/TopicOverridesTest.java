package io.barnabas.server.replica.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.LogManagers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TopicOverridesTest {
    private static final Map<String, String> COMPACTED = Map.of("cleanup.policy", "compact");

    private final Store store = new Store();
    private final TopicOverrides overrides = new TopicOverrides(store, 50);
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger retries = new AtomicInteger();
    private LogManager manager;

    @TempDir
    Path dir;

    @AfterEach
    void stop() throws IOException {
        if (manager != null) {
            manager.close();
        }
        scheduler.shutdownNow();
    }

    @Test
    void shouldKnowWhatWasThereAndFollowChanges() {
        // Given
        store.configs.put("topics/old", Map.of("retention.ms", "1"));
        List<String> changed = new ArrayList<>();
        overrides.start((topic, configs) -> changed.add(topic + configs));

        // When
        store.listener.onConfigChange(ConfigEntity.topic("new"), Map.of("retention.ms", "2"));
        store.listener.onConfigChange(ConfigEntity.broker(0), Map.of("retention.ms", "3"));

        // Then
        assertEquals(Map.of("retention.ms", "1"), overrides.apply("old"));
        assertEquals(Map.of("retention.ms", "2"), overrides.apply("new"));
        assertEquals(Map.of(), overrides.apply("unknown"));
        assertEquals(List.of("new{retention.ms=2}"), changed);
    }

    @Test
    void shouldFindOutWhatItHasMissed() {
        // Given
        store.configs.put("topics/same", Map.of("retention.ms", "1"));
        store.configs.put("topics/changed", Map.of("retention.ms", "1"));
        List<String> changed = new ArrayList<>();
        overrides.start((topic, configs) -> changed.add(topic + configs));

        // When
        store.configs.put("topics/changed", Map.of());
        overrides.onMissedChanges();

        // Then
        assertEquals(Map.of(), overrides.apply("changed"));
        assertEquals(List.of("changed{}"), changed);
    }

    @Test
    void shouldReadOnlyTheTopicsOfLogsThatAreCreated() throws IOException {
        // Given
        LogManagerLogs logs = startLogs();
        create(logs, "old");
        store.reads.clear();

        // When
        logs.prepare(Set.of(new TopicPartition("old", 0), new TopicPartition("new", 0)));

        // Then
        assertEquals(List.of("topics/new"), store.reads);
    }

    @Test
    void shouldNotUseTheSettingsOfADeletedTopicForItsSuccessor() throws IOException {
        // Given
        store.configs.put("topics/t", Map.of());
        LogManagerLogs logs = startLogs();

        // When
        store.configs.put("topics/t", COMPACTED);

        // Then
        assertEquals(COMPACTED, create(logs, "t"));
    }

    @Test
    void shouldApplyTheSettingsOfANewTopicToALogThatItTakesOver() throws IOException {
        // Given: a log without a topic id, whose topic was unknown at the start
        create(startLogs(), "t");
        manager.close();
        overrides.forget("t");
        LogManagerLogs logs = startLogs();

        // When
        store.configs.put("topics/t", COMPACTED);

        // Then
        assertEquals(COMPACTED, create(logs, "t"));
    }

    @Test
    void shouldCatchUpWithTheControllersServerBeforeItReads() throws IOException {
        LogManagerLogs logs = startLogs();
        store.onLeader.put("topics/t", COMPACTED);
        assertEquals(COMPACTED, create(logs, "t"));
    }

    @Test
    void shouldCreateNoLogUntilTheStoreHasAnswered() throws IOException {
        // Given
        LogManagerLogs logs = startLogs();
        store.configs.put("topics/t", COMPACTED);
        store.synced = new CompletableFuture<>();

        // When
        expectNoLog(logs);
        store.synced.complete(null);

        // Then
        assertEquals(1, retries.get());
        assertEquals(COMPACTED, create(logs, "t"));
    }

    @Test
    void shouldAskForTheRolesAgainWhenAFailedStoreIsBack() throws IOException {
        // Given
        store.configs.put("topics/t", COMPACTED);
        LogManagerLogs logs = startLogs();
        store.synced = CompletableFuture.failedFuture(new IllegalStateException("the session is lost"));

        // When
        expectNoLog(logs);
        overrides.onMissedChanges();

        // Then
        assertEquals(1, retries.get());
    }

    @Test
    void shouldNotLoseAChangeWhileALogMovesToAnotherDirectory() throws IOException {
        // Given
        TopicPartition partition = new TopicPartition("t", 0);
        create(startLogs(), "t");
        UnifiedLog present = manager.getLog(partition).orElseThrow();
        UnifiedLog future = manager.createFutureLog(
                present,
                manager.logDirs().stream()
                        .filter(each -> each != present.logDir())
                        .findAny()
                        .orElseThrow());

        // When
        store.listener.onConfigChange(ConfigEntity.topic("t"), COMPACTED);
        manager.replaceCurrentWithFutureLog(future, () -> {});

        // Then
        assertEquals(COMPACTED, manager.getLog(partition).orElseThrow().config().overrides());
    }

    private void expectNoLog(LogManagerLogs logs) {
        TopicPartition partition = new TopicPartition("t", 0);
        assertThrows(ApiException.class, () -> logs.prepare(Set.of(partition)));
        ApiException refusal =
                assertThrows(ApiException.class, () -> logs.getOrCreate(partition, Uuid.ZERO_UUID, true));
        assertEquals(Errors.KAFKA_STORAGE_ERROR, refusal.error());
        assertEquals(Optional.empty(), manager.getLog(partition));
        assertEquals(0, retries.get());
    }

    private LogManagerLogs startLogs() throws IOException {
        manager = new LogManager(
                LogManagers.settings(List.of(dir.resolve("a"), dir.resolve("b"))),
                LogConfig.of(Map.of()),
                scheduler,
                Time.SYSTEM);
        overrides.start(manager::updateTopicConfig);
        LogManagers.start(manager, overrides);
        LogManagerLogs logs = new LogManagerLogs(manager, overrides);
        logs.setFreeSpaceListener(retries::incrementAndGet);
        return logs;
    }

    /** Returns the overrides of the new log. */
    private Map<String, String> create(LogManagerLogs logs, String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        logs.prepare(Set.of(partition));
        logs.getOrCreate(partition, Uuid.ZERO_UUID, true);
        return manager.getLog(partition).orElseThrow().config().overrides();
    }

    @Test
    void shouldNotWaitForeverForTheStore() {
        // Given
        overrides.start((topic, configs) -> {});
        store.silent = true;

        // When / Then
        ApiException failure = assertThrows(ApiException.class, () -> overrides.learn(Set.of("any")));
        assertEquals(Errors.REQUEST_TIMED_OUT, failure.error());
    }

    private static final class Store implements ConfigStore {
        private final Map<String, Map<String, String>> configs = new HashMap<>();
        private final List<String> reads = new ArrayList<>();
        private ConfigChangeListener listener;
        private boolean silent;

        /** Writes that this broker's server has not applied yet. */
        private final Map<String, Map<String, String>> onLeader = new HashMap<>();

        private CompletableFuture<Void> synced = CompletableFuture.completedFuture(null);

        @Override
        public CompletableFuture<Void> sync() {
            return synced.thenRun(() -> configs.putAll(onLeader));
        }

        @Override
        public CompletableFuture<Map<String, String>> read(ConfigEntity entity) {
            reads.add(entity.path());
            return silent
                    ? new CompletableFuture<>()
                    : CompletableFuture.completedFuture(configs.getOrDefault(entity.path(), Map.of()));
        }

        @Override
        public CompletableFuture<Map<ConfigEntity, Map<String, String>>> readAll(String type) {
            Map<ConfigEntity, Map<String, String>> all = new HashMap<>();
            configs.forEach((path, values) -> all.put(new ConfigEntity(path), values));
            return CompletableFuture.completedFuture(all);
        }

        @Override
        public CompletableFuture<Map<String, String>> alter(
                ConfigEntity entity, UnaryOperator<Map<String, String>> change) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void addListener(ConfigChangeListener newListener) {
            listener = newListener;
        }
    }
}
