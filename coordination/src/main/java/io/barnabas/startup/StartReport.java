package io.barnabas.startup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.LoggerFactory;

/** Tells a start script that waits with {@code -daemon} how the start of this server has ended. See {@code bin/daemon.bash}. */
public final class StartReport {
    /** The system property in which the script names an empty file. */
    static final String FILE = "barnabas.start.file";

    private StartReport() {}

    /** Reports that the server accepts requests. */
    public static void up() {
        write("up");
    }

    /** Reports why the server is about to exit. */
    public static void failed(String reason) {
        write(reason);
    }

    private static void write(String text) {
        String file = System.getProperty(FILE);
        if (file == null) {
            return;
        }
        try {
            Files.writeString(Path.of(file), text + "\n", StandardOpenOption.APPEND);
        } catch (NoSuchFileException expected) {
            // The script has stopped waiting, and has deleted the file.
        } catch (IOException e) {
            LoggerFactory.getLogger(StartReport.class).debug("Could not report the start in {}", file, e);
        }
    }
}
