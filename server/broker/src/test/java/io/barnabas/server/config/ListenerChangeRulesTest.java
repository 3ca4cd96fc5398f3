package io.barnabas.server.config;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Apache's sentences were recorded from Apache Kafka 3.9.2. */
class ListenerChangeRulesTest {
    private static final BrokerConfigs BROKER = BrokerConfigs.of(Configs.config("broker.id=0;"
            + "listeners=PLAINTEXT://:1,EXTRA://:2;listener.security.protocol.map=PLAINTEXT:PLAINTEXT,EXTRA:PLAINTEXT,"
            + "MORE:SASL_PLAINTEXT,SAFE:SSL"));

    private static void change(String settings) {
        List<ConfigOp> ops = new ArrayList<>();
        Configs.map(settings).forEach((key, value) -> ops.add(new ConfigOp(key, ConfigOp.Type.SET, value)));
        ConfigChanges.alterBroker(BROKER, 0, "0", ops);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "listeners=PLAINTEXT://:1",
                "listeners=PLAINTEXT://:1,EXTRA://localhost:3",
                "listeners=PLAINTEXT://:1,EXTRA://:2,MORE://:3;listener.name.more.sasl.enabled.mechanisms=PLAIN",
                "advertised.listeners=PLAINTEXT://other:9,EXTRA://other:2",
                "advertised.listeners=PLAINTEXT://other:9",
                "listener.name.extra.max.connections=7;listeners=PLAINTEXT://:1,EXTRA://:3",
            })
    void shouldAcceptOtherListeners(String settings) {
        assertDoesNotThrow(() -> change(settings));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "listeners=EXTRA://:2|inter.broker.listener.name must be a listener name defined in"
                        + " advertised.listeners. Choose one of EXTRA",
                "listeners=PLAINTEXT://:1;advertised.listeners=PLAINTEXT://a:1,EXTRA://a:2|advertised.listeners listener"
                        + " names must be equal to or a subset of the ones defined in listeners. Found PLAINTEXT,EXTRA,"
                        + " but listeners has only PLAINTEXT",
                "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,EXTRA:SASL_PLAINTEXT|Security protocol cannot be"
                        + " updated for existing listener ListenerName(EXTRA)",
                "listeners=PLAINTEXT://:1,EXTRA://:3;listener.name.extra.sasl.enabled.mechanisms=PLAIN|Configs cannot be"
                        + " updated dynamically for existing listener ListenerName(EXTRA), restart broker or create a new"
                        + " listener for update",
                // Apache accepts this one, keeps the old port open, and announces the new one.
                "listeners=PLAINTEXT://:5,EXTRA://:2|The listener PLAINTEXT connects the brokers. Its address can only be"
                        + " changed in server.properties, with a restart of the broker.",
            })
    void shouldRefuseInApachesWords(String settings, String message) {
        ApiException refused = assertThrows(ApiException.class, () -> change(settings));

        assertEquals(message, refused.getMessage());
        assertEquals(Errors.INVALID_REQUEST, refused.error());
    }

    @ParameterizedTest
    @CsvSource({
        "listener.name.more.plain.sasl.jaas.config,without alice,sasl.jaas.config of PLAIN",
        "sasl.enabled.mechanisms,PLAIN,sasl.enabled.mechanisms of PLAIN",
        "listener.name.more.connections.max.reauth.ms,1000,connections.max.reauth.ms of PLAIN",
    })
    void shouldRefuseLoginSettingsThatAnOpenListenerWouldIgnore(String key, String value, String named) {
        BrokerConfigs broker = BrokerConfigs.of(Configs.config("broker.id=0;listeners=PLAINTEXT://:1,MORE://:2;"
                + "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,MORE:SASL_PLAINTEXT;"
                + "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256;listener.name.more.plain.sasl.jaas.config=with alice"));
        ConfigOp change = new ConfigOp(key, ConfigOp.Type.SET, value);

        ApiException refused =
                assertThrows(ApiException.class, () -> ConfigChanges.alterBroker(broker, 0, "0", List.of(change)));

        assertTrue(refused.getMessage().contains(named), refused.getMessage());
        assertFalse(refused.getMessage().contains("alice"));
        ConfigOp removal = new ConfigOp("listeners", ConfigOp.Type.SET, "PLAINTEXT://:1");
        assertDoesNotThrow(() -> ConfigChanges.alterBroker(broker, 0, "0", List.of(change, removal)));
    }

    @Test
    void shouldNameTheListenerWithoutAProtocol() {
        ApiException refused =
                assertThrows(ApiException.class, () -> change("listeners=PLAINTEXT://:1,EXTRA://:2,OTHER://:3"));

        assertTrue(refused.getMessage().contains("No security protocol defined for listener OTHER"));
    }

    @Test
    void shouldRefuseANewTlsListenerWithoutACertificate() {
        ApiException refused = assertThrows(ApiException.class, () -> change("listeners=PLAINTEXT://:1,SAFE://:3"));

        assertEquals(
                "The listener SAFE cannot use these TLS settings: A TLS listener needs a certificate: set"
                        + " ssl.keystore.location",
                refused.getMessage());
    }
}
