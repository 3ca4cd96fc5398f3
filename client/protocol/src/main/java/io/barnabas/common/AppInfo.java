package io.barnabas.common;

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
}
