package io.barnabas.tests.integration.export;

import static io.barnabas.tests.integration.ClusterAdmin.get;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.apache.kafka.common.security.token.delegation.TokenInformation;

/**
 * The state of a cluster in the admin API, without leaders, epochs and features.
 *
 * @param facts by their names
 * @param defaults the settings that topics inherit. Each release knows other ones
 */
record AdminView(Map<String, Object> facts, Map<String, Object> defaults) {

    /** @param owner is authenticated as the owner of the tokens */
    static AdminView of(Admin admin, Admin owner, List<String> groups) {
        AdminView view = new AdminView(new TreeMap<>(), new TreeMap<>());
        Map<String, Object> facts = view.facts;
        Collection<Node> nodes = get(admin.describeCluster().nodes());
        List<Integer> ids = nodes.stream().map(Node::id).toList();
        facts.put("cluster", get(admin.describeCluster().clusterId()));
        nodes.forEach(node -> facts.put("broker " + node.id(), node.toString()));
        facts.put("ACLs", sorted(get(admin.describeAcls(AclBindingFilter.ANY).values())));
        facts.put("SCRAM", get(admin.describeUserScramCredentials().all()));
        facts.put(
                "quotas",
                get(admin.describeClientQuotas(ClientQuotaFilter.all()).entities()));
        for (DelegationToken token : get(owner.describeDelegationToken().delegationTokens())) {
            TokenInformation info = token.tokenInfo();
            // Kafka 2.8 names no requester, because that is always the owner.
            facts.put(
                    "token " + token.hmacAsBase64String(),
                    info.toString().replace("tokenRequester=:", "tokenRequester=" + info.owner()));
        }
        get(admin.describeLogDirs(ids).allDescriptions())
                .forEach((id, dirs) -> dirs.forEach(
                        (dir, logs) -> facts.put(dir, sorted(logs.replicaInfos().keySet()))));
        for (String group : groups) {
            get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                    .forEach((partition, offset) -> facts.put(group + " in " + partition, offset));
        }
        Collection<String> topics =
                get(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        view.addPartitions(admin, topics);
        view.addSettings(admin, topics, ids);
        return view;
    }

    private void addPartitions(Admin admin, Collection<String> topics) {
        List<TopicPartition> ofUsers = new ArrayList<>();
        get(admin.describeTopics(topics).allTopicNames()).forEach((name, topic) -> {
            facts.put("id of " + name, topic.topicId());
            topic.partitions().forEach(info -> {
                TopicPartition partition = new TopicPartition(name, info.partition());
                facts.put("replicas of " + partition, info.replicas().toString());
                facts.put("ISR of " + partition, sorted(info.isr()));
                if (!name.startsWith("__")) {
                    ofUsers.add(partition);
                }
            });
        });
        Map.of("start of ", OffsetSpec.earliest(), "end of ", OffsetSpec.latest())
                .forEach((name, spec) -> {
                    Map<TopicPartition, OffsetSpec> specs = new HashMap<>();
                    ofUsers.forEach(partition -> specs.put(partition, spec));
                    get(admin.listOffsets(specs).all())
                            .forEach((partition, found) -> facts.put(name + partition, found.offset()));
                });
        get(admin.describeProducers(ofUsers).all())
                .forEach((partition, state) -> facts.put("producers of " + partition, sorted(state.activeProducers())));
    }

    private void addSettings(Admin admin, Collection<String> topics, List<Integer> brokers) {
        List<ConfigResource> resources = Stream.concat(
                        topics.stream().map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name)),
                        brokers.stream().map(id -> new ConfigResource(ConfigResource.Type.BROKER, id.toString())))
                .toList();
        get(admin.describeConfigs(resources).all()).forEach((resource, config) -> {
            for (ConfigEntry entry : config.entries()) {
                String name = entry.name() + " of " + resource.name();
                if (entry.source().name().startsWith("DYNAMIC")) {
                    facts.put(name, entry.value());
                } else if (resource.type() == ConfigResource.Type.TOPIC) {
                    defaults.put(name, entry.value());
                }
            }
        });
    }

    private static List<String> sorted(Collection<?> values) {
        return values.stream().map(Object::toString).sorted().toList();
    }

    /** Describes each fact that is different in the other view, and each default that both know and that is different. */
    List<String> differences(AdminView other) {
        TreeSet<String> names = new TreeSet<>(defaults.keySet());
        names.retainAll(other.defaults.keySet());
        names.addAll(facts.keySet());
        names.addAll(other.facts.keySet());
        return names.stream()
                .filter(name -> !Objects.equals(value(name), other.value(name)))
                .map(name -> name + ": " + value(name) + " -> " + other.value(name))
                .toList();
    }

    private Object value(String name) {
        return facts.getOrDefault(name, defaults.get(name));
    }
}
