package io.barnabas.tools.encryption;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.admin.TopicPartitionInfo;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeEncryptionResponseData;
import io.barnabas.common.message.DescribeEncryptionResponseData.EncryptedReplica;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.TerseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * The answers of all brokers about their encryption, joined with the assignments of the partitions.
 *
 * @param brokers the brokers that are registered or have a replica, by their ids
 * @param replicas the replicas that are assigned or that a broker has, by partition and broker
 */
record EncryptionSurvey(List<Broker> brokers, List<Replica> replicas) {
    private static final CallOptions POLL = new CallOptions(10_000);

    enum Kind {
        BARNABAS,
        APACHE,
        /** Registered, but without an answer. */
        UNREACHABLE,
        /** Not registered. */
        ABSENT
    }

    /** @param response null unless the kind is BARNABAS */
    record Broker(int id, Kind kind, DescribeEncryptionResponseData response) {}

    /** @param log null if the broker has reported none */
    record Replica(TopicPartition partition, Broker broker, EncryptedReplica log) {
        /** Why it needs an operator, although its broker answers; or null. */
        String problem() {
            if (log == null) {
                // A broker cannot create an encrypted log without its master key.
                return broker.response() == null
                        ? null
                        : "The log is missing. Check the broker's log directories and master key.";
            }
            return log.problem() == null && log.offline() ? "The log is offline." : log.problem();
        }
    }

    /** @param topics empty for all */
    static EncryptionSurvey take(Admin admin, Set<String> topics) throws ExecutionException, InterruptedException {
        Map<Integer, CompletableFuture<DescribeEncryptionResponseData>> asked = new HashMap<>();
        for (Node node : admin.describeCluster().get().nodes()) {
            asked.put(
                    node.id(),
                    admin.privateCalls()
                            .describeEncryption(node.id(), topics.isEmpty() ? null : List.copyOf(topics), POLL));
        }
        Map<Integer, Broker> brokers = new TreeMap<>();
        Set<Replica> replicas = new TreeSet<>(Comparator.comparing(Replica::partition)
                .thenComparing(each -> each.broker().id()));
        for (int id : asked.keySet()) {
            Broker broker = broker(id, asked.get(id));
            brokers.put(id, broker);
            if (broker.response() != null) {
                broker.response()
                        .replicas()
                        .forEach(log -> replicas.add(
                                new Replica(new TopicPartition(log.topic(), log.partition()), broker, log)));
            }
        }
        for (TopicDescription topic :
                describe(admin, topics.isEmpty() ? admin.listTopics(true).get().keySet() : topics)) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                for (Node node : partition.replicas()) {
                    Broker broker = brokers.computeIfAbsent(node.id(), id -> new Broker(id, Kind.ABSENT, null));
                    // The set keeps the replica that the broker has reported.
                    replicas.add(new Replica(new TopicPartition(topic.name(), partition.partition()), broker, null));
                }
            }
        }
        return new EncryptionSurvey(List.copyOf(brokers.values()), List.copyOf(replicas));
    }

    private static Broker broker(int id, CompletableFuture<DescribeEncryptionResponseData> response)
            throws ExecutionException, InterruptedException {
        try {
            return new Broker(id, Kind.BARNABAS, response.get());
        } catch (ExecutionException e) {
            Errors error = ((ApiException) e.getCause()).error();
            if (error != Errors.UNSUPPORTED_VERSION && !error.retriable()) {
                throw e;
            }
            return new Broker(id, error.retriable() ? Kind.UNREACHABLE : Kind.APACHE, null);
        }
    }

    private static List<TopicDescription> describe(Admin admin, Set<String> names)
            throws ExecutionException, InterruptedException {
        List<TopicDescription> topics = new ArrayList<>();
        for (CompletableFuture<TopicDescription> topic :
                admin.describeTopics(names).values()) {
            try {
                topics.add(topic.get());
            } catch (ExecutionException e) {
                // A topic may be deleted in the meantime.
                if (((ApiException) e.getCause()).error() != Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                    throw e;
                }
            }
        }
        return topics;
    }

    List<Broker> brokers(Kind kind) {
        return brokers.stream().filter(each -> each.kind() == kind).toList();
    }

    /** @throws TerseException if no Barnabas broker has answered */
    Broker anyOfOurs() {
        return brokers(Kind.BARNABAS).stream()
                .findFirst()
                .orElseThrow(
                        () -> new TerseException("Encryption needs at least one Barnabas broker, and none answers."));
    }
}
