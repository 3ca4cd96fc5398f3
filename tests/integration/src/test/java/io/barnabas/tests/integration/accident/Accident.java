package io.barnabas.tests.integration.accident;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Place;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** The steps of an accident. They work with both products, so they wait only for what both do. */
enum Accident {
    /** The backup names a replica that has deleted its log since, and not the one that has the records. */
    ZOOKEEPER_RESTORED_FROM_BEFORE_A_MOVE(false) {
        @Override
        void happen(Scene scene) throws IOException {
            scene.start(1, 2, 3);
            scene.create(List.of(List.of(1, 2)));
            scene.backUpZooKeeper();
            scene.move(3, 2);
            scene.allow(() -> scene.log(1, 0).isEmpty());
            scene.write();
            scene.restoreZooKeeper();
            scene.start(1);
            scene.start(2, 3);
            scene.allow(() -> scene.log(3, 0).isEmpty());
        }
    },
    ZOOKEEPER_RESTORED_FROM_BEFORE_ELECTIONS {
        @Override
        void happen(Scene scene) throws IOException {
            scene.usual().backUpZooKeeper();
            for (int id : List.of(1, 2, 3)) {
                scene.stop(id);
                scene.write();
                scene.start(id);
                scene.awaitInSync(3);
            }
            scene.stop(1);
            scene.write();
            scene.restoreZooKeeper();
            scene.start(1);
            scene.start(2, 3);
        }
    },
    /** The operator creates the topic again, and it gets another id than its logs have. */
    ZOOKEEPER_RESTORED_FROM_BEFORE_THE_TOPIC(false) {
        @Override
        void happen(Scene scene) throws IOException {
            scene.start(1, 2, 3);
            scene.backUpZooKeeper();
            scene.create(List.of(List.of(1, 2, 3)));
            scene.restoreZooKeeper();
            scene.start(1, 2, 3);
            scene.createWithoutWaiting(List.of(1, 2, 3));
        }
    },
    ZOOKEEPER_STARTS_EMPTY {
        @Override
        void happen(Scene scene) throws Exception {
            scene.usual().zooKeeper.kill(1);
            Folders.delete(scene.zooKeeper.dataDir(1));
            scene.zooKeeper.restart(1);
            scene.writeFor(Scene.SESSION.multipliedBy(3));
            assertEquals(List.of(), scene.zooKeeper.children("/brokers/ids"));
        }
    },
    /** The broker that is restarted meanwhile must leave nothing that the others take for their cluster. */
    ZOOKEEPER_EMPTY_FOR_A_WHILE {
        @Override
        void happen(Scene scene) throws IOException {
            Path data = scene.usual().zooKeeper.dataDir(1);
            scene.zooKeeper.kill(1);
            Path volume = Files.move(data, scene.work.resolve("volume"));
            scene.zooKeeper.restart(1);
            scene.kill(3);
            scene.start(3);
            scene.writeFor(Scene.SESSION.multipliedBy(2));
            scene.zooKeeper.kill(1);
            Folders.copy(volume, data);
            scene.zooKeeper.restart(1);
            scene.kill(3);
            scene.start(3);
        }
    },
    /** The first broker to return has lost the end of a log. */
    MACHINE_NEVER_RETURNS_AFTER_A_POWER_CUT {
        @Override
        void happen(Scene scene) throws IOException {
            scene.usual().kill(1, 2, 3);
            // As after a restart of the machine, nothing shows that the page cache has survived.
            Files.delete(scene.disk(1, "a").resolve(".lock"));
            try (FileChannel log = FileChannel.open(segments(scene, 1).get(0), StandardOpenOption.WRITE)) {
                log.truncate(log.size() / 2);
            }
            scene.start(1);
            scene.start(2);
        }
    },
    DISK_NEVER_RETURNS_AFTER_A_POWER_CUT {
        @Override
        void happen(Scene scene) throws IOException {
            scene.usual().kill(1, 2, 3);
            Folders.delete(scene.disk(3, "b"));
            Files.createFile(scene.disk(3, "b"));
            scene.start(1, 2, 3);
        }
    },
    BROKERS_STOP_AND_START_IN_THE_SAME_ORDER {
        @Override
        void happen(Scene scene) {
            scene.usual().stop(3, 2);
            scene.write(0, 1);
            scene.stop(1);
            scene.start(3, 2);
            scene.writeFor(Duration.ofSeconds(3));
            scene.start(1);
        }
    },
    OLDEST_SEGMENT_OF_THE_LEADER_VANISHES {
        @Override
        void happen(Scene scene) throws IOException {
            restartWithManySegments(scene);
            Files.delete(segments(scene, 1).get(0));
        }
    },
    MIDDLE_SEGMENT_OF_THE_LEADER_VANISHES {
        @Override
        void happen(Scene scene) throws IOException {
            restartWithManySegments(scene);
            Files.delete(segments(scene, 1).get(2));
        }
    },
    TOPIC_CREATED_AGAIN_BESIDE_ITS_OLD_FOLDER {
        @Override
        void happen(Scene scene) {
            scene.start(1, 2, 3);
            scene.create(List.of(List.of(1, 3)));
            scene.stop(3);
            scene.move(1, 2);
            scene.delete();
            scene.start(3);
            scene.createWithoutWaiting(List.of(3, 1, 2));
        }
    },
    /** The broker copies the logs again, and has them twice when the setting is right again. */
    LOG_DIRECTORY_FORGOTTEN_FOR_ONE_RUN {
        @Override
        void happen(Scene scene) {
            scene.usual().stop(1);
            scene.startWith(1, "log.dirs=" + scene.disk(1, "a"));
            scene.awaitInSync(3);
            scene.write();
            scene.stop(1);
            scene.start(1);
        }
    },
    DISKS_SWAPPED_BETWEEN_BROKERS {
        @Override
        void happen(Scene scene) throws IOException {
            scene.usual().stop(1, 2);
            Folders.swap(scene.disk(1, "a"), scene.disk(2, "a"));
            scene.start(1, 2);
            scene.tryToWrite();
            scene.stop(1, 2);
            Folders.swap(scene.disk(1, "a"), scene.disk(2, "a"));
            scene.start(1, 2);
        }
    },
    /** The clone starts beside the original, with its id and an older copy of its logs. */
    MACHINE_CLONED {
        @Override
        void happen(Scene scene) throws IOException {
            Folders.copy(scene.usual().disks(1), scene.disks(4));
            scene.write();
            scene.startWith(4, "broker.id=1");
            scene.writeFor(Scene.SESSION);
            scene.kill(4);
        }
    },
    /** The broker is the last in-sync replica, and its snapshot is of a clean stop. */
    DISKS_RESTORED_FROM_A_SNAPSHOT {
        @Override
        void happen(Scene scene) throws IOException {
            scene.usual().stop(1);
            Folders.copy(scene.disks(1), scene.work.resolve("snapshot"));
            scene.start(1);
            scene.awaitInSync(3);
            scene.write();
            scene.stop(3, 2, 1);
            Folders.copy(scene.work.resolve("snapshot"), scene.disks(1));
            scene.start(1);
            scene.start(2, 3);
        }
    },
    WRONG_BROKER_ID {
        @Override
        void happen(Scene scene) {
            scene.usual().stop(2, 3);
            scene.startWith(3, "broker.id=2");
            scene.tryToWrite();
            scene.stop(3);
            scene.start(2, 3);
        }
    },
    WRONG_CHROOT {
        @Override
        void happen(Scene scene) {
            scene.usual().stop(1);
            scene.startWith(1, "zookeeper.connect=" + scene.zooKeeper.connect() + "/other");
            scene.write();
            scene.stop(1, 2);
            scene.start(1);
        }
    },
    /** All machines boot without their volumes, and the brokers create empty logs below the mount points. */
    VOLUMES_NOT_MOUNTED {
        @Override
        void happen(Scene scene) throws IOException {
            scene.usual().stop(1, 2, 3);
            for (int id : List.of(1, 2, 3)) {
                Files.move(scene.disks(id), scene.work.resolve("volume-" + id));
            }
            scene.start(1, 2, 3);
            scene.allow(() -> scene.log(1, 0).isPresent());
            scene.stop(1, 2, 3);
            for (int id : List.of(1, 2, 3)) {
                Folders.copy(scene.work.resolve("volume-" + id), scene.disks(id));
            }
            scene.start(1, 2, 3);
        }
    },
    /** A popular cure for a broker that does not start. */
    META_PROPERTIES_AND_CHECKPOINTS_DELETED {
        @Override
        void happen(Scene scene) throws IOException {
            scene.usual().stop(1, 2, 3);
            for (int id : List.of(1, 2, 3)) {
                for (Path file : Folders.tree(scene.disks(id))) {
                    if (file.getFileName()
                            .toString()
                            .matches("meta\\.properties|.*-checkpoint|\\.kafka_cleanshutdown")) {
                        Files.delete(file);
                    }
                }
            }
            scene.start(1, 2, 3);
        }
    },
    /** To free a full disk. */
    FOLDER_OF_A_PARTITION_DELETED_UNDER_THE_LEADER {
        @Override
        void happen(Scene scene) throws IOException {
            Folders.delete(scene.usual().log(1, 0).orElseThrow());
            scene.writeFor(Duration.ofSeconds(3));
            scene.stop(1);
            scene.start(1);
        }
    },
    /** Two days forward and then four back, on all machines. It needs Debian's libfaketime. */
    CLOCK_JUMPS {
        @Override
        Place place(Path work) throws IOException {
            Optional<Path> library;
            try (Stream<Path> found =
                    Files.find(Path.of("/usr/lib"), 3, (file, kind) -> file.endsWith("libfaketimeMT.so.1"))) {
                library = found.findAny();
            }
            assumeTrue(library.isPresent(), "libfaketime is not installed");
            return new Place(
                    Place.LOOPBACK.host(),
                    List.of(
                            "env",
                            "LD_PRELOAD=" + library.get(),
                            "FAKETIME_TIMESTAMP_FILE=" + Installation.write(work.resolve("clock"), "+0"),
                            "FAKETIME_CACHE_DURATION=1",
                            "FAKETIME_DONT_FAKE_MONOTONIC=1",
                            "FAKETIME_FORCE_MONOTONIC_FIX=0"));
        }

        @Override
        void happen(Scene scene) {
            scene.usual();
            for (String offset : List.of("+2d", "-2d")) {
                Installation.write(scene.work.resolve("clock"), offset);
                scene.writeFor(Scene.SESSION);
            }
            scene.kill(1);
        }
    };

