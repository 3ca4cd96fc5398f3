package io.barnabas.tools.kraft;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.coordination.znode.ClusterIdZNode;
import io.barnabas.coordination.znode.ControllerEpochZNode;
import io.barnabas.metadata.KRaftExport;
import io.barnabas.storage.log.checkpoint.PartitionMetadataFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Ends each step before and after each of its writes to files and znodes, and then repeats or undoes it. */
class KilledExportTest extends FixtureTest {

    private interface Scene {
        /** Returns whether the command was killed. */
        boolean play(int killAt) throws Exception;
    }

    private void atEachWrite(int minKills, Scene scene) throws Exception {
        int kills = 0;
        while (scene.play(kills)) {
            kills++;
            createCluster();
        }
        assertTrue(kills >= minKills, "Only " + kills + " kills");
    }

    /** Runs a command that can write nothing more from this step on. Returns whether it got that far. */
    private boolean kill(int killAt, Supplier<StoppedFixture.Run> command) {
        AtomicInteger steps = new AtomicInteger();
        cluster.step = () -> {
            if (steps.getAndIncrement() >= killAt) {
                throw new IllegalStateException("Killed");
            }
        };
        StoppedFixture.Run run = command.get();
        cluster.step = () -> {};
        boolean isKilled = steps.get() > killAt;
        assertEquals(isKilled, run.status() != 0, run.output());
        return isKilled;
    }

    private Optional<KRaftExport> mark() throws Exception {
        return ClusterIdZNode.decodeExport(cluster.get(ClusterIdZNode.PATH));
    }

    @Test
    void shouldRepeatTheCheckOfABroker() throws Exception {
        atEachWrite(4, killAt -> {
            cluster.put(ControllerEpochZNode.PATH, "4");
            boolean isKilled = kill(killAt, () -> cluster.broker(1, "--check", EXECUTE));

            cluster.broker(1, "--check", EXECUTE).succeeded();

            cluster.export("--lost", "2").succeeded();
            return isKilled;
        });
    }

    @Test
    void shouldRepeatTheExportOfTheMetadata() throws Exception {
        atEachWrite(25, killAt -> {
            boolean isKilled = kill(killAt, () -> cluster.export(EXECUTE));
            Map<String, String> left = cluster.files("");
            if (left.keySet().stream().anyMatch(name -> name.startsWith("out"))) {
                assertTrue(mark().isPresent(), "A controller has files, but brokers can start");
            }
            if (mark().filter(KRaftExport::isFinished).isEmpty()) {
                cluster.broker(1, EXECUTE).refused("not exported yet");
            }

            cluster.export(EXECUTE).succeeded();

            assertEquals(Set.of(1, 2), mark().orElseThrow().toUndo());
            Map<String, String> now = cluster.files("");
            left.keySet().removeIf(name -> name.endsWith(".tmp") || name.endsWith(".part"));
            left.forEach((name, content) -> assertEquals(content, now.get(name), name));
            assertEquals(4, cluster.files("out").size());
            assertEquals(
                    cluster.files("out/controller-7/__cluster_metadata-0"),
                    cluster.files("out/controller-8/__cluster_metadata-0"));
            return isKilled;
        });
    }

    @Test
    void shouldRepeatTheConversionOfABroker() throws Exception {
        atEachWrite(14, killAt -> {
            Map<String, String> before = cluster.files("broker1");
            Path log = cluster.logDir(1, 1).resolve("t-1");
            Files.delete(log.resolve(PartitionMetadataFile.NAME));
            cluster.export(EXECUTE).succeeded();
            cluster.broker(1, "--undo", EXECUTE).succeeded();
            boolean isKilled = kill(killAt, () -> cluster.broker(1, EXECUTE));
            if (new MetaFile(cluster.logDir(1, 0)).isForKRaft()) {
                assertEquals(Optional.of(StoppedFixture.TOPIC_ID), new PartitionMetadataFile(log).read());
                assertTrue(mark().orElseThrow().toUndo().contains(1));
            }

            cluster.broker(1, EXECUTE).succeeded();

            assertEquals(before.keySet(), cluster.files("broker1").keySet());
            assertTrue(
                    new MetaFile(cluster.logDir(1, 0)).isForKRaft() && new MetaFile(cluster.logDir(1, 1)).isForKRaft());
            cluster.broker(1, "--undo", EXECUTE).succeeded();
            assertEquals(before, cluster.files("broker1"));
            return isKilled;
        });
    }

    @Test
    void shouldUndoAKilledConversion() throws Exception {
        atEachWrite(10, killAt -> {
            Map<String, String> before = cluster.files("broker1");
            cluster.export(EXECUTE).succeeded();
            boolean isKilled = kill(killAt, () -> cluster.broker(1, EXECUTE));

            cluster.broker(1, "--undo", EXECUTE).succeeded();

            assertEquals(before, cluster.files("broker1"));
            return isKilled;
        });
    }

    @Test
    void shouldRepeatTheUndoOfABroker() throws Exception {
        atEachWrite(10, killAt -> {
            Map<String, String> before = cluster.files("broker1");
            cluster.export(EXECUTE).succeeded();
            cluster.broker(1, EXECUTE).succeeded();
            boolean isKilled = kill(killAt, () -> cluster.broker(1, "--undo", EXECUTE));
            assertTrue(mark().orElseThrow().toUndo().contains(1) || before.equals(cluster.files("broker1")));

            cluster.broker(1, "--undo", EXECUTE).succeeded();

            assertEquals(before, cluster.files("broker1"));
            assertEquals(Set.of(2), mark().orElseThrow().toUndo());
            return isKilled;
        });
    }

    @Test
    void shouldRepeatTheReleaseOfTheZnodes() throws Exception {
        atEachWrite(2, killAt -> {
            byte[] before = cluster.get(ClusterIdZNode.PATH);
            cluster.export(EXECUTE).succeeded();
            boolean isKilled = kill(killAt, () -> cluster.release("--lost", "1,2", "--controllers-deleted", EXECUTE));

            cluster.release("--lost", "1,2", "--controllers-deleted", EXECUTE).succeeded();

            assertArrayEquals(before, cluster.get(ClusterIdZNode.PATH));
            cluster.register(1);
            return isKilled;
        });
    }
}
