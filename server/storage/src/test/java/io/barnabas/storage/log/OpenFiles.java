package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The open files of this process. */
public final class OpenFiles {
    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");

    private OpenFiles() {}

    /** Counts those below a directory. Skips the test on a system that does not list them. */
    public static long in(Path directory) throws IOException {
        assumeTrue(Files.isDirectory(DESCRIPTORS), "This system does not list the open files");
        Path real = directory.toRealPath();
        try (Stream<Path> all = Files.list(DESCRIPTORS)) {
            return all.filter(link -> isIn(link, real)).count();
        }
    }

    private static boolean isIn(Path link, Path directory) {
        try {
            return Files.readSymbolicLink(link).startsWith(directory);
        } catch (IOException e) {
            // It has been closed meanwhile.
            return false;
        }
    }
}
