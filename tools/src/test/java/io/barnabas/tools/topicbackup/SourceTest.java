package io.barnabas.tools.topicbackup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.partition.LeaderClient;
import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.ListGroupsResponseData;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponsePartition;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.ScriptedBroker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceTest {
    private static final Uuid TOPIC_ID = new Uuid(1, 2);

    private final ScriptedBroker broker = new ScriptedBroker(Map.of());
    private final Map<String, String> settings = Map.of("bootstrap.servers", broker.address());
    private final NavigableMap<String, String> skipped = new TreeMap<>();

    SourceTest() throws IOException {}

    @AfterEach
    void stopBroker() throws IOException {
        broker.close();
    }

    private void serveTopic(String name, Errors error, int leader) {
        MetadataResponsePartition partition =
                new MetadataResponsePartition().setLeaderId(leader).setReplicaNodes(List.of(1));
        broker.serve(ApiKeys.METADATA, request -> new MetadataResponseData()
                .setControllerId(1)
                .setBrokers(List.of(new MetadataResponseBroker()
                        .setNodeId(1)
                        .setHost("localhost")
                        .setPort(broker.port())))
                .setTopics(List.of(new MetadataResponseTopic()
                        .setName(name)
                        .setTopicId(TOPIC_ID)
                        .setErrorCode(error.code())
                        .setPartitions(List.of(partition)))));
    }

    @ParameterizedTest
    @CsvSource({"NONE, -1, 1", "NONE, 1, 0", "UNKNOWN_TOPIC_OR_PARTITION, -1, 0", "TOPIC_AUTHORIZATION_FAILED, -1, 0"})
    void shouldReportGroupsThatNoBrokerListsBecauseTheirPartitionIsOffline(Errors error, int leader, int expected)
            throws Exception {
        serveTopic(InternalTopics.GROUP_METADATA, error, leader);
        broker.serve(ApiKeys.LIST_GROUPS, request -> new ListGroupsResponseData());
        List<String> failures = new ArrayList<>();

        try (Admin admin = Admin.create(settings)) {
            new Source(admin, skipped).groupOffsets(Map.of(), failures::add);
        }

        assertEquals(List.of(expected, Map.of()), List.of(failures.size(), skipped));
    }

    @Test
    void shouldListTheGroupsAgainAfterABrokerHasFailed() throws Exception {
        serveTopic(InternalTopics.GROUP_METADATA, Errors.NONE, 1);
        AtomicInteger listings = new AtomicInteger();
        broker.serve(ApiKeys.LIST_GROUPS, request -> new ListGroupsResponseData()
                .setErrorCode((listings.incrementAndGet() == 1 ? Errors.UNKNOWN_SERVER_ERROR : Errors.NONE).code()));
        List<String> failures = new ArrayList<>();

        try (Admin admin = Admin.create(settings)) {
            new Source(admin, skipped).groupOffsets(Map.of(), failures::add);
        }

        assertEquals(List.of(), failures);
    }

    @ParameterizedTest
    @CsvSource({"8000000000000000042, true", "86400000, false", "9223372036854775807, false"})
    void shouldSkipATopicWhoseRestoreIsUnfinished(String deleteRetentionMs, boolean isSkipped) throws Exception {
        serveTopic("orders", Errors.NONE, 1);
        broker.serve(ApiKeys.LIST_OFFSETS, request -> new ListOffsetsResponseData()
                .setTopics(List.of(new ListOffsetsTopicResponse()
                        .setName("orders")
                        .setPartitions(List.of(new ListOffsetsPartitionResponse().setOffset(0))))));
        broker.serve(ApiKeys.DESCRIBE_CONFIGS, request -> new DescribeConfigsResponseData()
                .setResults(List.of(new DescribeConfigsResult()
                        .setResourceType(ConfigResource.Type.TOPIC.id())
                        .setResourceName("orders")
                        .setConfigs(List.of(new DescribeConfigsResourceResult()
                                .setName("delete.retention.ms")
                                .setValue(deleteRetentionMs))))));

        try (Admin admin = Admin.create(settings)) {
            Source source = new Source(admin, skipped);

            assertEquals(
                    isSkipped, source.survey(source.describe(List.of("orders"))).isEmpty());
        }

        assertEquals(isSkipped, skipped.toString().contains("unfinished"), skipped::toString);
    }

    @Test
    void shouldNameThePartitionThatIsOffline() throws Exception {
        serveTopic("orders", Errors.NONE, -1);

        try (Admin admin = Admin.create(settings)) {
            Source source = new Source(admin, skipped);
            SortedMap<String, TopicDescription> topics = source.describe(List.of("orders"));
            // Any error ends the wait for a leader sooner than a timeout does.
            serveTopic("orders", Errors.INVALID_TOPIC_EXCEPTION, -1);
            source.survey(topics);
        }

        assertEquals(Map.of("orders", "Its partition 0 is offline."), skipped);
    }

    @Test
    void shouldGiveUpIfTheQuotaNeverLetsABatchThrough() {
        serveTopic("orders", Errors.NONE, 1);
        AtomicInteger fetches = new AtomicInteger();
        broker.serve(ApiKeys.FETCH, request -> new FetchResponseData()
                .setThrottleTimeMs(1)
                .setErrorCode((fetches.incrementAndGet() > 200 ? Errors.UNKNOWN_SERVER_ERROR : Errors.NONE).code()));

        try (LeaderClient client =
                LeaderClient.factory(settings, "", List.of("orders")).get()) {
            ApiException failure = assertThrows(
                    ApiException.class,
                    () -> new RetryingLeader(client, new TopicPartition("orders", 0), TOPIC_ID).fetch(0, -1, false));

            assertEquals(Errors.THROTTLING_QUOTA_EXCEEDED, failure.error());
        }
    }
}
