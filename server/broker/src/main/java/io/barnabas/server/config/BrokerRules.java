package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.config.keys.KRaftConfigs;
import io.barnabas.server.config.keys.LogCleanerConfigs;
import io.barnabas.server.config.keys.LogConfigs;
import io.barnabas.server.config.keys.LogRetentionConfigs;
import io.barnabas.server.config.keys.NetworkConfigs;
import io.barnabas.server.config.keys.OffsetsConfigs;
import io.barnabas.server.config.keys.ReplicationConfigs;
import io.barnabas.server.config.keys.SaslConfigs;
import io.barnabas.server.config.keys.SecurityConfigs;
import io.barnabas.server.config.keys.ZkConfigs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Checks conditions between several settings of a broker. It builds a message only for a failed check, because every
 * string concatenation costs time at startup.
 */
final class BrokerRules {
    private static final Pattern HOST = Pattern.compile("[0-9a-zA-Z\\-%._:]*");
    private static final int ZSTD = 4;
    private static final int CLEANER_BUFFER_MIN = 1024 * 1024;

    private BrokerRules() {}

    static List<Path> logDirs(KafkaConfig config) {
        String dirs = config.get(LogConfigs.LOG_DIRS);
        List<Path> paths = new ArrayList<>();
        for (String dir : KafkaConfigViews.csv(dirs != null ? dirs : config.get(LogConfigs.LOG_DIR))) {
            paths.add(Path.of(dir));
        }
        return paths;
    }

    static Map<String, Integer> maxConnectionsPerIpOverrides(KafkaConfig config) {
        String key = NetworkConfigs.MAX_CONNECTIONS_PER_IP_OVERRIDES.name();
        String text = config.get(NetworkConfigs.MAX_CONNECTIONS_PER_IP_OVERRIDES);
        Map<String, Integer> overrides = new HashMap<>();
        for (String entry : KafkaConfigViews.csv(text)) {
            int colon = entry.lastIndexOf(':');
            if (colon < 0) {
                throw ConfigException.invalidValue(key, text, "'" + entry + "' is not of the form address:count");
            }
            String address = entry.substring(0, colon).trim();
            if (!HOST.matcher(address).matches()) {
                throw ConfigException.invalidValue(key, text, "'" + address + "' is not an address or host name");
            }
            try {
                overrides.put(
                        address, Integer.valueOf(entry.substring(colon + 1).trim()));
            } catch (NumberFormatException e) {
                throw ConfigException.invalidValue(key, text, "'" + entry + "' does not end in a number");
            }
        }
        return overrides;
    }

    static int listenerLimit(KafkaConfig config, String listener, String key) {
        String name = "listener.name." + listener.toLowerCase(Locale.ROOT) + "." + key;
        Object text = config.originals().get(name);
        if (text == null) {
            return Integer.MAX_VALUE;
        }
        try {
            int limit = Integer.parseInt(text.toString().trim());
            if (limit >= 1) {
                return limit;
            }
        } catch (NumberFormatException e) {
            throw ConfigException.invalidValue(name, text, "Not a number of type INT");
        }
        throw ConfigException.invalidValue(name, text, "Value must be at least 1");
    }

    static void throwIfNotZooKeeperBroker(KafkaConfig config) {
        if (!config.get(KRaftConfigs.PROCESS_ROLES).isEmpty()) {
            throw ConfigException.invalidValue(
                    "process.roles",
                    String.join(",", config.get(KRaftConfigs.PROCESS_ROLES)),
                    "it asks for KRaft mode, but this broker is coordinated by ZooKeeper: remove process.roles and set"
                            + " zookeeper.connect");
        }
        String connect = config.get(ZkConfigs.ZOOKEEPER_CONNECT);
        if (connect == null) {
            throw new ConfigException(
                    "Missing required configuration `zookeeper.connect` which has no default value: set it to host:port"
                            + " of ZooKeeper, e.g. zookeeper.connect=localhost:2181");
        }
        throwIfNotConnectString(connect);
    }

    private static void throwIfNotConnectString(String connect) {
        int slash = connect.indexOf('/');
        List<String> servers = KafkaConfigViews.csv(slash < 0 ? connect : connect.substring(0, slash));
        if (servers.isEmpty()) {
            throw invalidConnect(connect, "it names no server; the form is host:port,host:port/chroot");
        }
        for (String server : servers) {
            int colon = server.lastIndexOf(':');
            boolean bareIpv6 = server.indexOf(':') != colon && !server.startsWith("[");
            boolean hasPort = colon >= 0 && !server.endsWith("]") && !bareIpv6;
            if (hasPort && !isPort(server.substring(colon + 1))) {
                throw invalidConnect(connect, "the port of " + server + " is not a number from 1 to 65535");
            }
        }
        String chroot = slash < 0 ? "/" : connect.substring(slash);
        if (chroot.length() > 1 && (chroot.endsWith("/") || chroot.contains("//"))) {
            throw invalidConnect(connect, "the chroot must be a path without empty parts, e.g. /kafka");
        }
    }

