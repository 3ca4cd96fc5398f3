package io.barnabas.console.action;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.ElectLeadersRequestData;
import io.barnabas.common.message.ElectLeadersRequestData.TopicPartitions;
import io.barnabas.common.message.ElectLeadersResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.BalancerClient;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Section;
import io.barnabas.http.Request;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.server.handler.Auditor.Subject;
import io.barnabas.server.link.BrokerClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Moves leaderships back to the preferred replicas, for example after a restart of a broker. */
final class LeaderElection implements Action {
    private static final int MAX_IN_REQUEST = 1_000;
    private static final int MAX_VERSION = 2;
    private static final byte PREFERRED = 0;

    private final Supplier<MetadataImage> metadata;
    private final BrokerClient brokers;
    private final BalancerClient balancer;

    LeaderElection(Supplier<MetadataImage> metadata, BrokerClient brokers, int self) {
        this.metadata = metadata;
        this.brokers = brokers;
        this.balancer = new BalancerClient(timeoutMs -> brokers, self);
    }

    @Override
    public ActionPlan plan(Request request, User user) {
        requirePermission(user);
        MetadataImage image = metadata.get();
        Map<TopicPartition, PartitionImage> possible = new TreeMap<>();
        TreeSet<Integer> behind = new TreeSet<>();
        List<Integer> demoted = balancer.status().demoted();
        image.forEachTopic(topic -> {
            for (PartitionImage partition : topic.partitions()) {
                int preferred = partition.replicas().get(0);
                if (partition.leader() != preferred && !demoted.contains(preferred)) {
                    if (partition.isr().contains(preferred) && image.brokers().containsKey(preferred)) {
                        possible.put(new TopicPartition(topic.name(), partition.partitionIndex()), partition);
                    } else {
                        behind.add(preferred);
                    }
                }
            }
        });
        String waiting = behind.stream().map(String::valueOf).collect(Collectors.joining(", "));
        if (possible.isEmpty()) {
            throw new ActionException(
                    behind.isEmpty()
                            ? "All partitions have their preferred leaders already."
                                    + (demoted.isEmpty() ? "" : " Demoted brokers do not count.")
                            : "No leadership can move now. Wait until these brokers run and have all messages: "
                                    + waiting + ".");
        }
        return new ActionPlan(
                Subject.ofCluster(ApiKeys.ELECT_LEADERS),
                "Elect the preferred leaders of " + Format.count(possible.size(), "partition"),
                behind.isEmpty()
                        ? List.of()
                        : List.of("Other partitions wait until these brokers run and have all messages: " + waiting
                                + "."),
                List.of("Partition", "Leader now", "New leader"),
                possible.entrySet().stream()
                        .filter(each -> user.maySee(
                                AclOperation.DESCRIBE,
                                ResourceType.TOPIC,
                                each.getKey().topic()))
                        .map(each -> List.of(
                                each.getKey().topic() + " " + each.getKey().partition(),
                                each.getValue().leader() < 0
                                        ? "none"
                                        : "broker " + each.getValue().leader(),
                                "broker " + each.getValue().replicas().get(0)))
                        .toList(),
                Section.BROKERS.path(),
                confirming -> {
                    requirePermission(confirming);
                    return elect(List.copyOf(possible.keySet()), confirming);
                });
    }

    private static void requirePermission(User user) {
        Checks.permission(
                user, ApiKeys.ELECT_LEADERS, AclOperation.ALTER, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    private List<String> elect(List<TopicPartition> partitions, User user) {
        List<String> problems = new ArrayList<>();
        for (int from = 0; from < partitions.size(); from += MAX_IN_REQUEST) {
            int to = Math.min(partitions.size(), from + MAX_IN_REQUEST);
            ElectLeadersResponseData response = BrokerClient.await(brokers.send(
                    metadata.get().controllerId(),
                    request(partitions.subList(from, to)),
                    MAX_VERSION,
                    (ElectLeadersResponseData read) -> read));
            if (response == null || response.errorCode() != Errors.NONE.code()) {
                problems.add("Nothing is known about the elections of "
                        + Format.count(partitions.size() - from, "partition") + ". "
                        + (response == null
                                ? "The controller does not answer."
                                : Errors.forCode(response.errorCode()).message()));
                return problems;
            }
            response.replicaElectionResults().forEach(topic -> topic.partitionResult().stream()
                    .filter(result -> result.errorCode() != Errors.NONE.code()
                            && result.errorCode() != Errors.ELECTION_NOT_NEEDED.code())
                    .forEach(result ->
                            problems.add(name(topic.topic(), result.partitionId(), user) + " has no new leader. "
                                    + Errors.forCode(result.errorCode()).message())));
        }
        return problems;
    }

    private static String name(String topic, int partition, User user) {
        return user.maySeeTopic(topic) ? topic + " " + partition : "A partition of a topic that you may not describe";
    }

    private static ElectLeadersRequestData request(List<TopicPartition> partitions) {
        Map<String, TopicPartitions> topics = new LinkedHashMap<>();
        partitions.forEach(tp -> topics.computeIfAbsent(tp.topic(), name -> new TopicPartitions().setTopic(name))
                .partitions()
                .add(tp.partition()));
        return new ElectLeadersRequestData()
                .setElectionType(PREFERRED)
                .setTopicPartitions(new ArrayList<>(topics.values()))
                .setTimeoutMs(Checks.TIMEOUT_MS);
    }
}
