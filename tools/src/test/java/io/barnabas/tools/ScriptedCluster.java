package io.barnabas.tools;

import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.ApiVersionsResponseData.ApiVersion;
import io.barnabas.common.message.DescribeClusterResponseData;
import io.barnabas.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponsePartition;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Scripted brokers with common metadata. The brokers 1 and 2 are ours, 3 is Apache's, and every other id is absent. */
public final class ScriptedCluster implements AutoCloseable {
    private final List<ScriptedBroker> brokers = new ArrayList<>();
    private final MetadataResponseData metadata = new MetadataResponseData().setControllerId(1);

    public ScriptedCluster() throws IOException {
        DescribeClusterResponseData cluster = new DescribeClusterResponseData();
        for (int id = 1; id <= 3; id++) {
            ScriptedBroker broker =
                    new ScriptedBroker(Map.of(ApiKeys.METADATA, metadata, ApiKeys.DESCRIBE_CLUSTER, cluster));
            brokers.add(broker);
            metadata.brokers()
                    .add(new MetadataResponseBroker()
                            .setNodeId(id)
                            .setHost("localhost")
                            .setPort(broker.port()));
            cluster.brokers().add(new DescribeClusterBroker().setBrokerId(id));
        }
        List<ApiVersion> versions = Stream.of(ApiKeys.values())
                .filter(api -> api.id < ApiKeys.DESCRIBE_BALANCER.id)
                .map(api -> new ApiVersion().setApiKey(api.id).setMaxVersion(api.latestVersion()))
                .toList();
        brokers.get(2).serve(ApiKeys.API_VERSIONS, request -> new ApiVersionsResponseData().setApiKeys(versions));
    }

    /** Adds the next partition of a topic. Its first replica leads. */
    public void addPartition(String name, Integer... replicas) {
        if (metadata.topics().stream().noneMatch(each -> each.name().equals(name))) {
            metadata.topics().add(new MetadataResponseTopic().setName(name).setIsInternal(name.startsWith("__")));
        }
        metadata.topics().stream().filter(each -> each.name().equals(name)).forEach(topic -> topic.partitions()
                .add(new MetadataResponsePartition()
                        .setPartitionIndex(topic.partitions().size())
                        .setLeaderId(replicas[0])
                        .setReplicaNodes(List.of(replicas))
                        .setIsrNodes(List.of(replicas))));
    }

    /** Lets the brokers answer. The handler gets the id of the broker. */
    public void serve(ApiKeys api, BiFunction<Integer, ApiMessage, ApiMessage> handler) {
        List.of(1, 2, 3).forEach(id -> brokers.get(id - 1).serve(api, request -> handler.apply(id, request)));
    }

    /** The address of Apache's broker, so that a command has to look for ours. */
    public String bootstrap() {
        return brokers.get(2).address();
    }

    @Override
    public void close() throws IOException {
        for (ScriptedBroker broker : brokers) {
            broker.close();
        }
    }
}
