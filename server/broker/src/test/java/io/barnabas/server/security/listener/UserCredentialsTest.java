package io.barnabas.server.security.listener;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.ConfigStore.ConfigChangeListener;
import io.barnabas.metadata.ConfigEntity;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class UserCredentialsTest {
    private static final ScramMechanism SCRAM = ScramMechanism.SCRAM_SHA_256;

    /** Announces no changes, as during a lost session. */
    private static final class SilentStore implements ConfigStore {
        private final Map<ConfigEntity, Map<String, String>> users = new HashMap<>();
        private ConfigChangeListener listener;

        void put(String user, byte[] salt) {
            ScramCredential credential = ScramCredential.ofPassword(SCRAM, "password", salt, 4096);
            users.put(ConfigEntity.user(user), Map.of(SCRAM.mechanismName(), credential.encode()));
        }

        @Override
        public CompletableFuture<Map<String, String>> read(ConfigEntity entity) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Map<ConfigEntity, Map<String, String>>> readAll(String type) {
            return CompletableFuture.completedFuture(users);
        }

        @Override
        public CompletableFuture<Map<String, String>> alter(
                ConfigEntity entity, UnaryOperator<Map<String, String>> change) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void addListener(ConfigChangeListener added) {
            listener = added;
        }
    }

    @Test
    void shouldReadAllCredentialsAgainAfterALostSession() {
        // Given
        SilentStore store = new SilentStore();
        store.put("deleted", new byte[] {1});
        store.put("changed", new byte[] {1});
        UserCredentials credentials = new UserCredentials(store);
        credentials.start().join();
        assertNotNull(credentials.find("deleted", SCRAM));
        store.users.clear();
        store.users.put(new ConfigEntity("users/a%zz"), Map.of());
        store.put("changed", new byte[] {2});
        store.put("new@example.com", new byte[] {1});
        // When
        store.listener.onMissedChanges().join();
        // Then
        assertNull(credentials.find("deleted", SCRAM));
        assertArrayEquals(
                new byte[] {2}, credentials.find("changed", SCRAM).credential().salt());
        assertNotNull(credentials.find("new@example.com", SCRAM));
    }
}
