package io.barnabas.console.topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.barnabas.common.message.DescribeLogDirsRequestData;
import io.barnabas.common.message.DescribeLogDirsResponseData;
import io.barnabas.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import io.barnabas.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import io.barnabas.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.cluster.ReplicaSizes;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.cluster.TopicStatistics;
import io.barnabas.console.groups.GroupTable;
import io.barnabas.console.history.FakeHistory;
import io.barnabas.console.history.Measure;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Templates;
import io.barnabas.server.config.ConfigSource;
import io.barnabas.server.config.KafkaConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TopicPagesTest {
    private static final User ADMIN = FakeUser.without("admin", Set.of());
    private static final int BYTES = 1_000;

    private final FakeCluster cluster = new FakeCluster(1, 2, 3);
    private final ReplicaSizes sizes = new ReplicaSizes(cluster.brokers, cluster.metadata::image);
    private final TopicStatistics statistics = new TopicStatistics(cluster.offsets, sizes, Time.SYSTEM);

    TopicPagesTest() {
        cluster.answer(DescribeLogDirsRequestData.class, this::sizes);
    }

    /** Each replica has the same size. */
    private DescribeLogDirsResponseData sizes(DescribeLogDirsRequestData request) {
        List<DescribeLogDirsTopic> topics = new ArrayList<>();
        cluster.metadata.image().forEachTopic(topic -> {
            if (request.topics() == null
                    || request.topics().stream().anyMatch(asked -> asked.topic().equals(topic.name()))) {
                topics.add(new DescribeLogDirsTopic()
                        .setName(topic.name())
                        .setPartitions(topic.partitions().stream()
                                .map(partition -> new DescribeLogDirsPartition()
                                        .setPartitionIndex(partition.partitionIndex())
                                        .setPartitionSize(BYTES))
                                .toList()));
            }
        });
        return new DescribeLogDirsResponseData().setResults(List.of(new DescribeLogDirsResult().setTopics(topics)));
    }

    private void answerSettings(String... names) {
        cluster.answer(DescribeConfigsRequestData.class, request -> new DescribeConfigsResponseData()
                .setResults(List.of(new DescribeConfigsResult()
                        .setConfigs(Arrays.stream(names)
                                .map(name -> new DescribeConfigsResourceResult()
                                        .setName(name)
                                        .setValue("2")
                                        .setConfigSource(ConfigSource.DYNAMIC_TOPIC_CONFIG.id()))
                                .toList()))));
    }

    private String list(User user, String... parameters) {
        TopicsPage page = new TopicsPage(cluster.metadata::image, statistics, sizes, 1, new Templates());
        return Html.of(page.show(Html.request(parameters), user));
    }

    private TopicPage page() {
        return new TopicPage(
                cluster.metadata::image,
                statistics,
                new TopicSettings(cluster.brokers, 1),
                new GroupTable(cluster.groups, cluster.offsets),
                FakeHistory.of(Map.of(
                        Measure.TOPIC_MESSAGES, Map.of("orders", 51.0, "salaries", 52.0),
                        Measure.GROUP_LAG, Map.of("billing", 61.0, "payroll", 62.0))),
                KafkaConfig.of(Map.of("zookeeper.connect", "zk:2181", "listeners", "PLAINTEXT://:9092"))
                        .listeners(),
                1,
                new Templates());
    }

    private String topic(User user, String name) {
        return Html.of(page().show(Html.request("name", name), user));
    }

    @Test
    void shouldAskForNoMoreTopicsThanItShows() {
        // Given
        for (int i = 0; i < 5_000; i++) {
            cluster.topic(String.format("topic-%04d", i), List.of(1));
        }
        List<Integer> asked = new ArrayList<>();
        cluster.answer(ListOffsetsRequestData.class, request -> {
            asked.add(request.topics().size());
            return new ListOffsetsResponseData();
        });

        // When
        String html = list(ADMIN, "search", "TOPIC-", "from", "4900");

        // Then
        assertTrue(html.contains(">topic-4900<") && html.contains(">topic-4999<"), html);
        assertFalse(html.contains(">topic-4899<"));
        assertTrue(html.contains("4,901 to 5,000 of 5,000"));
        assertEquals(List.of(100, 100, 100), asked);
    }

    @Test
    void shouldFindTopicsThatNeedAttention() {
        cluster.topic("fine", List.of(1, 2)).topic("degraded", List.of(1, 9)).topic("lost", List.of(9));
        assertTrue(list(ADMIN).contains("2 topics need attention"));
        String html = list(ADMIN, "troubled", "true");
        assertTrue(html.contains("1 with missing replicas") && html.contains("1 without a leader"), html);
        assertFalse(html.contains(">fine<"), html);
    }

    @Test
    void shouldSortBySize() {
        cluster.topic("small", List.of(1)).topic("zlarge", List.of(1), List.of(1));
        String html = list(ADMIN, "sort", "size");
        assertTrue(html.indexOf(">zlarge<") < html.indexOf(">small<"), html);
    }

    @Test
    void shouldHideWhatTheUserMayNotSee() {
        cluster.topic("orders", List.of(1)).topic("secrets", List.of(1));
        User user = FakeUser.without("alice", Set.of("DESCRIBE TOPIC secrets", "DESCRIBE_CONFIGS TOPIC orders"));
        String list = list(user);
        assertTrue(list.contains("orders") && !list.contains("secrets"), list);
        assertEquals(404, page().show(Html.request("name", "secrets"), user).status());
        assertFalse(
                Html.visible(page().show(Html.request("name", "orders"), user)).contains("Settings"));
    }

    @Test
    void shouldShowTheGroupsAndGraphsOfOneTopic() {
        cluster.topic("__consumer_offsets", List.of(1))
                .topic("orders", List.of(1))
                .topic("salaries", List.of(1));
        cluster.group("billing", 0, Map.of(new TopicPartition("orders", 0), 0L));
        cluster.group("payroll", 0, Map.of(new TopicPartition("salaries", 0), 0L));
        answerSettings();
        String page = Html.visible(page().show(Html.request("name", "orders"), ADMIN));
        assertTrue(page.contains("billing 0 0 s 0 Empty"), page);
        assertTrue(page.contains("orders 00:00 51") && page.contains("billing 00:00 61"), page);
        assertFalse(page.contains("payroll") || page.contains("salaries"), page);
    }

    @Test
    void shouldShowOneTopic() {
        cluster.topic("orders", List.of(1, 2, 3), List.of(2, 1, 9));
        answerSettings("min.insync.replicas", "retention.ms");
        String html = topic(ADMIN, "orders");
        assertTrue(html.contains("0 broker failures") && html.contains("without 9"), html);
        assertTrue(html.contains("retention.ms") && html.contains("this topic"), html);
        assertTrue(html.contains("2 kB") && html.contains("6 kB with all replicas"), html);
    }
}
