package io.barnabas.common;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;

/** The version of Barnabas and the version of Apache Kafka that it is compatible with. */
public final class AppInfo {
    /** The Apache Kafka release whose behaviour Barnabas matches. {@code --version} prints it, because scripts expect that. */
    public static final String KAFKA_VERSION = "3.9.2";

    /** The commit of that release. */
    public static final String KAFKA_COMMIT = "5e9866f43ab8e7e4";

    private AppInfo() {}

    /** Barnabas's own version as built into its jar; {@code development} when run from classes. */
    public static String barnabasVersion() {
        String version = AppInfo.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }

    /**
     * The commit that this installation was built from, as 16 hex digits. It is {@code unknown} after a build without git,
     * and outside of an installation's {@code libs} folder.
     */
    public static String barnabasCommit() {
        CodeSource source = AppInfo.class.getProtectionDomain().getCodeSource();
        URL jar = source == null ? null : source.getLocation();
        if (jar == null || !jar.getProtocol().equals("file")) {
            return "unknown";
        }
        try {
            return Files.readString(Path.of(jar.toURI()).resolveSibling("commit-id"))
                    .strip();
        } catch (IOException | URISyntaxException | IllegalArgumentException e) {
            return "unknown";
        }
    }
}
