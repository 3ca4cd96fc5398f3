package io.barnabas.console.action;

import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.barnabas.common.message.DescribeLogDirsRequestData;
import io.barnabas.common.message.DescribeLogDirsResponseData;
import io.barnabas.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import io.barnabas.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import io.barnabas.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.server.config.KafkaConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The settings of a cluster's topics, and the size of partition 0 of the topic orders. */
final class FakeTopics {
    static final Map<String, String> DEFAULTS =
            KafkaConfig.of(Map.of("zookeeper.connect", "localhost:2181")).topicConfigDefaults();

    /** What the topic orders sets. Other topics have the defaults. */
    final Map<String, String> overrides = new HashMap<>();

    FakeTopics(FakeCluster cluster, long bytes) {
        cluster.sendResponse(DescribeConfigsRequestData.class, request -> {
            Map<String, String> values = new HashMap<>(DEFAULTS);
            if (request.resources().get(0).resourceName().equals("orders")) {
                values.putAll(overrides);
            }
            return new DescribeConfigsResponseData()
                    .setResults(List.of(new DescribeConfigsResult()
                            .setConfigs(values.entrySet().stream()
                                    .map(each -> new DescribeConfigsResourceResult()
                                            .setName(each.getKey())
                                            .setValue(each.getValue()))
                                    .toList())));
        });
        cluster.sendResponse(DescribeLogDirsRequestData.class, request -> new DescribeLogDirsResponseData()
                .setResults(List.of(new DescribeLogDirsResult()
                        .setTopics(List.of(new DescribeLogDirsTopic()
                                .setName("orders")
                                .setPartitions(List.of(new DescribeLogDirsPartition().setPartitionSize(bytes))))))));
    }
}
