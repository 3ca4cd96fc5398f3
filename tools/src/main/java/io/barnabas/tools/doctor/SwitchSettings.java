package io.barnabas.tools.doctor;

import io.barnabas.clients.DirectConnection;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.metadata.Tiering;
import io.barnabas.tools.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the topics with a setting of KIP-950. With ZooKeeper, a broker of Apache Kafka 3.9 does not start while any topic has one on. */
final class SwitchSettings {
    private static final List<String> NAMES = List.of(Tiering.COPY_DISABLE, Tiering.DELETE_ON_DISABLE);
    private static final int TOPICS_PER_REQUEST = 1_000;

    private SwitchSettings() {}

    /** Returns a line that names those topics, as far as the client may describe their settings. */
    static Optional<String> find(Examination examination, MetadataResponseBroker broker) {
        List<DescribeConfigsResource> topics = examination.metadata().topics().stream()
                .map(topic -> new DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.TOPIC.id())
                        .setResourceName(topic.name())
                        .setConfigurationKeys(NAMES))
                .toList();
        List<String> found = new ArrayList<>();
        try (DirectConnection connection = examination.connect(broker)) {
            for (int from = 0; from < topics.size(); from += TOPICS_PER_REQUEST) {
                var request = new DescribeConfigsRequestData()
                        .setResources(topics.subList(from, Math.min(from + TOPICS_PER_REQUEST, topics.size())));
                var response =
                        connection.sendRequest(ApiKeys.DESCRIBE_CONFIGS, request, new DescribeConfigsResponseData());
                response.results().stream()
                        .filter(topic -> topic.configs().stream().anyMatch(each -> "true".equals(each.value())))
                        .forEach(topic -> found.add(topic.resourceName()));
            }
        } catch (IOException | SchemaException | ApiException e) {
            // The other steps report a broker that fails.
        }
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of("No broker of Apache Kafka 3.9 can start until you remove " + String.join(" and ", NAMES)
                        + " from these topics: " + Report.some(found));
    }
}
