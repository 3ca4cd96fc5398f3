package io.barnabas.tools.container;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The files of a container.
 *
 * @param root the folder that has the container's paths
 * @param configuration the container's folder for the settings that are written
 * @param log receives notes for the user
 */
record Container(Path root, String configuration, Consumer<String> log) {
    /** Where the settings are written, unless the root file system is read-only. */
    static final String CONFIGURATION = "/etc/kafka";

    /** The place of an absolute path of the container. */
    Path path(String path) {
        return root.resolve(path.substring(1));
    }

    boolean has(String path) {
        return Files.exists(path(path));
    }

    /** The place of a file with written settings. */
    Path written(String name) {
        return path(configuration).resolve(name);
    }

    void say(String text) {
        log.accept(text);
    }

    /** Writes a properties file. Backslashes are written as they are, as other images do. */
    void write(String name, Map<String, String> settings) {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(settings).forEach((key, value) -> text.append(key)
                .append('=')
                .append(value.replace("\\\n", " ").replace("\n", "\\n"))
                .append('\n'));
        write(name, text.toString());
    }

    /** The form in which a properties file has exactly this value. */
    static String escaped(String value) {
        StringBuilder text = new StringBuilder();
        for (char c : value.replace("\\", "\\\\").toCharArray()) {
            text.append(c < ' ' || c > '~' ? String.format("\\u%04x", (int) c) : Character.toString(c));
        }
        return text.toString();
    }

    /** Writes a file that only its owner can read, because it may have passwords. */
    void write(String name, String text) {
        Path file = written(name);
        try {
            Files.createDirectories(file.getParent());
            Files.deleteIfExists(file);
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.write(file, text.getBytes(UTF_8));
        } catch (IOException e) {
            throw new TerseException("The file " + file + " cannot be written (" + e + "). "
                    + "Mount a writable folder, such as an emptyDir or a tmpfs, at /tmp.");
        }
    }

    void delete(String name) {
        try {
            Files.deleteIfExists(written(name));
        } catch (IOException e) {
            throw new TerseException(
                    written(name) + " cannot be replaced, but the container writes this file. If it is mounted,"
                            + " mount it as /opt/bitnami/kafka/config/server.properties, or as /conf/zoo.cfg for ZooKeeper.");
        }
    }
}
