package io.barnabas.server;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.storage.log.checkpoint.BrokerMetadataCheckpoint;
import io.barnabas.storage.log.checkpoint.MetaProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BrokerIdentityTest {
    @Test
    void shouldFoundAClusterOnlyWithoutData(@TempDir Path dir) throws IOException {
        // Given
        BrokerIdentity.remembered(List.of(dir)).throwIfInAnyCluster();

        // When
        new BrokerMetadataCheckpoint(dir).write(MetaProperties.of(1, "ours"));

        // Then
        String message = assertThrows(
                        StartupException.class, BrokerIdentity.remembered(List.of(dir))::throwIfInAnyCluster)
                .getMessage();
        assertTrue(message.contains("chroot") && message.contains("mounted"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"version=0\nbroker.id=2", "version=0\ncluster.id=other", "version=0\nbroker.id=x", "vers"})
    void shouldRefuseADirectoryThatMayBeAnotherBrokers(String content, @TempDir Path dir) throws IOException {
        // Given
        Files.writeString(dir.resolve(BrokerMetadataCheckpoint.NAME), content);

        // When, then
        assertThrows(StartupException.class, () -> {
            BrokerIdentity identity = BrokerIdentity.remembered(List.of(dir));
            identity.throwIfOtherCluster("ours");
            identity.brokerId(1, () -> 1);
        });
    }
}
