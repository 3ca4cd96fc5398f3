package io.barnabas.coordination.broker;

import io.barnabas.coordination.RegistrationMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the last broker epoch and the counter of changes in one file each. Put them into a log directory whose lock this process holds. */
public final class FileRegistrationMemory implements RegistrationMemory {
    /** Name of the file; Apache's broker leaves files it does not know alone. */
    public static final String FILE_NAME = ".broker_epoch";

    private static final String PROGRESS_FILE_NAME = ".broker_progress";
    private static final Logger LOG = LoggerFactory.getLogger(FileRegistrationMemory.class);

    private final Path epochFile;
    private final Path progressFile;

    public FileRegistrationMemory(Path logDir) {
        this.epochFile = logDir.resolve(FILE_NAME);
        this.progressFile = logDir.resolve(PROGRESS_FILE_NAME);
    }

    @Override
    public OptionalLong lastBrokerEpoch() {
        return read(epochFile);
    }

    @Override
    public void remember(long brokerEpoch) {
        write(epochFile, brokerEpoch);
    }

    @Override
    public long progress() {
        return read(progressFile).orElse(0);
    }

    @Override
    public void rememberProgress(long count) {
        write(progressFile, count);
    }

    private static OptionalLong read(Path file) {
        try {
            return Files.exists(file)
                    ? OptionalLong.of(Long.parseLong(Files.readString(file).strip()))
                    : OptionalLong.empty();
        } catch (IOException | NumberFormatException e) {
            LOG.debug("{} cannot be read", file, e);
            return OptionalLong.empty();
        }
    }

    private static void write(Path file, long number) {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        try {
            Files.writeString(temporary, number + "\n");
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            LOG.debug("{} cannot be written", file, e);
        }
    }
}
