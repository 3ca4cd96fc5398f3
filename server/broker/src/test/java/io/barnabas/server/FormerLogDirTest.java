package io.barnabas.server;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ShellWord;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.storage.log.checkpoint.BrokerMetadataCheckpoint;
import io.barnabas.storage.log.checkpoint.MetaProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FormerLogDirTest {
    private static final String SHIPPED = "data/kafka-logs";

    @TempDir
    Path work;

    @BeforeEach
    void leaveDataBehind() throws IOException {
        store("former");
    }

    private void store(String dir) throws IOException {
        new BrokerMetadataCheckpoint(Files.createDirectories(work.resolve(dir))).write(MetaProperties.of(0, "ours"));
    }

    private void start(int brokerId, String clusterId, String dir) {
        KafkaConfig config = KafkaConfig.of(Map.of(
                "zookeeper.connect", "localhost:2181",
                "broker.id", Integer.toString(brokerId),
                "log.dirs", work.resolve(dir).toString()));
        FormerLogDir.throwIfLeftBehind(config, clusterId, work.resolve("data"), work.resolve("former"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1})
    void shouldRefuseToStartEmptyBesideItsData(int brokerId) {
        var e = assertThrows(StartupException.class, () -> start(brokerId, "ours", SHIPPED));

        String command =
                "\nmv " + ShellWord.quote(work.resolve("former")) + " " + ShellWord.quote(work.resolve(SHIPPED)) + "\n";
        assertTrue(e.getMessage().contains(command), e.getMessage());
    }

    @Test
    void shouldRemoveAnEmptyTargetBeforeTheMove() throws IOException {
        Path dir = Files.createDirectories(work.resolve(SHIPPED));

        var e = assertThrows(StartupException.class, () -> start(0, "ours", SHIPPED));

        assertTrue(e.getMessage().contains("\nrmdir " + ShellWord.quote(dir) + " && mv "), e.getMessage());
    }

    @ParameterizedTest
    @CsvSource({"1, ours, " + SHIPPED, "0, another, " + SHIPPED, "0, ours, elsewhere"})
    void shouldStartAnotherBrokerOrWithAnOperatorsDirectory(int brokerId, String clusterId, String dir) {
        assertDoesNotThrow(() -> start(brokerId, clusterId, dir));
    }

    @Test
    void shouldStartAfterTheDataWasCopied() throws IOException {
        store(SHIPPED);

        assertDoesNotThrow(() -> start(0, "ours", SHIPPED));
    }
}
