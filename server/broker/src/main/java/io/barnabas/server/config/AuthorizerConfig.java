package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.server.config.keys.BarnabasConfigs;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of the authorizer.
 *
 * @param superUsers super.users: principals that may do everything, as {@code User:admin}
 * @param allowEveryoneIfNoAclIsFound allow.everyone.if.no.acl.found: whether resources without ACLs are open
 * @param denialLogIntervalMs barnabas.authorizer.denial.log.interval.ms: for how long repeated denials are only counted;
 *     0 to log each
 */
public record AuthorizerConfig(Set<String> superUsers, boolean allowEveryoneIfNoAclIsFound, long denialLogIntervalMs) {
    /** The classes of Apache Kafka for which this authorizer stands. The second one was removed in 3.0. */
    public static final Set<String> CLASS_NAMES =
            Set.of("kafka.security.authorizer.AclAuthorizer", "kafka.security.auth.SimpleAclAuthorizer");

    private static final String SUPER_USERS = "super.users";
    private static final String ALLOW_EVERYONE = "allow.everyone.if.no.acl.found";
    private static final String PREFIX = "authorizer.";
    private static final String ZOOKEEPER_PREFIX = PREFIX + "zookeeper.";

    public AuthorizerConfig {
        superUsers = Set.copyOf(superUsers);
    }

    /**
     * Reads the authorizer's settings.
     *
     * @throws ConfigException if a setting is invalid
     */
    public static AuthorizerConfig of(KafkaConfig config) {
        return new AuthorizerConfig(
                superUsers(config.originals().getOrDefault(SUPER_USERS, "")),
                bool(config, ALLOW_EVERYONE),
                config.get(BarnabasConfigs.AUTHORIZER_DENIAL_LOG_INTERVAL_MS));
    }

    /** Parses super.users. Semicolons separate the users, because names in certificates contain commas. */
    private static Set<String> superUsers(String value) {
        Set<String> users = new HashSet<>();
        for (String user : value.split(";")) {
            if (!user.isBlank() && user.indexOf(':') < 0) {
                throw ConfigException.invalidValue(
                        SUPER_USERS,
                        value,
                        "expected a string in format principalType:principalName but got " + user.trim()
                                + ". Write User:NAME, and separate several users with semicolons.");
            }
            users.add(user.trim());
        }
        users.remove("");
        return users;
    }

    private static boolean bool(KafkaConfig config, String key) {
        String value = config.originals().getOrDefault(key, "false").trim();
        if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
            throw ConfigException.invalidValue(key, value, "it must be true or false");
        }
        return Boolean.parseBoolean(value);
    }

    /**
     * The connection of authorizer.zookeeper.*, if any of these settings places the ACLs elsewhere.
     *
     * @throws ConfigException if a time-out is not a number
     */
    public static Optional<ZooKeeperConfig> separateZooKeeper(KafkaConfig config) {
        Map<String, String> own = new HashMap<>();
        config.originals().forEach((key, value) -> {
            if (key.startsWith(ZOOKEEPER_PREFIX)) {
                own.put(key.substring(PREFIX.length()), value.trim());
            }
        });
        if (own.isEmpty()) {
            return Optional.empty();
        }
        ZooKeeperConfig broker = config.zooKeeper();
        Map<String, String> security = new HashMap<>(broker.security());
        own.forEach((key, value) -> {
            if (key.startsWith("zookeeper.ssl.") || key.equals("zookeeper.clientCnxnSocket")) {
                security.put(key, value);
            }
        });
        return Optional.of(new ZooKeeperConfig(
                own.getOrDefault("zookeeper.url", broker.connect()),
                milliseconds(own, "zookeeper.session.timeout.ms", broker.sessionTimeoutMs()),
                milliseconds(own, "zookeeper.connection.timeout.ms", broker.connectionTimeoutMs()),
                broker.setAcl(),
                security));
    }

    private static int milliseconds(Map<String, String> settings, String key, int otherwise) {
        String value = settings.get(key);
        try {
            return value == null ? otherwise : Integer.parseInt(value);
        } catch (NumberFormatException e) {
            throw ConfigException.invalidValue(PREFIX + key, value, "it must be a number of milliseconds");
        }
    }
}
