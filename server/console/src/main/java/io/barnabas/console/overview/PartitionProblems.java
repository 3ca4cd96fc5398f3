package io.barnabas.console.overview;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.cluster.PartitionSurvey;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Problem;
import io.barnabas.diagnosis.LeaderProbe;
import io.barnabas.diagnosis.RackLoss;
import io.barnabas.diagnosis.Redundancy;
import io.barnabas.diagnosis.ReportedProblem;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds problems of brokers and partitions in the metadata of the cluster. */
final class PartitionProblems {
    /** Takes turns between the topics, so that a topic with many partitions does not keep the others from being named. */
    private static final Comparator<TopicPartition> TOPICS_IN_TURN =
            Comparator.comparingInt(TopicPartition::partition).thenComparing(TopicPartition::topic);
    /**
     * The fraction of leaders that may be on other replicas than the preferred ones. It is the default of
     * leader.imbalance.per.broker.percentage.
     */
    private static final double TOLERATED_IMBALANCE = 0.1;

    private final MetadataImage metadata;
    private final PartitionSurvey survey;
    private final Commands commands;
    private final Predicate<String> isVisible;
    private final List<Problem> problems = new ArrayList<>();
    /** The problems that each stopped broker causes. A broker with an entry has a part in an outage, also if its list is empty. */
    private final Map<Integer, List<Problem>> effects = new HashMap<>();

    private PartitionProblems(
            MetadataImage metadata, PartitionSurvey survey, Commands commands, Predicate<String> isVisible) {
        this.metadata = metadata;
        this.survey = survey;
        this.commands = commands;
        this.isVisible = isVisible;
    }

    /**
     * Finds the problems, causes before their effects.
     *
     * @param isVisible whether the user may see a topic
     * @param minInSync see {@link TopicSettings#minIsrs}
     * @param unserved the partitions for which their leaders have not told an offset
     */
    static List<Problem> find(
            MetadataImage metadata,
            PartitionSurvey survey,
            Commands commands,
            Predicate<String> isVisible,
            Function<Collection<String>, Map<String, Integer>> minInSync,
            LeaderlessProblems leaderless,
            List<LeaderProbe.Failure> unserved) {
        PartitionProblems found = new PartitionProblems(metadata, survey, commands, isVisible);
        found.addMissingController();
        int first = found.problems.size();
        found.addPartitionsWithoutLeader(leaderless);
        unserved.forEach(found::addUnserved);
        found.addRefusedWrites(minInSync);
        found.problems.addAll(first, found.stoppedBrokers());
        found.addReplicasThatCatchUp();
        found.addSingleCopies();
        found.addRackLosses(minInSync);
        found.addImbalance();
        return found.problems;
    }

    private void addMissingController() {
        if (metadata.controllerId() < 0) {
            problems.add(new Problem(
                    true,
                    "The cluster has no controller",
                    "Topics cannot be changed, and partitions get no new leaders. A broker becomes the controller as soon as"
                            + " it reaches ZooKeeper. Check that ZooKeeper runs. If not, start it on its machine, with the"
                            + " settings and the data that it had. For a service, use systemctl. For the shipped settings:",
                    "bin/zookeeper-server-start.sh -daemon config/zookeeper.properties"));
        }
    }

    private void addPartitionsWithoutLeader(LeaderlessProblems leaderless) {
        List<TopicPartition> lost = survey.withoutLeader();
        if (lost.isEmpty()) {
            return;
        }
        List<Problem> explained = leaderless.find(metadata, visible(lost), commands);
        List<Problem> outage = new ArrayList<>();
        outage.add(new Problem(
                true,
                partitions(lost.size()) + " without a leader",
                "Clients cannot read or write " + names(lost)
                        + ". Start the brokers that do not run, with their data. "
                        + (explained.size() < lost.size()
                                ? "This page explains only the first partitions. Others can wait for other brokers. "
                                : "")
                        + "This command lists the partitions and their brokers:",
                commands.of("kafka-topics", "--describe --unavailable-partitions")));
        outage.addAll(explained);
        addOutage(lost, outage);
    }

    /** Files the problems under a stopped broker if it explains all the partitions. Otherwise they stand alone. */
    private void addOutage(List<TopicPartition> partitions, List<Problem> outage) {
        Set<Integer> causes = new TreeSet<>(survey.loads().keySet());
        for (TopicPartition name : partitions) {
            PartitionImage partition = metadata.partition(name);
            List<Integer> stopped = partition.replicas().stream()
                    .filter(id -> !metadata.brokers().containsKey(id))
                    .toList();
            stopped.forEach(id -> effects.putIfAbsent(id, new ArrayList<>()));
            // An offline replica on a running broker has another cause, such as a failed disk.
            causes.retainAll(stopped.containsAll(partition.offlineReplicas()) ? stopped : List.of());
        }
        (causes.size() == 1 ? effects.get(causes.iterator().next()) : problems).addAll(outage);
    }

