package io.barnabas.feature.balancer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.ApiVersionsResponseData.ApiVersion;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.barnabas.common.message.DescribeLogDirsRequestData;
import io.barnabas.common.message.DescribeLogDirsResponseData;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.broker.StoreConfigStore;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.EndPoint;
import io.barnabas.metadata.Tiering;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.ResponseHandler;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.storage.tier.MetadataRecords;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TieredClusterTest {
    private final ManualLoop thread = new ManualLoop();
    private final Loop loop = new Loop(thread, Time.SYSTEM);
    private final MetadataCache metadata = new MetadataCache();
    private final ConfigStore configs =
            new StoreConfigStore(new InMemoryMetadataServer(Runnable::run, () -> 0).connect(), Time.SYSTEM);
    private final Map<Integer, Long> firstTimestamps = new HashMap<>();
    private final ClusterCalls calls = new ClusterCalls(
            new BrokerClient(
                    (id, endPoint, clientId) -> new Link(id),
                    id -> new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "host", 9092),
                    "balancer",
                    BrokerClient.DEFAULT_TIMEOUT_MS),
            metadata::image,
            loop);

    /** Broker 1 has tiered storage. Broker 2 is too old for it. Broker 3 does not describe its settings. */
    private final class Link implements BrokerLink {
        private final int id;

        Link(int id) {
            this.id = id;
        }

        @Override
        public ScheduledExecutorService loop() {
            return thread;
        }

        @Override
        public void send(ApiMessage request, short version, int timeoutMs, ResponseHandler handler) {
            handler.onResponse(respond(request), () -> {});
        }

        private ApiMessage respond(ApiMessage request) {
            if (request instanceof ListOffsetsRequestData list) {
                firstTimestamps.putIfAbsent(
                        id, list.topics().get(0).partitions().get(0).timestamp());
                return new ListOffsetsResponseData();
            } else if (request instanceof DescribeConfigsRequestData) {
                var setting = new DescribeConfigsResourceResult().setValue(Boolean.toString(id == 1));
                return new DescribeConfigsResponseData()
                        .setResults(List.of(
                                new DescribeConfigsResult().setConfigs(id == 3 ? List.of() : List.of(setting))));
            } else if (request instanceof DescribeLogDirsRequestData) {
                return new DescribeLogDirsResponseData();
            }
            return new ApiVersionsResponseData()
                    .setApiKeys(List.of(
                            new ApiVersion().setApiKey(ApiKeys.LIST_OFFSETS.id).setMaxVersion((short)
                                    (id == 2 ? 7 : 9))));
        }

        @Override
        public void close() {
            // There is no connection.
        }
    }

    private void addTopic(String name, int leader) {
        metadata.update(new UpdateMetadataRequestData()
                .setLiveBrokers(Stream.of(1, 2, 3)
                        .map(id -> new UpdateMetadataBroker().setId(id))
                        .toList())
                .setUngroupedPartitionStates(List.of(
                        new UpdateMetadataPartitionState().setTopicName(name).setLeader(leader))));
    }

    @Test
    void shouldMeasureFromTheLocalStartIfTheLeaderKnowsIt() {
        addTopic("a", 1);
        addTopic("b", 2);

        var unused = new WriteRates(calls, loop, 1_000).measure();
        thread.advance(0);

        assertEquals(Map.of(1, -4L, 2, -2L), firstTimestamps);
    }

    @Test
    void shouldBarOnlyTieredTopicsFromTheBrokersThatAreKnownToLackTieredStorage() {
        // Given
        addTopic(MetadataRecords.TOPIC, 1);
        configs.alter(ConfigEntity.topic("tiered"), present -> Map.of(Tiering.TOPIC_SETTING, "true"))
                .join();
        configs.alter(ConfigEntity.topic("local"), present -> Map.of(Tiering.TOPIC_SETTING, "false"))
                .join();

        // When
        CompletableFuture<TierLimits> limits = TierLimits.find(calls, configs, loop);
        thread.advance(0);

        // Then
        assertEquals(Set.of(2, 9), limits.getNow(null).barred("tiered", Set.of(9)));
        assertEquals(Set.of(9), limits.getNow(null).barred("local", Set.of(9)));
    }
}
