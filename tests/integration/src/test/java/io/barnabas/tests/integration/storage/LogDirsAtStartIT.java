package io.barnabas.tests.integration.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a broker does with log directories that it cannot use. */
@Tag("slow")
class LogDirsAtStartIT {
    @TempDir
    Path work;

    @Test
    @Tag("thorough")
    void shouldStartWithTheDirectoriesThatWork() throws IOException {
        // Given: failures that also stop root, who ignores permissions
        Path noFolder = Installation.write(work.resolve("no-folder"));
        Path unreadable = work.resolve("unreadable");
        Files.createDirectories(unreadable.resolve("meta.properties"));
        Path unwritable = work.resolve("unwritable");
        Files.createDirectories(unwritable.resolve("meta.properties.tmp/in-the-way"));
        Path good = work.resolve("good");

        // When
        try (LocalCluster cluster =
                LocalCluster.started(work, "log.dirs=" + noFolder + "," + unreadable + "," + unwritable + "," + good)) {
            RunningProcess create = cluster.tool("kafka-topics.sh", "--create", "--topic", "t", "--partitions", "3");

            // Then
            assertEquals(0, create.awaitExit(LocalCluster.START_LIMIT), create.transcript());
            Await.until(
                    "all partitions are in the good directory",
                    LocalCluster.START_LIMIT,
                    () -> Stream.of("t-0", "t-1", "t-2").allMatch(name -> Files.exists(good.resolve(name))),
                    cluster.broker()::transcript);
            assertTrue(Files.exists(good.resolve("meta.properties")));
        }
    }

    @Test
    void shouldLeaveTheFilesOfATieredTopicAlone() throws IOException {
        try (LocalCluster cluster = new LocalCluster(work)) {
            // Given: what a broker of Apache Kafka leaves behind
            cluster.startZooKeeper();
            String settings = "{\"version\":1,\"config\":{\"remote.storage.enable\":\"true\"}}";
            Installation.runWithInput(
                    work,
                    "create /config\ncreate /config/topics\ncreate /config/topics/t " + settings + "\n",
                    "zookeeper-shell.sh",
                    cluster.zooKeeperAddress());
            Path partition = Files.createDirectories(cluster.dataDir().resolve("t-0"));

            // When
            RunningProcess broker = cluster.launchBroker();

            // Then
            assertEquals(1, broker.awaitExit(LocalCluster.START_LIMIT), broker.transcript());
            assertTrue(broker.said("The topic t has remote.storage.enable=true"), broker.transcript());
            try (Stream<Path> files = Files.walk(cluster.dataDir())) {
                assertEquals(List.of(cluster.dataDir(), partition), files.toList());
            }
        }
    }
}
