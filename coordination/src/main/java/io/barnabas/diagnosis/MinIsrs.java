package io.barnabas.diagnosis;

import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.barnabas.common.message.DescribeConfigsResponseData;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Builds the requests for min.insync.replicas of any number of topics, and reads the responses. */
public final class MinIsrs {
    public static final String SETTING = "min.insync.replicas";

    /** A broker reads each topic's settings from ZooKeeper, and must answer within the timeout of one request. */
    private static final int TOPICS_PER_REQUEST = 500;

    private static final byte TOPIC = 2;

    private MinIsrs() {}

    public static List<DescribeConfigsRequestData> requests(Collection<String> topics) {
        List<DescribeConfigsResource> all = topics.stream()
                .map(topic -> new DescribeConfigsResource()
                        .setResourceType(TOPIC)
                        .setResourceName(topic)
                        .setConfigurationKeys(List.of(SETTING)))
                .toList();
        List<DescribeConfigsRequestData> requests = new ArrayList<>();
        for (int from = 0; from < all.size(); from += TOPICS_PER_REQUEST) {
            requests.add(new DescribeConfigsRequestData()
                    .setResources(all.subList(from, Math.min(all.size(), from + TOPICS_PER_REQUEST))));
        }
        return requests;
    }

    /** The values by topic. A topic is missing if the broker has returned an error for it. */
    public static Map<String, Integer> of(DescribeConfigsResponseData response) {
        Map<String, Integer> values = new HashMap<>();
        response.results().forEach(result -> result.configs()
                .forEach(only -> values.put(result.resourceName(), Integer.valueOf(only.value()))));
        return values;
    }
}
