package io.barnabas.tests.integration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/** An ext4 volume on a loop device of its own. While it is frozen, every write to it hangs in the kernel. Closing it unmounts it. */
public final class FreezableDisk implements AutoCloseable {
    private final Path mountPoint;
    private boolean frozen;

    private FreezableDisk(Path mountPoint) {
        this.mountPoint = mountPoint;
    }

    /** Mounts a volume, or skips the test if this machine cannot. */
    public static FreezableDisk mounted(Path mountPoint) throws IOException {
        String image = Files.createDirectories(mountPoint) + ".img";
        try {
            SmallDisk.run("mkfs.ext4", "-q", image, "256M");
            SmallDisk.run("mount", "-o", "loop", image, mountPoint.toString());
        } catch (IllegalStateException e) {
            Assumptions.abort("skipped: no volume can be mounted here (" + e.getMessage() + ")");
        }
        return new FreezableDisk(mountPoint);
    }

    public Path resolve(String name) {
        return mountPoint.resolve(name);
    }

    public void freeze() {
        frozen = true;
        SmallDisk.run("fsfreeze", "--freeze", mountPoint.toString());
    }

    public void thaw() {
        if (frozen) {
            frozen = false;
            SmallDisk.run("fsfreeze", "--unfreeze", mountPoint.toString());
        }
    }

    @Override
    public void close() {
        thaw();
        SmallDisk.run("umount", "-l", mountPoint.toString());
    }
}
