package io.barnabas.feature.share.deadletter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Samples;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.config.keys.DeadLetterConfigs;
import io.barnabas.server.security.KafkaPrincipal;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class GrantSamplesTest {
    @Test
    void shouldKeepTheGrantInTheSettingsOfAGroup() throws IOException {
        // Given
        ConfigEntity group = ConfigEntity.group("workers");
        byte[] znode = Samples.SECOND.znodes("rare-znodes.txt").get(ConfigZNode.path(group));
        var grant = new DeadLetterGrant(
                SecurityProtocol.SASL_SSL,
                "CLIENTS",
                InetAddress.getByName("192.0.2.7"),
                List.of("jobs", "orders"),
                KafkaPrincipal.parse("User:alice"));

        // When
        String stored = ConfigZNode.decode(group, znode).get(DeadLetterConfigs.GRANT);

        // Then
        assertEquals(grant, DeadLetterGrant.decode(stored));
        assertEquals(stored, grant.encode());
    }
}
