package io.barnabas.sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The class list for the JVM's class data sharing (CDS). The JVM writes it while there is no archive, and the next start creates the
 * archive from it. A command that ran no query has not loaded all classes, so its list is deleted.
 */
final class ClassList {
    /** The script sets it to a temporary file. */
    private static final String FILE = "kafka.sql.classes";

    private ClassList() {}

    static void finish(boolean complete) {
        String name = System.getProperty(FILE);
        if (name == null) {
            return;
        }
        Path file = Path.of(name);
        try {
            if (complete) {
                Files.move(file, file.resolveSibling("sql.classlist"), StandardCopyOption.REPLACE_EXISTING);
            } else {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            // Later starts take longer, but work.
            return;
        }
    }
}
