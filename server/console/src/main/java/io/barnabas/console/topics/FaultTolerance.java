package io.barnabas.console.topics;

import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Problem;
import io.barnabas.diagnosis.Redundancy;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.TopicImage;
import java.util.List;
import java.util.function.BiPredicate;

/** Calculates how many brokers can fail while clients go on using a topic, and what would make it more. */
public final class FaultTolerance {
    private final String topic;
    private final List<PartitionImage> partitions;
    private final MetadataImage metadata;
    private final int minInSync;
    private final Commands commands;
    /** The lowest number of replicas in sync that a partition has. */
    private final int inSync;

    /** @param minInSync the topic's min.insync.replicas; 0 if it is unknown */
    FaultTolerance(TopicImage topic, MetadataImage metadata, int minInSync, Commands commands) {
        this.topic = topic.name();
        this.partitions = topic.partitions();
        this.metadata = metadata;
        this.minInSync = minInSync;
        this.commands = commands;
        this.inSync = partitions.stream()
                .mapToInt(partition ->
                        isAlive(partition.leader()) ? partition.isr().size() : 0)
                .min()
                .orElse(0);
    }

    private boolean isAlive(int broker) {
        return metadata.brokers().containsKey(broker);
    }

    /** Whether {@link #forWriting} is known. */
    public boolean knowsWriting() {
        return minInSync > 0;
    }

    /** The number of brokers that can fail while producers with {@code acks=all} can still write to all partitions. */
    public int forWriting() {
        return Math.max(0, inSync - minInSync);
    }

    /** The number of brokers that can fail while consumers can still read all partitions. */
    public int forReading() {
        return Math.max(0, inSync - 1);
    }

    /** What limits it, and what to do. Null if nothing should be done. */
    public Problem problem() {
        int replicas = partitions.stream()
                .mapToInt(partition -> partition.replicas().size())
                .min()
                .orElse(0);
        if (inSync < replicas) {
            return missingReplicas();
        } else if (replicas == 1) {
            return singleReplica();
        } else if (minInSync >= replicas) {
            return new Problem(
                    false,
                    "Producers stop when any broker fails",
                    "The setting min.insync.replicas is " + minInSync + ", and there are " + replicas + " replicas. So"
                            + " producers with acks=all need all of them. This command lets them go on without one:",
                    setMinInSync(replicas - 1));
        } else if (minInSync == 1 && replicas > 2) {
            return new Problem(
                    false,
                    "Failures of several brokers can lose messages",
                    "The setting min.insync.replicas is 1. If the other replicas are down, one broker alone confirms messages,"
                            + " and they are lost with it. This command makes producers with acks=all wait for two replicas:",
                    setMinInSync(2));
        }
        return null;
    }

    private String setMinInSync(int replicas) {
        return commands.of(
                "kafka-configs",
                "--alter --entity-type topics --entity-name " + topic + " --add-config min.insync.replicas="
                        + replicas);
    }

    private Problem missingReplicas() {
        if (inSync == 0) {
            String stopped = brokers((partition, replica) -> !isAlive(replica));
            return new Problem(
                    true,
                    "Some partitions have no leader",
                    "Nobody can read or write them. "
                            + (stopped.isEmpty() ? "" : "Start " + stopped + ". ")
                            + "The overview says which brokers the first of them wait for, and what an unclean election"
                            + " would lose. So does this command, with the brokers' zookeeper.connect:",
                    commands.of("kafka-doctor", "--topic " + topic + " --zookeeper HOST:PORT"));
        }
        String brokers = brokers((partition, replica) -> !partition.isr().contains(replica) || !isAlive(replica));
        String command = commands.of("kafka-topics", "--describe --topic " + topic);
        if (inSync < minInSync) {
            return new Problem(
                    true,
                    "Producers with acks=all cannot write to all partitions",
                    "Some partitions have fewer replicas in sync than min.insync.replicas, which is " + minInSync
                            + ". Start " + brokers
                            + ", or wait until the replicas there have caught up. This command shows"
                            + " the partitions:",
                    command);
        }
        return new Problem(
                false,
                "Some replicas are not in sync",
                "The topic tolerates fewer failures until the replicas on " + brokers
                        + " have caught up. This command shows the partitions:",
                command);
    }

    /** Names the brokers with a matching replica. Empty if there is none. */
    private String brokers(BiPredicate<PartitionImage, Integer> matches) {
        List<String> ids = partitions.stream()
                .flatMap(partition -> partition.replicas().stream().filter(replica -> matches.test(partition, replica)))
                .distinct()
                .sorted()
                .map(String::valueOf)
                .toList();
        return ids.isEmpty() ? "" : (ids.size() == 1 ? "broker " : "brokers ") + String.join(", ", ids);
    }

    private Problem singleReplica() {
        String title = "Some partitions have only one replica";
        String explanation =
                "Nobody can use them while its broker does not run, and a broken disk loses their messages.";
        if (metadata.brokers().size() == 1) {
            return new Problem(
                    false,
                    title,
                    explanation
                            + " There is only one broker. Start another one with its own broker.id, port and log.dirs:",
                    "bin/kafka-server-start.sh -daemon config/server-2.properties");
        }
        return new Problem(
                false,
                title,
                explanation + " This command shows a plan that adds replicas, and with --execute it starts the plan:",
                commands.of(
                        "kafka-balance",
                        Redundancy.moreReplicas(
                                List.of(topic), metadata.brokers().size())));
    }
}
