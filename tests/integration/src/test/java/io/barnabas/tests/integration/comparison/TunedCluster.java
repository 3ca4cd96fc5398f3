package io.barnabas.tests.integration.comparison;

import static io.barnabas.tests.integration.ClusterAdmin.get;

import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/** Two brokers of one product, in two racks. */
final class TunedCluster implements AutoCloseable {
    final BrokerCluster brokers;
    final ClusterAdmin admin;
    private final ZooKeeperEnsemble zooKeeper;

    /** Does not wait for the brokers. */
    TunedCluster(Product product, Path work, List<String> settings) {
        List<String> all = new ArrayList<>(settings);
        all.addAll(List.of("transaction.state.log.replication.factor=2", "transaction.state.log.num.partitions=1"));
        zooKeeper = ZooKeeperEnsemble.started(work, 1);
        brokers = new BrokerCluster(work, zooKeeper, 2, all.toArray(String[]::new));
        brokers.brokers().forEach(broker -> broker.launch(product, "broker.rack=rack-" + broker.id()));
        admin = new ClusterAdmin(brokers, Map.of("retry.backoff.ms", "20", "request.timeout.ms", "30000"));
    }

    void awaitStarted() {
        brokers.brokers().forEach(ClusterBroker::awaitStarted);
        admin.awaitBrokers(1, 2);
    }

    /** Sets the quotas of the client id with this name. */
    void setQuotas(String name, TunedCase tuned) {
        var client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, name));
        tuned.quotas.forEach((quota, value) -> {
            var change = List.of(new ClientQuotaAlteration.Op(quota, value.doubleValue()));
            get(admin.admin()
                    .alterClientQuotas(List.of(new ClientQuotaAlteration(client, change)))
                    .all());
        });
    }

    void setReplicationRate(int bytesPerSecond) {
        List<AlterConfigOp> rates = Stream.of("leader", "follower")
                .map(role -> new ConfigEntry(role + ".replication.throttled.rate", "" + bytesPerSecond))
                .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                .toList();
        for (ClusterBroker broker : brokers.brokers()) {
            var resource = new ConfigResource(ConfigResource.Type.BROKER, "" + broker.id());
            get(admin.admin().incrementalAlterConfigs(Map.of(resource, rates)).all());
        }
    }

    void createTopic(String name, TunedCase tuned) {
        int count = tuned.addsReplicas ? 1 : 2;
        Map<Integer, List<Integer>> assignment = new HashMap<>();
        for (int i = 0; i < tuned.partitions; i++) {
            assignment.put(i, replicas(i).subList(0, count));
        }
        Map<String, String> settings = new HashMap<>();
        tuned.topic.forEach((setting, value) -> settings.put(setting, value.toString()));
        admin.create(new NewTopic(name, assignment).configs(settings), count);
    }

    void addReplicas(List<TopicPartition> partitions) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
        partitions.forEach(
                each -> moves.put(each, Optional.of(new NewPartitionReassignment(replicas(each.partition())))));
        get(admin.admin().alterPartitionReassignments(moves).all());
        admin.awaitInSync(partitions.get(0).topic(), 2);
    }

    private static List<Integer> replicas(int partition) {
        return partition % 2 == 0 ? List.of(1, 2) : List.of(2, 1);
    }

    @Override
    public void close() {
        admin.close();
        brokers.close();
        zooKeeper.close();
    }
}
