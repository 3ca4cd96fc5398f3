package io.barnabas.tools.kraft;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.files.SimVolume;
import io.barnabas.coordination.znode.ClusterIdZNode;
import io.barnabas.coordination.znode.ControllerEpochZNode;
import io.barnabas.metadata.KRaftExport;
import io.barnabas.storage.log.checkpoint.PartitionMetadataFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ends each step before and after each of its writes to files and znodes, and then repeats or undoes it. */
@Tag("slow")
class KilledExportTest extends FixtureTest {

    /** Each command waits for ZooKeeper's client to close, which sleeps for 100 ms. So the attempts run side by side. */
    private static final int THREADS = 8;

    private interface Scene {
        void play(StoppedFixture cluster, Attempt attempt) throws Exception;
    }

    /** One run of a scene, with a cluster of its own. */
    private final class Attempt {
        private final SimVolume volume = new SimVolume(Time.SYSTEM);
        private final StoppedFixture stopped;
        private final int killAt;
        private int steps;

        Attempt(int killAt) throws Exception {
            this.stopped = createClusterOn(volume);
            this.killAt = killAt;
            volume.setStepListener(() -> stopped.step.run());
        }

        /** Returns the number of steps that the command has tried. */
        int play(Scene scene) throws Exception {
            scene.play(stopped, this);
            return steps;
        }

        /** Runs a command that can write nothing more from the step {@code killAt} on. */
        void kill(Supplier<StoppedFixture.Run> command) {
            stopped.step = () -> {
                if (steps++ >= killAt) {
                    throw new IllegalStateException("Killed");
                }
            };
            StoppedFixture.Run run = command.get();
            stopped.step = () -> {};
            assertEquals(steps > killAt, run.status() != 0, run.output());
        }
    }

    private void atEachWrite(int minKills, Scene scene) throws Exception {
        int steps = new Attempt(Integer.MAX_VALUE).play(scene);
        assertTrue(steps >= minKills, "Only " + steps + " kills");
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            List<Future<Integer>> attempts = IntStream.range(0, steps)
                    .mapToObj(killAt -> threads.submit(() -> new Attempt(killAt).play(scene)))
                    .toList();
            for (int killAt = 0; killAt < steps; killAt++) {
                assertTrue(attempts.get(killAt).get() > killAt, "No kill at step " + killAt);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static Optional<KRaftExport> mark(StoppedFixture cluster) throws Exception {
        return ClusterIdZNode.decodeExport(cluster.get(ClusterIdZNode.PATH));
    }

    @Test
    void shouldRepeatTheCheckOfABroker() throws Exception {
        atEachWrite(4, (cluster, attempt) -> {
            cluster.put(ControllerEpochZNode.PATH, "4");
            attempt.kill(() -> cluster.broker(1, "--check", EXECUTE));

            cluster.broker(1, "--check", EXECUTE).succeeded();

            cluster.export("--lost", "2").succeeded();
        });
    }

    @Test
    void shouldRepeatTheExportOfTheMetadata() throws Exception {
        atEachWrite(25, (cluster, attempt) -> {
            attempt.kill(() -> cluster.export(EXECUTE));
            Map<String, String> left = cluster.files("");
            if (left.keySet().stream().anyMatch(name -> name.startsWith("out"))) {
                assertTrue(mark(cluster).isPresent(), "A controller has files, but brokers can start");
            }
            if (mark(cluster).filter(KRaftExport::isFinished).isEmpty()) {
                cluster.broker(1, EXECUTE).refused("not exported yet");
            }

            cluster.export(EXECUTE).succeeded();

            assertEquals(Set.of(1, 2), mark(cluster).orElseThrow().toUndo());
            Map<String, String> now = cluster.files("");
            left.keySet().removeIf(name -> name.endsWith(".tmp") || name.endsWith(".part"));
            left.forEach((name, content) -> assertEquals(content, now.get(name), name));
            assertEquals(4, cluster.files("out").size());
            assertEquals(
                    cluster.files("out/controller-7/__cluster_metadata-0"),
                    cluster.files("out/controller-8/__cluster_metadata-0"));
        });
    }

    @Test
    void shouldRepeatTheConversionOfABroker() throws Exception {
        atEachWrite(14, (cluster, attempt) -> {
            Map<String, String> before = cluster.files("broker1");
            Path log = cluster.logDir(1, 1).resolve("t-1");
            Files.delete(log.resolve(PartitionMetadataFile.NAME));
            cluster.export(EXECUTE).succeeded();
            cluster.broker(1, "--undo", EXECUTE).succeeded();
            attempt.kill(() -> cluster.broker(1, EXECUTE));
            if (new MetaFile(cluster.logDir(1, 0)).isForKRaft()) {
                assertEquals(Optional.of(StoppedFixture.TOPIC_ID), new PartitionMetadataFile(log).read());
                assertTrue(mark(cluster).orElseThrow().toUndo().contains(1));
            }

            cluster.broker(1, EXECUTE).succeeded();

            assertEquals(before.keySet(), cluster.files("broker1").keySet());
            assertTrue(
                    new MetaFile(cluster.logDir(1, 0)).isForKRaft() && new MetaFile(cluster.logDir(1, 1)).isForKRaft());
            cluster.broker(1, "--undo", EXECUTE).succeeded();
            assertEquals(before, cluster.files("broker1"));
        });
    }

    @Test
    void shouldUndoAKilledConversion() throws Exception {
        atEachWrite(10, (cluster, attempt) -> {
            Map<String, String> before = cluster.files("broker1");
            cluster.export(EXECUTE).succeeded();
            attempt.kill(() -> cluster.broker(1, EXECUTE));

            cluster.broker(1, "--undo", EXECUTE).succeeded();

            assertEquals(before, cluster.files("broker1"));
        });
    }

    @Test
    void shouldRepeatTheUndoOfABroker() throws Exception {
        atEachWrite(10, (cluster, attempt) -> {
            Map<String, String> before = cluster.files("broker1");
            cluster.export(EXECUTE).succeeded();
            cluster.broker(1, EXECUTE).succeeded();
            attempt.kill(() -> cluster.broker(1, "--undo", EXECUTE));
            assertTrue(mark(cluster).orElseThrow().toUndo().contains(1) || before.equals(cluster.files("broker1")));

            cluster.broker(1, "--undo", EXECUTE).succeeded();

            assertEquals(before, cluster.files("broker1"));
            assertEquals(Set.of(2), mark(cluster).orElseThrow().toUndo());
        });
    }

    @Test
    void shouldRepeatTheReleaseOfTheZnodes() throws Exception {
        atEachWrite(2, (cluster, attempt) -> {
            byte[] before = cluster.get(ClusterIdZNode.PATH);
            cluster.export(EXECUTE).succeeded();
            attempt.kill(() -> cluster.release("--lost", "1,2", "--controllers-deleted", EXECUTE));

            cluster.release("--lost", "1,2", "--controllers-deleted", EXECUTE).succeeded();

            assertArrayEquals(before, cluster.get(ClusterIdZNode.PATH));
            cluster.register(1);
        });
    }
}