    private void addUnserved(LeaderProbe.Failure failure) {
        int count = failure.partitions().size();
        if (failure.error() == Errors.REQUEST_TIMED_OUT) {
            // Clients may still reach a leader that this broker does not.
            problems.add(new Problem(
                    true,
                    "Broker " + failure.leader() + " does not answer this broker",
                    "It leads " + names(failure.partitions())
                            + ". If links to it are reported as broken, let it run."
                            + " Otherwise it may hang: stop it, so that other in-sync replicas take over. Its own"
                            + " problems are not shown here. This command asks all brokers directly:",
                    commands.of("kafka-doctor", "--zookeeper HOST:PORT")));
            return;
        }
        problems.add(new Problem(
                true,
                "Broker " + failure.leader() + " does not serve " + partitions(count) + " that it leads",
                "Clients cannot read or write " + names(failure.partitions()) + ". " + failure.advice()
                        + " This command asks all leaders again:",
                commands.of("kafka-doctor", "--zookeeper HOST:PORT")));
    }

    private void addRefusedWrites(Function<Collection<String>, Map<String, Integer>> minInSync) {
        Map<String, Integer> minIsrs = minInSync.apply(survey.incomplete().stream()
                .map(TopicPartition::topic)
                .distinct()
                .toList());
        List<TopicPartition> refusing = new ArrayList<>();
        List<TopicPartition> unknown = new ArrayList<>();
        for (TopicPartition name : survey.incomplete()) {
            PartitionImage partition = metadata.partition(name);
            List<Integer> inSync = partition.isr().stream()
                    .filter(metadata.brokers()::containsKey)
                    .toList();
            Integer minIsr = minIsrs.get(name.topic());
            if (minIsr == null) {
                unknown.add(name);
            } else if (new Redundancy(partition.replicas().size(), inSync, minIsr).spareForWrites() < 0) {
                refusing.add(name);
            }
        }
        if (!unknown.isEmpty()) {
            problems.add(new Problem(
                    true,
                    partitions(unknown.size()) + " may refuse writes",
                    "Replicas are missing for " + names(unknown)
                            + ", and min.insync.replicas cannot be read. ZooKeeper does not"
                            + " answer, or the brokers' own user lacks DescribeConfigs on the topics. This command lists the partitions:",
                    commands.of("kafka-topics", "--describe --under-replicated-partitions")));
        }
        if (!refusing.isEmpty()) {
            addOutage(
                    refusing,
                    List.of(new Problem(
                            true,
                            partitions(refusing.size()) + " with too few replicas in sync",
                            "Producers with acks=all cannot write to " + names(refusing)
                                    + ", because fewer replicas are in sync than min.insync.replicas. Start brokers that do not"
                                    + " run, and wait until their replicas have caught up. This command lists the partitions:",
                            commands.of("kafka-topics", "--describe --under-min-isr-partitions"))));
        }
    }

    private List<Problem> stoppedBrokers() {
        List<Problem> stopped = new ArrayList<>();
        survey.loads().forEach((id, load) -> {
            if (!metadata.brokers().containsKey(id)) {
                String advice = load.withoutLeader() == 0
                        ? "If the machine is lost, start a new broker with broker.id=" + id
                                + ": it copies the messages from the others."
                        : "Do not start an empty broker with its id before you have checked its partitions. "
                                + costOfEmptyReplicas(load.withoutLeader());
                boolean isOutage = effects.containsKey(id);
                stopped.add(new Problem(
                        isOutage,
                        "Broker " + id + " is not running",
                        "It has a replica of " + partitions(load.replicas())
                                + (isOutage
                                        ? ". Clients are affected as listed below. "
                                        : ". They tolerate fewer failures until it is back. ")
                                + advice
                                + " To start it on its machine, with its data:",
                        "bin/kafka-server-start.sh -daemon config/server.properties",
                        effects.getOrDefault(id, List.of())));
            }
        });
        return stopped;
    }

    /** Explains the risk of a broker that returns without its data while some of its partitions have no leader. */
    static String costOfEmptyReplicas(int withoutLeader) {
        return "It holds " + partitions(withoutLeader)
                + " without a leader. Messages that only this broker has would be lost."
                + " With Apache Kafka's brokers, an empty replica can even become the leader, and the other replicas"
                + " then delete all their messages. The advice for each partition says whether that applies.";
    }

