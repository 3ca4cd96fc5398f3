package io.barnabas.simulation;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.ShareJob;
import io.barnabas.simulation.client.SimShareMember;
import io.barnabas.simulation.client.Supervisor;
import io.barnabas.simulation.invariant.ShareGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;

/** The share group of a scenario. Its three members read the two partitions that the transactions write. */
final class ShareCast {
    private static final String GROUP = "workers";

    private final ShareGroup rules;
    private final List<TopicPartition> partitions;
    private final List<Supervisor<SimShareMember>> supervisors = new ArrayList<>();

    /** @param partitions all of one topic */
    ShareCast(SimulatedCluster cluster, IntSupplier nodes, List<TopicPartition> partitions) {
        String topic = partitions.get(0).topic();
        boolean committedOnly = cluster.queue().random().nextInt(3) > 0;
        this.partitions = partitions;
        this.rules = cluster.checker().addShareGroup(topic, committedOnly);
        cluster.network().observeResponses(rules::onResponse);
        Map<String, String> settings = new TreeMap<>();
        if (committedOnly) {
            settings.put("share.isolation.level", "read_committed");
            settings.put("share.auto.offset.reset", "earliest");
        }
        if (cluster.histories().topics().containsKey(ShareGroup.DEAD_LETTERS)) {
            configure(
                    cluster,
                    ConfigEntity.topic(ShareGroup.DEAD_LETTERS),
                    Map.of("errors.deadletterqueue.group.enable", "true"));
            settings.put("errors.deadletterqueue.topic.name", ShareGroup.DEAD_LETTERS);
        }
        configure(cluster, ConfigEntity.group(GROUP), settings);
        Map<PartitionId, TopicPartition> byId = new TreeMap<>();
        partitions.forEach(partition -> byId.put(cluster.histories().id(partition), partition));
        ShareJob job = new ShareJob(GROUP, topic, byId, rules);
        List<Integer> brokers = cluster.brokers().stream().map(SimBroker::id).toList();
        for (int i = 0; i < 3; i++) {
            int node = nodes.getAsInt();
            supervisors.add(new Supervisor<>(
                    "worker-" + i,
                    cluster.queue(),
                    false,
                    life -> new SimShareMember(cluster.network(), life, node, brokers, job)));
        }
    }

    /** There are no faults yet, so all brokers soon know the settings. */
    private static void configure(SimulatedCluster cluster, ConfigEntity entity, Map<String, String> settings) {
        var written = cluster.brokers().get(0).configStore().alter(entity, stored -> settings);
        cluster.run(200);
        if (!settings.equals(written.getNow(null))) {
            throw new IllegalStateException("the settings of " + entity + " are not written");
        }
    }

    List<Supervisor<SimShareMember>> supervisors() {
        return supervisors;
    }

    List<String> missing() {
        return rules.unfinished(partitions);
    }
}
