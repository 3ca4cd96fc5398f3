package io.barnabas.common.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;

/**
 * The installation's {@code data/}, which the shipped settings name with {@link #PLACEHOLDER}. A relative path could not do that, because
 * in Apache Kafka it starts at the working directory. Connect's workers are Apache's code, so connect-worker.sh does the same for them.
 */
public final class DataFolder {
    public static final String PLACEHOLDER = "${barnabas.data}";
    /** The system property in which the start scripts name the installation. */
    public static final String HOME = "barnabas.home";

    private DataFolder() {}

    /** Empty if no start script has started this process. */
    public static Optional<Path> path() {
        return Optional.ofNullable(System.getProperty(HOME)).map(home -> Path.of(home, "data"));
    }

    /**
     * Returns the value of a setting with the folder in place of the placeholder.
     *
     * @throws ConfigException if the folder is unknown, or would be read as a list of folders
     */
    public static String expand(String key, String value) {
        return value.contains(PLACEHOLDER)
                ? value.replace(PLACEHOLDER, folder(key, value).toString())
                : value;
    }

    /**
     * Creates the folder if a server's settings have the placeholder, and closes it to other users.
     *
     * @param settings as they are written in the file
     * @throws ConfigException if this user cannot do that. The message names the line to change
     */
    public static void createIfNamed(Map<?, ?> settings, Path file) {
        settings.forEach((key, value) -> {
            if (value.toString().contains(PLACEHOLDER)) {
                Path folder = folder(key.toString(), value.toString());
                if (!create(folder)) {
                    throw new ConfigException(folder + " cannot be written by user " + System.getProperty("user.name")
                            + ". Give that user the directory, or change the line " + key + "=" + value + " in " + file
                            + " to another absolute path.");
                }
            }
        });
    }

    private static boolean create(Path folder) {
        try {
            if (!Files.isDirectory(folder)) {
                Files.createDirectories(folder);
            }
            if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
            }
            return Files.isWritable(folder);
        } catch (IOException e) {
            return false;
        }
    }

    private static Path folder(String key, String value) {
        Path folder = path().orElseThrow(() -> ConfigException.invalidValue(
                key, value, "only the scripts in bin/ know " + PLACEHOLDER + ". Write an absolute path."));
        if (key.startsWith("log.dir") && folder.toString().contains(",")) {
            throw ConfigException.invalidValue(
                    key, value, folder + " has a comma, which separates directories. Write another absolute path.");
        }
        return folder;
    }
}
