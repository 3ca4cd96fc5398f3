package io.barnabas.tools.doctor;

import io.barnabas.common.Time;
import io.barnabas.common.config.DataFolder;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.startup.Folders;
import io.barnabas.storage.log.checkpoint.BrokerMetadataCheckpoint;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.space.DiskSpace;
import io.barnabas.storage.space.FileDescriptors;
import io.barnabas.storage.space.Volume;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the log directories of a broker that may be using them. It opens no segment and no lock file. */
final class LogDirCheck {
    private final KafkaConfig config;
    private long partitions;
    private long segments;

    LogDirCheck(KafkaConfig config) {
        this.config = config;
    }

    /**
     * Checks that the data does not depend on an installation, because the next release has a {@code data/} of its own, and Apache Kafka
     * takes the placeholder for a relative path. It is only a warning if this installation already runs the broker.
     *
     * @param written the settings with their placeholders
     */
    void installation(Map<String, String> written, List<Finding> findings) {
        String fix =
                "Before an upgrade or a rollback, move data/ and write absolute paths, also for ZooKeeper and Connect:"
                        + " see \"Move the data out of the installation\" in docs/operate/restart-and-upgrade.md.";
        Optional<Path> own = DataFolder.path();
        boolean isOwn = own.isPresent()
                && config.logDirs().stream()
                        .anyMatch(dir -> Folders.isInside(dir, own.get())
                                && Files.exists(dir.resolve(BrokerMetadataCheckpoint.NAME)));
        List<String> problems = new ArrayList<>();
        written.forEach((key, value) -> {
            if (value.contains(DataFolder.PLACEHOLDER)) {
                problems.add(key + " has " + DataFolder.PLACEHOLDER
                        + ", which is another directory in each release, and unknown to Apache Kafka");
            }
        });
        if (problems.isEmpty()) {
            config.logDirs().stream()
                    .filter(dir -> Files.exists(dir.resolve("../../bin/barnabas"))
                            && Folders.isInside(dir, dir.resolve("../../data")))
                    .forEach(dir -> problems.add(dir + " is inside an installation, which an upgrade replaces"));
        }
        problems.forEach(text -> findings.add(isOwn ? Finding.warn(text, fix) : Finding.fail(text, fix)));
    }

    void directories(List<Finding> findings) throws IOException {
        for (Path dir : config.logDirs()) {
            if (!Files.isDirectory(dir)) {
                findings.add(Finding.fail(
                        dir + " is not a directory that this user can see",
                        "Mount or create it, or correct log.dirs."));
                continue;
            }
            owner(dir, findings);
            File denied = firstDenied(dir.toFile());
            if (denied != null) {
                findings.add(Finding.fail(
                        denied + " cannot be read and written",
                        "Give the broker's user all files in " + dir + " (chown -R)."));
                continue;
            }
            try {
                new BrokerMetadataCheckpoint(dir).read();
            } catch (IOException e) {
                findings.add(Finding.fail(dir + " would be offline: " + e.getMessage()));
            }
            long reserve = config.get(BarnabasConfigs.LOG_DIR_RESERVED_BYTES);
            DiskSpace space = new DiskSpace(dir.toString(), Volume.of(dir), reserve, Time.SYSTEM);
            space.look();
            if (space.isFull()) {
                findings.add(Finding.fail(
                        dir + " has only " + space.lastRoom().usableBytes()
                                + " free bytes, so producers would be refused",
                        "Free more than " + BarnabasConfigs.LOG_DIR_RESERVED_BYTES + ", or enlarge the volume."));
            }
        }
    }

    /**
     * Checks that the current user owns the directory. Root passes every permission check, but would create files that the owner cannot
     * write.
     */
    private static void owner(Path dir, List<Finding> findings) throws IOException {
        String user = System.getProperty("user.name");
        String owner = Files.getOwner(dir).getName();
        if (!owner.equals(user)) {
            String text = dir + " belongs to " + owner + ", but this check runs as " + user;
            String fix = "Run this check and Barnabas as the user of the present broker.";
            findings.add(user.equals("root") ? Finding.fail(text, fix) : Finding.warn(text, fix));
        }
    }

    /**
     * Returns the first file that cannot be read and written, or null. It also counts partitions and segments, and skips other folders,
     * such as lost+found.
     */
    private File firstDenied(File dir) {
        if (isDenied(dir)) {
            return dir;
        }
        for (File child : children(dir)) {
            boolean partition = child.isDirectory()
                    && LogFileNames.partition(child.getName()).isPresent();
            if ((partition || child.isFile()) && isDenied(child)) {
                return child;
            }
            if (partition) {
                partitions++;
                for (File file : children(child)) {
                    if (isDenied(file)) {
                        return file;
                    }
                    segments += file.getName().endsWith(LogFileNames.LOG) ? 1 : 0;
                }
            }
        }
        return null;
    }

    /** Whether the file exists, but cannot be read and written. The running broker may delete a file at any time. */
    private static boolean isDenied(File file) {
        return !(file.canRead() && file.canWrite()) && file.exists();
    }

    private static File[] children(File dir) {
        File[] children = dir.listFiles();
        return children == null ? new File[0] : children;
    }

    /** Call it after {@link #directories}. */
    void limits(List<Finding> findings) {
        FileDescriptors descriptors = FileDescriptors.PROCESS;
        descriptors.count();
        String text = "Only " + descriptors.free() + " more files may be open, for " + partitions + " partitions with "
                + segments + " segments and for all connections";
        if (!descriptors.hasRoomFor(partitions)) {
            findings.add(Finding.fail(text, FileDescriptors.ADVICE + "."));
        } else if (!descriptors.hasRoomFor(segments) || descriptors.isLimitLow()) {
            findings.add(Finding.warn(text, FileDescriptors.ADVICE + "."));
        }
    }
}