    private void addReplicasThatCatchUp() {
        List<TopicPartition> behind = survey.catchingUp();
        if (!behind.isEmpty()) {
            List<Integer> brokers = survey.loads().entrySet().stream()
                    .filter(load -> load.getValue().outOfSync() > 0
                            && metadata.brokers().containsKey(load.getKey()))
                    .map(Map.Entry::getKey)
                    .toList();
            problems.add(new Problem(
                    false,
                    partitions(behind.size()) + " with replicas that are behind",
                    "Replicas on " + ReportedProblem.brokers(brokers)
                            + " do not have the newest messages yet. This is normal for some"
                            + " minutes after a start or a reassignment. If it lasts, the disk or the network of the broker is"
                            + " too slow. This command lists the partitions:",
                    commands.of("kafka-topics", "--describe --under-replicated-partitions")));
        }
    }

    /**
     * Reports internal topics with one replica. They keep the replication factor of their creation, when the cluster often had one broker.
     */
    private void addSingleCopies() {
        List<String> topics = Stream.of(
                        InternalTopics.GROUP_METADATA,
                        InternalTopics.TRANSACTION_STATE,
                        InternalTopics.SHARE_GROUP_STATE)
                .filter(name -> metadata.topic(name) != null
                        && metadata.topic(name).partitions().stream()
                                .anyMatch(partition -> partition.replicas().size() == 1))
                .toList();
        if (!topics.isEmpty() && survey.loads().size() > 1) {
            problems.add(new Problem(
                    false,
                    "Only one replica of " + String.join(" and ", topics),
                    "While one broker is down, the groups or transactions that it coordinates stop, however many"
                            + " replicas their topics have. With its disk, their state is lost. This command shows a plan"
                            + " that adds replicas, and with --execute it starts the plan:",
                    commands.of(
                            "kafka-balance",
                            Redundancy.moreReplicas(topics, survey.loads().size()))));
        }
    }

    /** Reports the rack failures that a better placement would survive. The others are the choice of whoever made the topic. */
    private void addRackLosses(Function<Collection<String>, Map<String, Integer>> minInSync) {
        Map<Integer, String> racks =
                RackLoss.racks(metadata.brokers().values(), BrokerRegistration::id, broker -> broker.rack()
                        .orElse(null));
        // The page refreshes itself, so it reads the settings only of topics for which they can matter.
        Map<String, List<List<Integer>>> uneven = new TreeMap<>();
        metadata.forEachTopic(topic -> {
            List<List<Integer>> assignment =
                    topic.partitions().stream().map(PartitionImage::replicas).toList();
            if (!RackLoss.isSpread(assignment, racks)) {
                uneven.put(topic.name(), assignment);
            }
        });
        RackLoss.topicsByLoss(uneven, racks, minInSync.apply(uneven.keySet())).forEach((loss, topics) -> {
            if (loss.isAvoidable()) {
                problems.add(new Problem(
                        false,
                        loss.text(),
                        "This affects " + Format.count(topics.size(), "topic")
                                + ". The balancer can spread the replicas of "
                                + Format.some(topics.stream().filter(isVisible), topics.size())
                                + ". The page Balance shows its plan, and so does this command:",
                        commands.of("kafka-balance", "--plan")));
            }
        });
    }

    private void addImbalance() {
        if (survey.ledByOthers() > TOLERATED_IMBALANCE * survey.partitions()) {
            problems.add(new Problem(
                    false,
                    "The brokers have uneven work",
                    Format.count(survey.ledByOthers()) + " of " + partitions(survey.partitions())
                            + (survey.ledByOthers() == 1 ? " is not led by its" : " are not led by their")
                            + " preferred broker, for example because it was restarted. The controller"
                            + " changes this every few minutes if auto.leader.rebalance.enable is true. To change it now:",
                    commands.of("kafka-leader-election", "--election-type preferred --all-topic-partitions")));
        }
    }

    private static String partitions(int count) {
        return Format.count(count) + (count == 1 ? " partition" : " partitions");
    }

    private Stream<TopicPartition> visible(List<TopicPartition> partitions) {
        return partitions.stream().sorted(TOPICS_IN_TURN).filter(partition -> isVisible.test(partition.topic()));
    }

    private String names(List<TopicPartition> partitions) {
        return Format.some(visible(partitions).map(TopicPartition::toString), partitions.size());
    }
}
