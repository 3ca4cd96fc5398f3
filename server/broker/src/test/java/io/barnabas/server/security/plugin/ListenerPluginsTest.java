package io.barnabas.server.security.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.config.ConfigException;
import io.barnabas.server.config.KafkaConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListenerPluginsTest {
    private static final String HANDLER = "sasl.server.callback.handler.class";
    private static final String CLASS = "org.acme.Mine";

    private static ListenerPlugins plugins(String key) {
        return new ListenerPlugins(KafkaConfig.of(Map.of("zookeeper.connect", "zk:2181", key, CLASS)), "A", null);
    }

    private static void assertRefused(String text, Executable load) {
        String message = assertThrows(ConfigException.class, load).getMessage();
        assertTrue(message.contains(text) && message.contains(CLASS), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "plain.", "listener.name.a.", "listener.name.A.PLAIN."})
    void shouldRefuseAHandlerThatApacheIgnores(String prefix) {
        assertRefused("Rename the setting to listener.name.a.plain." + HANDLER, () -> plugins(prefix + HANDLER)
                .loadHandler("PLAIN"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"listener.name.b.plain.", "listener.name.a.scram-sha-256."})
    void shouldNotUseTheHandlerOfAnotherListenerOrMechanism(String prefix) {
        ListenerPlugins plugins = plugins(prefix + HANDLER);

        assertEquals(Optional.empty(), plugins.loadHandler("PLAIN"));
        assertFalse(plugins.takePartIn("PLAIN"));
    }

    @Test
    void shouldRefuseABuilderThatApacheIgnores() {
        assertRefused("has no effect", plugins("listener.name.A.principal.builder.class")::loadBuilder);
    }

    @Test
    void shouldRefusePluginsForKerberos() {
        String prefix = "listener.name.a.gssapi.";
        assertRefused("GSSAPI works only", () -> plugins(prefix + HANDLER).loadHandler("GSSAPI"));
        assertRefused(
                "GSSAPI works only", () -> plugins(prefix + "sasl.login.class").runModules("GSSAPI", List.of()));
        assertRefused("GSSAPI works only", () -> plugins("sasl.client.callback.handler.class")
                .toOtherBrokers("GSSAPI", List.of()));
    }

    @Test
    void shouldSayHowToInstallTheComponent() {
        assertRefused("install-component.sh plugins", () -> plugins("listener.name.a.plain.sasl.login.class")
                .toOtherBrokers("PLAIN", List.of()));
    }
}
