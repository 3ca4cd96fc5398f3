package io.barnabas.storage.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the identity with imitations of {@code proc} and {@code sys}. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The identity needs Unix file attributes and symbolic links")
class MountIdentityTest {
    @TempDir
    Path root;

    private Path file;
    private Path mount;
    private Optional<String> before;

    @BeforeEach
    void mount() throws IOException {
        file = write("meta.properties", "");
        write("proc/sys/kernel/osrelease", "6.1.0");
        write("proc/sys/kernel/random/boot_id", "first");
        write("proc/stat", "cpu 1\nbtime 1000");
        String device = MountIdentity.majorAndMinor((Long) Files.getAttribute(file, "unix:dev"));
        Files.createSymbolicLink(
                Files.createDirectories(root.resolve("sys/dev/block")).resolve(device),
                Files.createDirectories(root.resolve("sys/devices/sda1")));
        mount = Files.createDirectories(root.resolve("sys/fs/xfs/sda1"));
        before = identity();
        assertTrue(before.isPresent());
    }

    private Path write(String name, String line) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        return Files.writeString(root.resolve(name), line + "\n");
    }

    private Optional<String> identity() {
        return MountIdentity.of(file, root);
    }

    @Test
    void shouldStayWhileTheMachineRuns() throws IOException {
        write("proc/stat", "cpu 2\nbtime 1000");

        assertEquals(before, identity());
    }

    @Test
    void shouldChangeWithTheBoot() throws IOException {
        write("proc/sys/kernel/random/boot_id", "second");

        assertNotEquals(before, identity());
    }

    @Test
    void shouldChangeWhenTheClockOfARestoredMachineIsCorrected() throws IOException {
        write("proc/stat", "cpu 1\nbtime 4600");

        assertNotEquals(before, identity());
    }

    @Test
    void shouldChangeWhenTheSameDeviceIsMountedAgain() throws IOException {
        Files.move(mount, root.resolve("unmounted"));
        assertEquals(Optional.empty(), identity());

        Files.createDirectory(mount);

        assertNotEquals(before, identity());
    }

    @Test
    void shouldChangeWhenACopyReplacesTheFile() throws IOException {
        Path copy = Files.copy(file, root.resolve("copy"), StandardCopyOption.COPY_ATTRIBUTES);

        Files.move(copy, file, StandardCopyOption.REPLACE_EXISTING);

        assertNotEquals(before, identity());
    }

    @Test
    void shouldBeUnknownAfterRsyncHasPutABackupBackAroundTheFile() throws IOException {
        Instant backup = Files.getLastModifiedTime(root).toInstant().minusSeconds(2);
        write("replication-offset-checkpoint", "0");
        assertEquals(before, identity());

        Files.setLastModifiedTime(root, FileTime.from(backup));

        assertEquals(Optional.empty(), identity());
    }

    @Test
    void shouldBeUnknownOnOldKernelsAndOtherSystems() throws IOException {
        for (String kernel : List.of("3.10.0", "4.9.0", "4.16.18", "4.17.0")) {
            write("proc/sys/kernel/osrelease", kernel);
            assertEquals(kernel.equals("4.17.0") ? before : Optional.empty(), identity(), kernel);
        }
        assertEquals(Optional.empty(), MountIdentity.of(file, root.resolve("other")));
    }

    @Test
    void shouldDecodeLargeDeviceNumbers() {
        assertEquals("8:1", MountIdentity.majorAndMinor(0x801));
        assertEquals("259:300", MountIdentity.majorAndMinor(0x11032c));
    }
}
