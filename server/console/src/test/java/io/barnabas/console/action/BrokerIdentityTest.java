package io.barnabas.console.action;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.server.config.KafkaConfig;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerIdentityTest {
    @ParameterizedTest
    @CsvSource({"SASL_SSL, SSL, SCRAM_SHA_512, follower", "SSL, SASL_SSL, SCRAM_SHA_512, controller", "SSL, SSL, ,"})
    void shouldFindTheScramUserOfEachListenerBetweenBrokers(
            String interBroker, String controlPlane, ScramMechanism mechanism, String user) {
        String login = "org.apache.kafka.common.security.scram.ScramLoginModule required password=p username=";
        KafkaConfig config = KafkaConfig.of(Map.of(
                "zookeeper.connect", "host:2181",
                "listeners", "INNER://host:1,CONTROL://host:2",
                "listener.security.protocol.map", "INNER:" + interBroker + ",CONTROL:" + controlPlane,
                "inter.broker.listener.name", "INNER",
                "control.plane.listener.name", "CONTROL",
                "sasl.enabled.mechanisms", "SCRAM-SHA-512",
                "sasl.mechanism.inter.broker.protocol", "SCRAM-SHA-512",
                "listener.name.inner.scram-sha-512.sasl.jaas.config", login + "follower;",
                "listener.name.control.scram-sha-512.sasl.jaas.config", login + "controller;"));

        BrokerIdentity identity = BrokerIdentity.of(config, Set.of(), Set.of());

        assertEquals(mechanism, identity.scram());
        assertEquals(user == null ? Set.of() : Set.of(user), identity.scramUsers());
    }
}
