package io.barnabas.tools.doctor;

import io.barnabas.clients.DirectConnection;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.common.Quantities;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DescribeAclsRequestData;
import io.barnabas.common.message.DescribeAclsResponseData;
import io.barnabas.common.message.DescribeAclsResponseData.AclDescription;
import io.barnabas.common.message.DescribeAclsResponseData.DescribeAclsResource;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeTierRequestData;
import io.barnabas.common.message.DescribeTierResponseData;
import io.barnabas.common.message.DescribeTierResponseData.TieredReplica;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.diagnosis.InternalReplicas;
import io.barnabas.diagnosis.TierProblems;
import io.barnabas.metadata.Tiering;
import io.barnabas.storage.tier.MetadataRecords;
import io.barnabas.tools.Report;
import io.barnabas.tools.doctor.Finding.Verdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Reports the size and the problems of tiered storage, and the brokers that lack it. */
final class TierStep implements Step {
    private final String commandConfig;

    /** @param commandConfig the file with the client's settings, or null */
    TierStep(String commandConfig) {
        this.commandConfig = commandConfig;
    }

    @Override
    public String name() {
        return "tier";
    }

    @Override
    public boolean isPrerequisite() {
        return false;
    }

    @Override
    public Finding examine(Examination examination) {
        var responses = examination.sendToAll(
                ApiKeys.DESCRIBE_TIER,
                new DescribeTierRequestData().setTestTimeoutMs(examination.timeoutMs() * 3 / 4),
                DescribeTierResponseData::new);
        if (responses.received().isEmpty()) {
            return Finding.skipped("no broker reports tiered storage");
        }
        if (responses.received().values().stream()
                .anyMatch(response -> response.errorCode() == Errors.CLUSTER_AUTHORIZATION_FAILED.code())) {
            return Finding.skipped("not checked: it needs the permission Describe on the cluster");
        }
        List<String> lines = new ArrayList<>();
        responses
                .failed()
                .forEach((id, failure) -> lines.add("Broker " + id + " has not answered: " + failure.getMessage()));
        for (MetadataResponseBroker broker : examination.metadata().brokers()) {
            if (responses.unsupported().contains(broker.nodeId()) && lacksTiering(examination, broker)) {
                lines.add("Broker " + broker.nodeId()
                        + " has no tiered storage, so it cannot serve tiered topics. Give it the store of the others.");
            }
        }
        tooFewReplicas(examination.metadata()).ifPresent(lines::add);
        wildcardWriters(examination).ifPresent(lines::add);
        lines.addAll(BrokersStep.lines(TierProblems.of(responses.received()), examination, commandConfig));
        List<TieredReplica> leaders = responses.received().values().stream()
                .flatMap(response -> response.replicas().stream())
                .filter(TieredReplica::isLeader)
                .toList();
        boolean isHealthy = lines.isEmpty();
        examination.metadata().brokers().stream()
                .filter(broker -> responses.received().containsKey(broker.nodeId()))
                .findFirst()
                .flatMap(broker -> SwitchSettings.find(examination, broker))
                .ifPresent(lines::add);
        // Among our own brokers, those settings matter only for the way back.
        return new Finding(
                lines.isEmpty() || (isHealthy && responses.unsupported().isEmpty()) ? Verdict.OK : Verdict.WARN,
                summary(responses.received().size(), leaders),
                lines);
    }

    private static String summary(int brokers, List<TieredReplica> leaders) {
        return Quantities.count(leaders.size(), "tiered partition") + " led by " + Quantities.count(brokers, "broker")
                + ": "
                + Quantities.bytes(
                        leaders.stream().mapToLong(TieredReplica::remoteBytes).sum()) + " remote, "
                + Quantities.bytes(
                        leaders.stream().mapToLong(TieredReplica::lagBytes).sum()) + " to be copied";
    }

    /** Whether a broker's settings say so. Apache's brokers lack DescribeTier also if they have tiered storage. */
    private static boolean lacksTiering(Examination examination, MetadataResponseBroker broker) {
        var request = new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.BROKER.id())
                        .setResourceName(Integer.toString(broker.nodeId()))
                        .setConfigurationKeys(List.of(Tiering.BROKER_SETTING))));
        try (DirectConnection connection = examination.connect(broker)) {
            return connection
                    .sendRequest(ApiKeys.DESCRIBE_CONFIGS, request, new DescribeConfigsResponseData())
                    .results()
                    .stream()
                    .flatMap(result -> result.configs().stream())
                    .anyMatch(config -> "false".equals(config.value()));
        } catch (IOException | SchemaException | ApiException e) {
            // The other steps report a broker that fails.
            return false;
        }
    }

    /** Names the principals that may write to the metadata topic only because a pattern includes it. */
    private static Optional<String> wildcardWriters(Examination examination) {
        var request = new DescribeAclsRequestData()
                .setResourceTypeFilter(ResourceType.TOPIC.code())
                .setResourceNameFilter(MetadataRecords.TOPIC)
                .setPatternTypeFilter(PatternType.MATCH.code())
                .setPrincipalFilter(null)
                .setHostFilter(null)
                .setOperation((byte) AclOperation.ANY.code())
                .setPermissionType(AclPermissionType.ANY.code());
        List<DescribeAclsResource> resources;
        try (DirectConnection connection =
                examination.connect(examination.metadata().brokers().get(0))) {
            resources = connection
                    .sendRequest(ApiKeys.DESCRIBE_ACLS, request, new DescribeAclsResponseData())
                    .resources();
        } catch (IOException | SchemaException | ApiException e) {
            // The other steps report a broker that fails.
            return Optional.empty();
        }
        Set<String> writers = new TreeSet<>();
        Set<String> decided = new HashSet<>();
        for (DescribeAclsResource resource : resources) {
            for (AclDescription acl : resource.acls()) {
                if (acl.operation() == AclOperation.WRITE.code() || acl.operation() == AclOperation.ALL.code()) {
                    boolean isDecision = acl.permissionType() == AclPermissionType.DENY.code()
                            || resource.resourceName().equals(MetadataRecords.TOPIC);
                    (isDecision ? decided : writers).add(acl.principal());
                }
            }
        }
        writers.removeAll(decided);
        return writers.isEmpty() || decided.contains(AccessControlEntry.EVERYBODY)
                ? Optional.empty()
                : Optional.of("A wildcard or prefix lets " + Report.some(List.copyOf(writers)) + " write to "
                        + MetadataRecords.TOPIC + ", and so delete the records of every tiered topic. With"
                        + " kafka-acls.sh, deny Write on this topic, or allow it by name.");
    }

    /** Checks the replicas of the metadata topic. The brokers check its settings. */
    static Optional<String> tooFewReplicas(MetadataResponseData cluster) {
        IntStream replicas = cluster.topics().stream()
                .filter(topic -> MetadataRecords.TOPIC.equals(topic.name()))
                .flatMap(topic -> topic.partitions().stream())
                .mapToInt(partition -> partition.replicaNodes().size());
        return InternalReplicas.ofTierMetadata(
                        MetadataRecords.TOPIC, replicas, cluster.brokers().size())
                .map(shortage -> shortage.title() + ". " + shortage.advice());
    }
}
