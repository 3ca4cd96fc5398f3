package io.barnabas.server.config;

import io.barnabas.coordination.FailureDetectionConfig;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.config.keys.ReplicationConfigs;
import io.barnabas.server.config.keys.ServerConfigs;
import io.barnabas.server.config.keys.ZkConfigs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Builds the configuration records of the broker's components from a {@link KafkaConfig}. */
final class KafkaConfigViews {
    private KafkaConfigViews() {}

    static ZooKeeperConfig zooKeeper(KafkaConfig config) {
        int sessionTimeoutMs = config.get(ZkConfigs.ZOOKEEPER_SESSION_TIMEOUT_MS);
        Integer connectionTimeoutMs = config.get(ZkConfigs.ZOOKEEPER_CONNECTION_TIMEOUT_MS);
        Map<String, String> security = new HashMap<>();
        config.originals().forEach((key, value) -> {
            if (key.startsWith("zookeeper.ssl.") || key.equals("zookeeper.clientCnxnSocket")) {
                security.put(key, value.trim());
            }
        });
        return new ZooKeeperConfig(
                config.get(ZkConfigs.ZOOKEEPER_CONNECT),
                sessionTimeoutMs,
                connectionTimeoutMs == null ? sessionTimeoutMs : connectionTimeoutMs,
                config.get(ZkConfigs.ZOOKEEPER_SET_ACL),
                security);
    }

    static ReplicationConfig replication(KafkaConfig config) {
        return new ReplicationConfig(
                config.get(ReplicationConfigs.REPLICA_LAG_TIME_MAX_MS),
                config.get(ReplicationConfigs.REPLICA_HIGH_WATERMARK_CHECKPOINT_INTERVAL_MS),
                config.get(ReplicationConfigs.NUM_REPLICA_FETCHERS),
                config.get(ReplicationConfigs.REPLICA_FETCH_MAX_BYTES),
                config.get(ReplicationConfigs.REPLICA_FETCH_MIN_BYTES),
                config.get(ReplicationConfigs.REPLICA_FETCH_RESPONSE_MAX_BYTES),
                config.get(ReplicationConfigs.REPLICA_FETCH_WAIT_MAX_MS),
                config.get(ReplicationConfigs.REPLICA_FETCH_BACKOFF_MS),
                config.get(ReplicationConfigs.REPLICA_SOCKET_TIMEOUT_MS),
                // A fixed size turns off the system's autotuning, and Apache's default is too small for a distant
                // leader.
                config.isSet(ReplicationConfigs.REPLICA_SOCKET_RECEIVE_BUFFER_BYTES)
                        ? config.get(ReplicationConfigs.REPLICA_SOCKET_RECEIVE_BUFFER_BYTES)
                        : -1);
    }

    static FailureDetectionConfig failureDetection(KafkaConfig config) {
        return new FailureDetectionConfig(
                config.get(BarnabasConfigs.FAILURE_DETECTION_ENABLE),
                config.get(BarnabasConfigs.FAILURE_DETECTION_PROBES),
                config.get(BarnabasConfigs.FAILURE_DETECTION_PROBE_INTERVAL_MS),
                config.listeners().interBrokerListenerName());
    }

    static FetchConfig fetch(KafkaConfig config) {
        return new FetchConfig(
                config.get(ServerConfigs.FETCH_MAX_BYTES),
                config.get(ServerConfigs.MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS));
    }

    /** Elements of a comma-separated value, blanks and empty elements dropped. */
    static List<String> csv(String value) {
        if (value == null) {
            return List.of();
        }
        List<String> elements = new ArrayList<>();
        for (String each : value.split(",")) {
            if (!each.isBlank()) {
                elements.add(each.trim());
            }
        }
        return elements;
    }
}
