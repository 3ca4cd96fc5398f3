package io.barnabas.console.cluster;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeEncryptionResponseData;
import io.barnabas.common.message.DescribeEncryptionResponseData.EncryptedReplica;
import io.barnabas.console.cluster.EncryptionClient.Responses;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.ReplicaNote;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The encryption of a topic, as its replicas report it.
 *
 * @param unsettled the replicas that are not known to be as the settings ask
 */
public record TopicEncryption(State state, List<ReplicaNote> unsettled) {
    /** The state of the records on the brokers that answer. */
    public enum State {
        YES,
        /** Segments are being rewritten in either direction, or an encrypted topic has a replica on Apache's broker or remote segments. */
        PARTLY,
        NO,
        /** No replica has answered. */
        UNKNOWN
    }

    /** The state of each of these topics, by name. */
    public static Map<String, TopicEncryption> of(Collection<TopicImage> topics, Responses responses) {
        Map<TopicPartition, Map<Integer, EncryptedReplica>> logs = new HashMap<>();
        responses.ours().forEach((id, answer) -> answer.replicas().forEach(log -> logs.computeIfAbsent(
                        new TopicPartition(log.topic(), log.partition()), partition -> new HashMap<>())
                .put(id, log)));
        Map<String, TopicEncryption> byName = new HashMap<>();
        for (TopicImage topic : topics) {
            List<Replica> replicas = new ArrayList<>();
            for (PartitionImage each : topic.partitions()) {
                TopicPartition partition = new TopicPartition(topic.name(), each.partitionIndex());
                each.replicas()
                        .forEach(id -> replicas.add(new Replica(
                                partition,
                                id,
                                responses.apache().contains(id),
                                responses.ours().get(id),
                                logs.getOrDefault(partition, Map.of()).get(id))));
            }
            byName.put(topic.name(), summary(replicas));
        }
        return byName;
    }

    private static TopicEncryption summary(List<Replica> replicas) {
        List<EncryptedReplica> logs =
                replicas.stream().map(Replica::log).filter(Objects::nonNull).toList();
        boolean onApache = replicas.stream().anyMatch(Replica::isApache);
        boolean wanted = logs.stream().anyMatch(EncryptedReplica::wanted);
        State state;
        if (wanted) {
            boolean readable = onApache
                    || logs.stream().anyMatch(log -> !log.wanted() || log.plainBytes() > 0 || log.mayBeRemote());
            state = readable ? State.PARTLY : State.YES;
        } else if (logs.stream().anyMatch(log -> !log.masterKey().isEmpty())) {
            state = State.PARTLY;
        } else {
            return new TopicEncryption(logs.isEmpty() && !onApache ? State.UNKNOWN : State.NO, List.of());
        }
        return new TopicEncryption(
                state,
                replicas.stream()
                        .filter(replica -> !replica.isSettled(wanted))
                        .map(replica -> new ReplicaNote(replica.partition().toString(), replica.id(), replica.reason()))
                        .toList());
    }

    /**
     * @param broker null without an answer
     * @param log null if the answer does not have it
     */
    private record Replica(
            TopicPartition partition,
            int id,
            boolean isApache,
            DescribeEncryptionResponseData broker,
            EncryptedReplica log) {
        boolean isSettled(boolean wanted) {
            return isApache ? !wanted : log != null && log.settled() && log.wanted() == wanted;
        }

        String reason() {
            if (isApache) {
                return "The broker runs Apache Kafka, which stores the messages readable.";
            } else if (broker == null) {
                return "The broker does not answer.";
            } else if (log == null) {
                return "The broker has no open log for it. " + Objects.toString(broker.masterKeyProblem(), "");
            } else if (log.problem() != null) {
                return (log.offline() ? "It is offline. " : "") + log.problem();
            } else if (log.settled()) {
                return "Its broker has another setting than other brokers. A change takes some seconds.";
            }
            long left = log.wanted() ? log.plainBytes() : log.encryptedBytes();
            return left == 0
                    ? "Its key is being updated."
                    : "The broker has " + Format.bytes(left) + " left to " + (log.wanted() ? "encrypt." : "decrypt.");
        }
    }
}
