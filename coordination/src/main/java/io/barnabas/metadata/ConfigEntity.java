package io.barnabas.metadata;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The owner of a dynamic configuration: a topic, a broker, a user, a client id, an IP address or a group.
 *
 * @param path the entity as the znodes and change notifications name it: {@code topics/orders}, {@code brokers/1},
 *     {@code brokers/<default>}, {@code users/alice/clients/app} (names of users, clients and groups are percent-encoded)
 */
public record ConfigEntity(String path) {
    public static final String DEFAULT = "<default>";

    /** The type of topics. */
    public static final String TOPICS = "topics";

    /** The type of the one entity that has the levels of the cluster's features. */
    public static final String FEATURES = "features";

    /** The type of groups. */
    public static final String GROUPS = "groups";

    /** The types that have quotas. Users also have credentials. */
    public static final List<String> QUOTA_TYPES = List.of("users", "clients", "ips");

    public ConfigEntity {
        Objects.requireNonNull(path, "path");
        int slash = path.indexOf('/');
        if (slash <= 0 || slash == path.length() - 1 || path.contains("//") || path.endsWith("/")) {
            throw new IllegalArgumentException("not a configuration entity: " + path);
        }
    }

    public static ConfigEntity topic(String topic) {
        return new ConfigEntity("topics/" + topic);
    }

    public static ConfigEntity broker(int id) {
        return new ConfigEntity("brokers/" + id);
    }

    /** The default of all brokers of the cluster. */
    public static ConfigEntity defaultBroker() {
        return new ConfigEntity("brokers/" + DEFAULT);
    }

    /** A user by its plain (not encoded) name; null means the default user. */
    public static ConfigEntity user(String user) {
        return new ConfigEntity("users/" + encoded(user));
    }

    /** A client id by its plain (not encoded) name; null means the default client. */
    public static ConfigEntity client(String clientId) {
        return new ConfigEntity("clients/" + encoded(clientId));
    }

    public static ConfigEntity userClient(String user, String clientId) {
        return new ConfigEntity("users/" + encoded(user) + "/clients/" + encoded(clientId));
    }

    /** An ip; null means the default ip. */
    public static ConfigEntity ip(String ip) {
        return new ConfigEntity("ips/" + (ip == null ? DEFAULT : ip));
    }

    /** A group by its plain (not encoded) id, which must not be empty. */
    public static ConfigEntity group(String groupId) {
        // ZooKeeper refuses these two names.
        boolean isDots = groupId.equals(".") || groupId.equals("..");
        return new ConfigEntity(GROUPS + "/" + (isDots ? groupId.replace(".", "%2E") : encoded(groupId)));
    }

    /** The levels of the cluster's features. */
    public static ConfigEntity features() {
        return new ConfigEntity(FEATURES + "/cluster");
    }

    /**
     * The first part of the path: {@code topics}, {@code brokers}, {@code users}, {@code clients}, {@code ips}, {@code groups} or
     * {@code features}.
     */
    public String type() {
        return path.substring(0, path.indexOf('/'));
    }

    /** The rest of the path, as it is written: {@code orders}, {@code alice/clients/app}. */
    public String name() {
        return path.substring(path.indexOf('/') + 1);
    }

    /**
     * The plain name of a user, client id or group in a path.
     *
     * @return null for {@link #DEFAULT}
     * @throws IllegalArgumentException if the percent-encoding is malformed
     */
    public static @Nullable String plainName(String encoded) {
        return encoded.equals(DEFAULT) ? null : Sanitizer.desanitize(encoded);
    }

    // Handwritten, because every broker start calls these methods and the JVM needs 10 to 30 ms to generate them.
    @Override
    public boolean equals(Object other) {
        return other instanceof ConfigEntity that && path.equals(that.path);
    }

    @Override
    public int hashCode() {
        return path.hashCode();
    }

    private static String encoded(String name) {
        return name == null ? DEFAULT : Sanitizer.sanitize(name);
    }
}
