package io.barnabas.tools;

import io.barnabas.storage.log.LogDir;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The lock that a running broker holds on each of its log directories. */
public final class LogDirLock {

    private LogDirLock() {}

    /** Whether a broker uses the directory. It creates no file. */
    public static boolean isHeld(Path dir) throws IOException {
        Path file = dir.resolve(LogDir.LOCK_FILE);
        if (!Files.exists(file)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (OverlappingFileLockException e) {
            return true;
        }
    }
}