    /** Whether our brokers serve all partitions with all their records afterwards. Otherwise they only keep the records. */
    final boolean isRepaired;

    Accident() {
        this(true);
    }

    Accident(boolean isRepaired) {
        this.isRepaired = isRepaired;
    }

    abstract void happen(Scene scene) throws Exception;

    Place place(Path work) throws IOException {
        return Place.LOOPBACK;
    }

    /** Leaves broker 1 as the leader of partition 0, with segments that it has not read since its start. */
    private static void restartWithManySegments(Scene scene) {
        scene.usual();
        try (ClusterAdmin admin = new ClusterAdmin(scene.cluster)) {
            var small = new AlterConfigOp(new ConfigEntry("segment.bytes", "1000"), AlterConfigOp.OpType.SET);
            var topic = new ConfigResource(ConfigResource.Type.TOPIC, Partitions.TOPIC);
            ClusterAdmin.get(admin.admin()
                    .incrementalAlterConfigs(Map.of(topic, List.of(small)))
                    .all());
            Await.until("there are five segments", Scene.LIMIT, () -> {
                scene.write(0, -1);
                return segments(scene, 1).size() >= 5;
            });
            scene.stop(1);
            scene.start(1);
            admin.awaitInSync(Partitions.TOPIC, 3);
            admin.electPreferred(Partitions.TOPIC);
        }
    }

    /** The segments of partition 0, oldest first. */
    private static List<Path> segments(Scene scene, int broker) throws IOException {
        return Folders.tree(scene.log(broker, 0).orElseThrow()).stream()
                .filter(file -> file.toString().endsWith(".log"))
                .toList();
    }
}
