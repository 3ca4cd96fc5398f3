package io.barnabas.plugins.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigProviders;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProviderLoaderTest {
    private static final List<String> CALLS = new CopyOnWriteArrayList<>();

    public static final class Vault implements ConfigProvider {
        @Override
        public void configure(Map<String, ?> parameters) {
            CALLS.add("configure " + parameters);
            if (!parameters.get("token").equals("right")) {
                throw new IllegalArgumentException("wrong token hunter2");
            }
        }

        @Override
        public ConfigData get(String path) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ConfigData get(String path, Set<String> keys) {
            CALLS.add("get " + path + " " + new TreeSet<>(keys));
            if (path.equals("broken")) {
                throw new IllegalStateException("cannot parse hunter2");
            }
            while (path.equals("slow") && !Thread.interrupted()) {
                LockSupport.park();
            }
            return new ConfigData(Map.of("user", "ann", "password", "secret"));
        }

        @Override
        public void close() {
            CALLS.add("close");
        }
    }

    @BeforeEach
    void forgetCalls() {
        CALLS.clear();
    }

    private static String resolve(String token, String value) {
        return ConfigProviders.resolve(Map.of(
                        "config.providers",
                        "v",
                        "config.providers.v.class",
                        Vault.class.getName(),
                        "config.providers.v.param.token",
                        token,
                        "key",
                        value))
                .get("key");
    }

    @Test
    void shouldAskOnceForAllKeysOfAPathAndClose() {
        assertEquals("ann secret ${v:db:other}", resolve("right", "${v:db:user} ${v:db:password} ${v:db:other}"));
        assertEquals(List.of("configure {token=right}", "get db [other, password, user]", "close"), CALLS);
    }

    @ParameterizedTest
    @CsvSource({"wrong, db, configure()", "right, broken, get()"})
    void shouldNameTheClassButNoSecretAndClose(String token, String path, String method) {
        ConfigException failure = assertThrows(ConfigException.class, () -> resolve(token, "${v:" + path + ":user}"));

        assertTrue(failure.getMessage().contains(Vault.class.getName() + " failed in " + method), failure::toString);
        assertFalse(failure.getMessage().contains("hunter2"), failure::toString);
        assertNull(failure.getCause());
        assertEquals("close", CALLS.get(CALLS.size() - 1));
    }

    @Test
    void shouldNotWaitForEver() {
        ConfigProviders.Provider provider =
                new ProviderLoader(2000).load("setting", Vault.class.getName(), Map.of("token", "right"));

        ConfigException failure = assertThrows(ConfigException.class, () -> provider.get("slow", Set.of("user")));

        assertTrue(failure.getMessage().contains("did not return from get()"), failure::toString);
    }
}
