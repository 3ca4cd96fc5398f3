package io.barnabas.server.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.metadata.ConfigEntity;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class StoredClientQuotasTest {
    private static final int WINDOWS_S = 10;

    private final Store store = new Store();
    private final ClientQuotas quotas = new ClientQuotas(QuotaWindows.DEFAULT, QuotaWindows.DEFAULT, Time.SYSTEM);
    private final StoredClientQuotas stored = new StoredClientQuotas(store, quotas, Runnable::run);

    /** Quotas by path. Reads can be held back. */
    private static final class Store implements ConfigStore {
        private final Map<String, String> producerRates = new TreeMap<>();
        private ConfigChangeListener listener;
        private CompletableFuture<Void> ready = CompletableFuture.completedFuture(null);

        void change(String path, String rate) {
            if (rate == null) {
                producerRates.remove(path);
            } else {
                producerRates.put(path, rate);
            }
        }

        void announce(String path) {
            listener.onConfigChange(new ConfigEntity(path), configs(path));
        }

        private Map<String, String> configs(String path) {
            String rate = producerRates.get(path);
            return rate == null ? Map.of() : Map.of("producer_byte_rate", rate);
        }

        @Override
        public CompletableFuture<Map<String, String>> read(ConfigEntity entity) {
            return CompletableFuture.completedFuture(configs(entity.path()));
        }

        @Override
        public CompletableFuture<Map<ConfigEntity, Map<String, String>>> readAll(String type) {
            Map<ConfigEntity, Map<String, String>> all = new HashMap<>();
            for (String path : producerRates.keySet()) {
                if (path.startsWith(type + "/")) {
                    String child =
                            type + "/" + path.substring(type.length() + 1).split("/")[0];
                    all.put(new ConfigEntity(child), configs(child));
                }
            }
            return ready.thenApply(nothing -> all);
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

    private double limit(String user, String clientId) {
        return quotas.produce().of(user, clientId).burst() / WINDOWS_S;
    }

    @Test
    void shouldApplyEverythingThatIsStoredBeforeClientsAreServed() {
        // Given
        store.change("users/alice/clients/app", "1");
        store.change("users/<default>", "2");
        store.change("clients/tool", "3");

        // When
        CompletableFuture<Void> loaded = stored.start();

        // Then
        assertTrue(loaded.isDone() && !loaded.isCompletedExceptionally());
        assertEquals(1, limit("alice", "app"));
        assertEquals(2, limit("bob", "tool"));
    }

    @Test
    void shouldFollowChanges() {
        stored.start();
        store.change("users/alice", "1");
        store.announce("users/alice");
        assertEquals(1, limit("alice", "app"));

        store.change("users/alice", null);
        store.announce("users/alice");
        assertFalse(quotas.isActive());
    }

    @Test
    void shouldFindOutWhatHasChangedDuringALostSession() {
        // Given
        store.change("users/alice", "1");
        store.change("users/bob", "1");
        stored.start();

        // When
        store.change("users/alice", null);
        store.change("users/bob", "2");
        store.change("users/carol", "3");
        stored.onMissedChanges();

        // Then
        assertEquals(Double.POSITIVE_INFINITY, limit("alice", "app"));
        assertEquals(2, limit("bob", "app"));
        assertEquals(3, limit("carol", "app"));
    }

    @Test
    void shouldReportAFailedRead() {
        // Given
        stored.start();
        store.change("users/alice", "1");
        store.ready = CompletableFuture.failedFuture(new IllegalStateException("connection lost"));

        // When
        CompletableFuture<Void> failed = stored.onMissedChanges();

        // Then
        assertTrue(failed.isCompletedExceptionally());
        assertFalse(quotas.isActive());

        // When
        store.ready = CompletableFuture.completedFuture(null);
        stored.onMissedChanges();

        // Then
        assertEquals(1, limit("alice", "app"));
    }

    @Test
    void shouldPreferAnAnnouncedChangeToAReadThatBeganBefore() {
        // Given
        store.change("users/alice", "1");
        store.ready = new CompletableFuture<>();
        CompletableFuture<Void> loaded = stored.start();

        // When
        store.change("users/alice", "2");
        store.announce("users/alice");
        assertFalse(loaded.isDone());
        store.ready.complete(null);

        // Then
        assertTrue(loaded.isDone());
        assertEquals(2, limit("alice", "app"));
    }

    @Test
    void shouldForgetAUserWhoseQuotasAreDeleted() {
        // Given
        stored.start();
        WeakReference<ConfigEntity> user = announceLimit("users/alice");

        // When
        store.announce("users/alice");
        System.gc();

        // Then
        assertNull(user.get());
    }

    private WeakReference<ConfigEntity> announceLimit(String path) {
        ConfigEntity entity = new ConfigEntity(path);
        stored.onConfigChange(entity, Map.of("producer_byte_rate", "1"));
        return new WeakReference<>(entity);
    }
}
