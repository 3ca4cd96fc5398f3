package io.barnabas.connect.mirror;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.mirror.MirrorSourceConfig;
import org.apache.kafka.connect.mirror.ReplicationPolicy;

/** One direction of copying, read from the settings of its connector. */
final class Flow {
    final String source;
    final String target;
    final short replicationFactor;

    private final MirrorSourceConfig config;
    private final ReplicationPolicy names;

    Flow(Map<String, ?> connector) {
        Map<String, String> settings = new HashMap<>();
        connector.forEach((name, value) -> settings.put(name, (String) value));
        config = new MirrorSourceConfig(settings);
        source = config.getString("source.cluster.alias");
        target = config.getString("target.cluster.alias");
        replicationFactor = config.getInt("replication.factor").shortValue();
        names = config.getConfiguredInstance("replication.policy.class", ReplicationPolicy.class);
    }

    String copyOf(String topic) {
        return names.formatRemoteTopic(source, topic);
    }

    /** True for MirrorMaker's own topics, and for copies that came from the target. It asks its filter before it checks that. */
    boolean isNeverCopied(String topic) {
        String upstream = names.upstreamTopic(topic);
        return names.isInternalTopic(topic)
                || target.equals(names.topicSource(topic))
                || (upstream != null && !upstream.equals(topic) && isNeverCopied(upstream));
    }

    Admin sourceAdmin() {
        return admin("source");
    }

    Admin targetAdmin() {
        return admin("target");
    }

    /** MirrorMaker's own admin clients get the same settings, in this order. */
    private Admin admin(String side) {
        Map<String, Object> settings = new HashMap<>(config.originalsWithPrefix(side + ".cluster."));
        settings.putAll(config.originalsWithPrefix("admin."));
        settings.putAll(config.originalsWithPrefix(side + ".admin."));
        try {
            return Utils.newParameterizedInstance(
                    config.getClass("forwarding.admin.class").getName(), Map.class, settings);
        } catch (ClassNotFoundException e) {
            throw new KafkaException(e);
        }
    }
}
