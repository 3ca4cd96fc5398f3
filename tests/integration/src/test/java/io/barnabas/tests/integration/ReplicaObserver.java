package io.barnabas.tests.integration;

import static io.barnabas.tests.integration.ClusterAdmin.get;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;

/** Observes the replicas and throttles of one topic from outside: with Apache's admin client, and in the brokers' output. */
public final class ReplicaObserver {
    /** The replica of a partition on a broker. */
    public record Replica(int partition, int broker) {}

    private final BrokerCluster cluster;
    private final ClusterAdmin admin;
    private final String topic;

    public ReplicaObserver(BrokerCluster cluster, ClusterAdmin admin, String topic) {
        this.cluster = cluster;
        this.admin = admin;
        this.topic = topic;
    }

    /** The brokers of each partition, the preferred leader first. */
    public Map<Integer, List<Integer>> assignment() {
        Map<Integer, List<Integer>> found = new TreeMap<>();
        admin.describe(topic)
                .forEach((partition, info) -> found.put(
                        partition, info.replicas().stream().map(Node::id).toList()));
        return found;
    }

    public boolean isMoving() {
        return !get(admin.admin().listPartitionReassignments().reassignments()).isEmpty();
    }

    /**
     * The bytes of each replica on a running broker, by partition. For Apache's broker it leaves out the logs that have moved
     * away while the broker was down, because that broker never deletes them.
     */
    public Map<Integer, Long> sizes(int broker) {
        Map<Integer, Long> sizes = logs(broker);
        if (cluster.broker(broker).product() == Product.APACHE) {
            Map<Integer, List<Integer>> assignment = assignment();
            sizes.keySet().removeIf(partition -> !assignment.get(partition).contains(broker));
        }
        return sizes;
    }

    /** The bytes of all its logs, by partition. */
    public Map<Integer, Long> logs(int broker) {
        Map<Integer, Long> sizes = new TreeMap<>();
        for (LogDirDescription logDir : get(admin.admin()
                        .describeLogDirs(Set.of(broker))
                        .allDescriptions())
                .get(broker)
                .values()) {
            logDir.replicaInfos().forEach((partition, replica) -> {
                if (partition.topic().equals(topic)) {
                    sizes.put(partition.partition(), replica.size());
                }
            });
        }
        return sizes;
    }

    public long bytes(int broker) {
        return sizes(broker).values().stream().mapToLong(Long::longValue).sum();
    }

    /** Every replica that a broker has ever created, once for each time. Polling could miss a short-lived one. */
    public List<Replica> created() {
        Pattern line = Pattern.compile("Created log for partition " + topic + "-(\\d+) ");
        List<Replica> created = new ArrayList<>();
        for (ClusterBroker broker : cluster.brokers()) {
            line.matcher(broker.transcript())
                    .results()
                    .forEach(match -> created.add(new Replica(Integer.parseInt(match.group(1)), broker.id())));
        }
        return created;
    }

    /** The values of the throttle settings of the topic and these brokers, by "RESOURCE SETTING". */
    public Map<String, Set<String>> throttles(List<Integer> brokers) {
        List<ConfigResource> resources = new ArrayList<>();
        resources.add(new ConfigResource(ConfigResource.Type.TOPIC, topic));
        brokers.forEach(id -> resources.add(new ConfigResource(ConfigResource.Type.BROKER, id.toString())));
        Map<String, Set<String>> found = new TreeMap<>();
        get(admin.admin().describeConfigs(resources).all()).forEach((resource, config) -> config.entries().stream()
                .filter(entry -> entry.name().matches(".*replication.throttled.*|replica.alter.log.dirs.io.*"))
                .filter(entry -> entry.source() != ConfigSource.DEFAULT_CONFIG)
                .forEach(entry -> found.put(
                        resource.name() + " " + entry.name(),
                        new TreeSet<>(List.of(String.valueOf(entry.value()).split(",", -1))))));
        return found;
    }
}
