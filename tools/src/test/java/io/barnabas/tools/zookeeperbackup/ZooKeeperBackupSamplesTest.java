package io.barnabas.tools.zookeeperbackup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Samples;
import io.barnabas.coordination.znode.UnconfirmedZNode;
import io.barnabas.coordination.zookeeper.Znode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the files and znodes that the {@code zookeeper-backup.sh} of an earlier commit has written. */
class ZooKeeperBackupSamplesTest {
    private static final String CLUSTER = "FZcszzvpTUuf3XExEIsdAA";

    @Test
    void shouldKeepTheBackup(@TempDir Path dir) throws IOException {
        // Given
        Path sample = Samples.FIRST.path("zookeeper.backup");

        // When
        Backup backup = Backup.read(sample);
        backup.write(dir.resolve("again"));

        // Then
        assertEquals(new Backup.Header(CLUSTER, 1799433381033L, Set.of(1)), backup.header());
        Znode group = backup.znodes().get("/barnabas/config/groups/billing");
        assertEquals(
                "{\"version\":1,\"config\":{\"consumer.session.timeout.ms\":\"50000\"}}",
                new String(group.data(), UTF_8));
        assertEquals(List.of(new Znode.Permission("world", "anyone", 31)), group.acl());
        assertEquals(2, backup.znodes().get("/controller_epoch").version());
        assertEquals(Files.readString(sample), Files.readString(dir.resolve("again")));
    }

    @Test
    void shouldKeepTheInventory() throws IOException {
        // Given
        Path sample = Samples.FIRST.path("broker-1.inventory");
        var again = new ByteArrayOutputStream();

        // When
        Inventory inventory = Inventory.read(sample);
        inventory.write(again);

        // Then
        assertEquals(CLUSTER, inventory.broker().clusterId());
        assertEquals(3421178650960486386L, inventory.broker().progress());
        assertEquals(
                List.of("cards to 1", "orders to 5"),
                inventory.logs().stream()
                        .filter(Inventory.Log::encrypted)
                        .map(log -> log.topic() + " to " + log.end().offset())
                        .toList());
        assertEquals(Files.readString(sample), again.toString(UTF_8));
    }

    @Test
    void shouldKeepTheZnodesOfARetentionFreeze() throws IOException {
        // Given
        Map<String, byte[]> znodes = Samples.FIRST.znodes("znodes.txt");
        byte[] stored = znodes.get(UnconfirmedZNode.disksPath("payments"));

        // When
        BrokerDefaults defaults = BrokerDefaults.read(path -> Optional.ofNullable(znodes.get(path)));
        DiskSummary summary = JsonLines.decode(stored, DiskSummary.class);

        // Then
        assertEquals(List.of("-1"), defaults.values("retention.ms").toList());
        assertArrayEquals(znodes.get(UnconfirmedZNode.DISKS), JsonLines.encode(defaults));
        assertEquals(List.of(443L), summary.partitionBytes());
        assertEquals(371, summary.kept().bytes());
        assertArrayEquals(stored, JsonLines.encode(summary));
    }
}
