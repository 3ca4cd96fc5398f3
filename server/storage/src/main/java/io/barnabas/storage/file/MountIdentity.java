package io.barnabas.storage.file;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Identifies a file together with the page cache that holds it. While the text stays the same, the machine has not restarted, the file
 * system has not been mounted again, and no copy has replaced the file. It is known only for ext4 and XFS on Linux.
 *
 * <p>Mount ids would not do. Linux reuses them, and each start of a container or of a systemd unit gets new ones. But these two file
 * systems have a folder in sysfs for as long as they are mounted anywhere, and the inode numbers of sysfs are not reused.
 */
public final class MountIdentity {
    /** Before 4.17, a new process may not learn of a failed write-back. Before 4.14, sysfs also reuses inode numbers. */
    private static final Pattern OLD_KERNEL = Pattern.compile("([23]|4\\.(\\d|1[0-6]))\\.");

    private MountIdentity() {}

    /** Returns one line of text, or nothing if the identity is unknown. */
    public static Optional<String> of(Path file) {
        return of(file, file.getFileSystem().getPath("/"));
    }

    /** Like {@link #of(Path)}, with {@code proc} and {@code sys} below this root. */
    static Optional<String> of(Path file, Path root) {
        try {
            String kernel = line(root.resolve("proc/sys/kernel/osrelease"), "");
            String boot = line(root.resolve("proc/sys/kernel/random/boot_id"), "");
            // A virtual machine that is restored with its memory keeps its boot id. Its boot time moves when its clock
            // is corrected.
            String bootTime = line(root.resolve("proc/stat"), "btime ");
            // A copy can keep all times but that of the last change of the inode.
            Map<String, Object> stat = Files.readAttributes(file, "unix:dev,ino,ctime");
            Path device = root.resolve("sys/dev/block/" + majorAndMinor((Long) requireNonNull(stat.get("dev"))))
                    .toRealPath();
            if (OLD_KERNEL.matcher(kernel).lookingAt() || isBackdated(requireNonNull(file.getParent()))) {
                return Optional.empty();
            }
            for (String type : List.of("ext4", "xfs")) {
                Path mount = root.resolve("sys/fs/" + type).resolve(device.getFileName());
                if (Files.isDirectory(mount)) {
                    return Optional.of("boot %s %s mount %s file %s %s"
                            .formatted(
                                    boot,
                                    bootTime,
                                    Files.getAttribute(mount, "unix:ino"),
                                    stat.get("ino"),
                                    stat.get("ctime")));
                }
            }
            return Optional.empty();
        } catch (IOException | UnsupportedOperationException e) {
            return Optional.empty();
        }
    }

    /**
     * Whether the times of a folder show that a backup was put back into it. {@code rsync -a} skips a file that has not changed, but
     * gives the folder its old time. A broker changes both times at once.
     */
    private static boolean isBackdated(Path folder) throws IOException {
        FileTime changed = (FileTime) Files.getAttribute(folder, "unix:ctime");
        return changed.toMillis() - Files.getLastModifiedTime(folder).toMillis() > 1_000;
    }

    private static String line(Path file, String prefix) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(prefix))
                .findFirst()
                .orElseThrow(() -> new IOException(file + " has no line that starts with '" + prefix + "'"));
    }

    /** Decodes a {@code dev_t} of Linux. */
    static String majorAndMinor(long device) {
        return ((device >> 8) & 0xfff) + ":" + ((device & 0xff) | ((device >> 12) & 0xfff00));
    }
}