    private static boolean isPort(String text) {
        try {
            int port = Integer.parseInt(text);
            return port > 0 && port <= 65535;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private static ConfigException invalidConnect(String connect, String reason) {
        return ConfigException.invalidValue("zookeeper.connect", connect, reason);
    }

    static void throwIfInvalid(KafkaConfig config) {
        throwIfIdInvalid(config);
        throwIfLogInvalid(config);
        throwIfReplicationInvalid(config);
        throwIfConnectionsInvalid(config);
        throwIfControllersMissingOrStray(config);
        if (!config.get(BarnabasConfigs.HTTP_LISTENER).isEmpty()) {
            HttpListenerConfig.of(config);
            HttpListenerConfig.hostNames(config);
            HttpListenerConfig.pathPrefix(config);
            HttpListenerConfig.signOutPath(config);
        }
        GroupRules.throwIfInvalid(config);
    }

    private static void throwIfIdInvalid(KafkaConfig config) {
        int id = config.brokerId();
        int nodeId = config.get(KRaftConfigs.NODE_ID);
        if (nodeId != id) {
            throw invalid("node.id", nodeId, "it is another name of broker.id and must be the same, " + id);
        }
        if (!config.brokerIdGenerationEnable() && id < 0) {
            throw invalid("broker.id", id, "it must be 0 or more unless broker.id.generation.enable is true");
        }
        if (config.brokerIdGenerationEnable() && (id < -1 || id > config.reservedBrokerMaxId())) {
            throw invalid(
                    "broker.id",
                    id,
                    "it must be from -1 (generated) to reserved.broker.max.id, " + config.reservedBrokerMaxId());
        }
    }

    private static void throwIfLogInvalid(KafkaConfig config) {
        if (config.logRollTimeMs() < 1) {
            throw invalidDuration(
                    config,
                    "it must be 1 or more",
                    LogRetentionConfigs.LOG_ROLL_MS,
                    LogRetentionConfigs.LOG_ROLL_HOURS);
        }
        if (config.logRollJitterMs() < 0) {
            throw invalidDuration(
                    config,
                    "it must be 0 or more",
                    LogRetentionConfigs.LOG_ROLL_JITTER_MS,
                    LogRetentionConfigs.LOG_ROLL_JITTER_HOURS);
        }
        if (config.logRetentionTimeMs() == 0) {
            throw invalidDuration(
                    config,
                    "it must be 1 or more, or -1 for no limit",
                    LogRetentionConfigs.LOG_RETENTION_MS,
                    LogRetentionConfigs.LOG_RETENTION_MINUTES,
                    LogRetentionConfigs.LOG_RETENTION_HOURS);
        }
        if (config.logDirs().isEmpty()) {
            throw new ConfigException("No log directory is configured: set log.dirs (or log.dir) to at least one.");
        }
        int threads = config.get(LogCleanerConfigs.LOG_CLEANER_THREADS);
        if (threads < 1) {
            throw invalid("log.cleaner.threads", threads, "Value must be at least 1");
        }
        long buffer = config.get(LogCleanerConfigs.LOG_CLEANER_DEDUPE_BUFFER_SIZE);
        if (buffer / threads <= CLEANER_BUFFER_MIN) {
            throw invalid(
                    "log.cleaner.dedupe.buffer.size",
                    buffer,
                    "each of the " + threads + " cleaner threads needs more than " + CLEANER_BUFFER_MIN
                            + " bytes of it");
        }
    }

    /** Returns the error for a duration, naming the key that the operator has set. The code may read a synonym with a finer unit. */
    private static ConfigException invalidDuration(KafkaConfig config, String reason, ConfigKey<?>... keys) {
        ConfigKey<?> given = keys[keys.length - 1];
        for (int i = keys.length - 1; i >= 0; i--) {
            given = config.isSet(keys[i]) ? keys[i] : given;
        }
        return invalid(given.name(), config.get(given), reason);
    }

    private static void throwIfReplicationInvalid(KafkaConfig config) {
        int wait = config.get(ReplicationConfigs.REPLICA_FETCH_WAIT_MAX_MS);
        int socketTimeout = config.get(ReplicationConfigs.REPLICA_SOCKET_TIMEOUT_MS);
        if (wait > socketTimeout) {
            throw invalid(
                    "replica.fetch.wait.max.ms",
                    wait,
                    "a fetch that waits longer than replica.socket.timeout.ms, " + socketTimeout
                            + ", would always fail");
        }
        long lag = config.get(ReplicationConfigs.REPLICA_LAG_TIME_MAX_MS);
        if (wait > lag) {
            throw invalid(
                    "replica.fetch.wait.max.ms",
                    wait,
                    "a follower that waits longer than replica.lag.time.max.ms, " + lag
                            + ", would leave the ISR again and again");
        }
        short acks = config.get(OffsetsConfigs.OFFSETS_COMMIT_REQUIRED_ACKS);
        short replicas = config.get(OffsetsConfigs.OFFSETS_TOPIC_REPLICATION_FACTOR);
        if (acks < -1 || acks > replicas) {
            throw invalid(
                    "offsets.commit.required.acks",
                    acks,
                    "it must be from -1 (all) to offsets.topic.replication.factor, " + replicas);
        }
        int codec = config.get(OffsetsConfigs.OFFSETS_TOPIC_COMPRESSION_CODEC);
        if (codec < 0 || codec > ZSTD) {
            throw invalid(
                    "offsets.topic.compression.codec",
                    codec,
                    "it must be 0 (none), 1 (gzip), 2 (snappy), 3 (lz4) or 4 (zstd)");
        }
    }

    private static void throwIfConnectionsInvalid(KafkaConfig config) {
        long queued = config.get(NetworkConfigs.QUEUED_MAX_REQUEST_BYTES);
        int largest = config.get(NetworkConfigs.SOCKET_REQUEST_MAX_BYTES);
        if (queued > 0 && queued < largest) {
            throw invalid(
                    "queued.max.request.bytes",
                    queued,
                    "it must hold the largest request, socket.request.max.bytes, " + largest
                            + ", or be -1 for no limit");
        }
        Map<String, Integer> overrides = maxConnectionsPerIpOverrides(config);
        if (config.get(NetworkConfigs.MAX_CONNECTIONS_PER_IP) == 0 && overrides.isEmpty()) {
            throw invalid(
                    "max.connections.per.ip",
                    0,
                    "0 lets only the addresses of max.connections.per.ip.overrides in, and there are none");
        }
        long idle = config.get(NetworkConfigs.CONNECTIONS_MAX_IDLE_MS);
        int delay = config.get(SecurityConfigs.CONNECTION_FAILED_AUTHENTICATION_DELAY_MS);
        if (idle >= 0 && delay >= idle) {
            throw invalid(
                    "connection.failed.authentication.delay.ms",
                    delay,
                    "it must be less than connections.max.idle.ms, " + idle
                            + ", or the connection is gone before the answer");
        }
        throwIfMechanismMissing(config);
    }

    private static void throwIfMechanismMissing(KafkaConfig config) {
        String mechanism = config.get(SaslConfigs.SASL_MECHANISM_INTER_BROKER_PROTOCOL);
        String listener = config.listeners().interBrokerListenerName();
        List<String> enabled = new ListenerSettings(config, listener).get(SaslConfigs.SASL_ENABLED_MECHANISMS);
        if (config.listeners().interBrokerSecurityProtocol().usesSasl() && !enabled.contains(mechanism)) {
            throw invalid(
                    "sasl.mechanism.inter.broker.protocol",
                    mechanism,
                    "brokers that use SASL among themselves need one of sasl.enabled.mechanisms of the listener "
                            + listener + ", " + enabled);
        }
    }

    /** Checks the settings of KRaft controllers. A broker on ZooKeeper has no KRaft controllers, except during a migration to KRaft. */
    private static void throwIfControllersMissingOrStray(KafkaConfig config) {
        String migration = ZkConfigs.ZOOKEEPER_METADATA_MIGRATION_ENABLE.name();
        String names = config.get(KRaftConfigs.CONTROLLER_LISTENER_NAMES);
        boolean named = !KafkaConfigViews.csv(names).isEmpty();
        if (!config.get(ZkConfigs.ZOOKEEPER_METADATA_MIGRATION_ENABLE)) {
            if (named) {
                throw invalid(
                        "controller.listener.names",
                        names,
                        "it belongs to KRaft mode and must not be set for a broker on ZooKeeper");
            }
            return;
        }
        if (config.brokerId() < 0) {
            throw invalid("broker.id", config.brokerId(), "a migration to KRaft needs a fixed id of 0 or more");
        }
        if (config.get(KRaftConfigs.CONTROLLER_QUORUM_VOTERS).isEmpty()
                && config.get(KRaftConfigs.CONTROLLER_QUORUM_BOOTSTRAP_SERVERS).isEmpty()) {
            throw invalid(
                    migration, true, "this release cannot migrate to KRaft, and no controller.quorum.voters are set");
        }
        if (!named) {
            throw invalid(migration, true, "a migration to KRaft needs controller.listener.names");
        }
    }

    private static ConfigException invalid(String key, Object value, String reason) {
        return ConfigException.invalidValue(key, value, reason);
    }
}
