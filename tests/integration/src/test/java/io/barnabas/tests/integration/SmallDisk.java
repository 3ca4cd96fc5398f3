package io.barnabas.tests.integration;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A tmpfs volume of a few megabytes for a broker's data. Closing it unmounts it. */
public final class SmallDisk implements AutoCloseable {
    private static final int LIMIT_S = 20;

    private final Path mountPoint;

    private SmallDisk(Path mountPoint) {
        this.mountPoint = mountPoint;
    }

    /** Returns why no volume can be mounted here, or an empty string if one can. */
    public static String obstacle(Path work) {
        try (SmallDisk trial = mounted(work.resolve("trial"), 1)) {
            return "";
        } catch (IllegalStateException e) {
            return e.getMessage();
        }
    }

    public static SmallDisk mounted(Path mountPoint, int megabytes) {
        try {
            Files.createDirectories(mountPoint);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        run("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "tmpfs", mountPoint.toString());
        return new SmallDisk(mountPoint);
    }

    /** Writes a file of zeros until at most {@code leave} bytes are free. With 0, writes until the disk is full. */
    public void fillUp(long leave) throws IOException {
        byte[] zeros = new byte[4096];
        FileStore volume = Files.getFileStore(mountPoint);
        try (OutputStream out = Files.newOutputStream(filler())) {
            while (leave == 0 || volume.getUsableSpace() > leave) {
                out.write(zeros);
            }
        } catch (IOException e) {
            if (usableBytes() > 0) {
                throw e;
            }
        }
    }

    public void removeFilling() throws IOException {
        Files.deleteIfExists(filler());
    }

    private Path filler() {
        return mountPoint.resolve(".filling");
    }

    public long usableBytes() throws IOException {
        return Files.getFileStore(mountPoint).getUsableSpace();
    }

    public static void run(String... command) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            if (!process.waitFor(LIMIT_S, TimeUnit.SECONDS) || process.exitValue() != 0) {
                String said = process.isAlive()
                        ? "no end"
                        : new String(process.getInputStream().readAllBytes(), UTF_8);
                process.destroyForcibly();
                throw new IllegalStateException(String.join(" ", command) + ": " + said.trim());
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        // Unmount lazily, because a process that was just killed may still have open files.
        run("umount", "-l", mountPoint.toString());
    }
}
