package io.barnabas.tools.doctor;

import io.barnabas.clients.DirectConnection;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.common.InternalTopics;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.diagnosis.InternalReplicas;
import java.io.IOException;
import java.util.List;

/** Checks whether the offsets topic works or can be created. Without it, consumers in a group wait without an error. */
final class GroupsStep implements Step {
    private static final String TOPIC = InternalTopics.GROUP_METADATA;
    private static final String FACTOR = InternalReplicas.OFFSETS_FACTOR;

    @Override
    public String name() {
        return "groups";
    }

    @Override
    public boolean isPrerequisite() {
        return false;
    }

    @Override
    public Finding examine(Examination examination) {
        MetadataResponseData cluster = examination.metadata();
        for (MetadataResponseTopic topic : cluster.topics()) {
            if (TOPIC.equals(topic.name())) {
                return examineExisting(examination, topic);
            }
        }
        MetadataResponseBroker broker = cluster.brokers().get(0);
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.BROKER.id())
                        .setResourceName(Integer.toString(broker.nodeId()))
                        .setConfigurationKeys(List.of(FACTOR))));
        try (DirectConnection connection = examination.connect(broker)) {
            return connection
                    .sendRequest(ApiKeys.DESCRIBE_CONFIGS, request, new DescribeConfigsResponseData())
                    .results()
                    .stream()
                    .flatMap(result -> result.configs().stream())
                    .findFirst()
                    .map(only -> judge(
                            Integer.parseInt(only.value()), cluster.brokers().size()))
                    .orElse(Finding.skipped("not checked: it needs the permission DescribeConfigs on the cluster"));
        } catch (IOException | SchemaException | ApiException | NumberFormatException e) {
            return Finding.skipped("not checked: broker " + broker.nodeId() + " did not report " + FACTOR);
        }
    }

    private static Finding examineExisting(Examination examination, MetadataResponseTopic topic) {
        long offline = topic.partitions().stream()
                .filter(partition -> partition.leaderId() < 0)
                .count();
        if (offline > 0) {
            return Finding.fail(
                    TOPIC + " has no leader for " + offline + " of "
                            + MetadataStep.counted(topic.partitions().size(), "partition"),
                    "Consumers whose group is stored in these partitions can neither join nor commit. The step 'metadata' above says what to do.");
        }
        if (ToleranceStep.isWeakened(topic)
                && ToleranceStep.examine(examination, List.of(topic)).failed()) {
            return Finding.fail("groups may be unable to join and commit: " + TOPIC + " lacks in-sync replicas");
        }
        return Finding.ok("the topic " + TOPIC + " exists, and its partitions have leaders");
    }

    private static Finding judge(int factor, int brokers) {
        return InternalReplicas.ofNewOffsetsTopic(factor, brokers)
                .map(shortage -> Finding.warn("consumer groups cannot work: " + shortage.title(), shortage.advice()))
                .orElse(Finding.ok(
                        TOPIC + " will be created for the first consumer group, and enough brokers run for that"));
    }
}
