package io.barnabas.console.overview;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerMove;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.BalancerClient;
import io.barnabas.console.cluster.Disks;
import io.barnabas.console.cluster.Disks.Disk;
import io.barnabas.console.cluster.EncryptionClient;
import io.barnabas.console.cluster.PartitionSurvey;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.groups.ClusterGroups;
import io.barnabas.console.groups.GroupDescription;
import io.barnabas.console.history.History;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Problem;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Sorting;
import io.barnabas.console.page.Templates;
import io.barnabas.diagnosis.InternalReplicas;
import io.barnabas.diagnosis.LeaderProbe;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.BrokerView;
import io.barnabas.server.config.keys.OffsetsConfigs;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.storage.tier.MetadataRecords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The first page: the problems of the cluster, and its load. */
public final class OverviewPage implements Page {
    private final BrokerView broker;
    private final LeaderlessProblems leaderless;
    private final LeaderHealthCheck leaders;
    private final ReportedProblems reported;
    private final EncryptionProblems encryption;
    private final BalancerClient balancer;
    private final Disks disks;
    private final TopicSettings settings;
    private final ClusterGroups groups;
    private final History history;
    private final Templates templates;

    public OverviewPage(
            BrokerView broker,
            BrokerClient brokers,
            BalancerClient balancer,
            Disks disks,
            TopicSettings settings,
            ClusterGroups groups,
            History history,
            Templates templates) {
        this.broker = broker;
        this.leaderless = new LeaderlessProblems(brokers, broker.storedElection());
        this.leaders = new LeaderHealthCheck(brokers, broker.time());
        this.reported = new ReportedProblems(brokers);
        this.encryption = new EncryptionProblems(
                new EncryptionClient(brokers, broker.broker().metadataCache()::image), broker.metrics());
        this.balancer = balancer;
        this.disks = disks;
        this.settings = settings;
        this.groups = groups;
        this.history = history;
        this.templates = templates;
    }

    @Override
    public Response show(Request request, User user) {
        MetadataImage metadata = broker.broker().metadataCache().image();
        DescribeBalancerResponseData status = balancer.status();
        PartitionSurvey survey = PartitionSurvey.of(metadata, status.demoted());
        Map<Integer, List<Disk>> allDisks = disks.read(metadata.brokers().keySet());
        Commands commands =
                Commands.of(broker.config().listeners(), metadata.brokers().get(broker.brokerId()));
        return templates.render(
                "overview",
                new Frame("Overview", Section.OVERVIEW, user, broker.brokerId()),
                new Overview(
                        problems(metadata, survey, allDisks, status, commands, user),
                        metadata,
                        survey,
                        allDisks,
                        history,
                        commands,
                        user,
                        Objects.requireNonNullElse(request.parameter(Sorting.SORT), "")));
    }

    private List<Problem> problems(
            MetadataImage metadata,
            PartitionSurvey survey,
            Map<Integer, List<Disk>> allDisks,
            DescribeBalancerResponseData status,
            Commands commands,
            User user) {
        List<Problem> problems = new ArrayList<>();
        Optional<String> noZooKeeper = broker.zooKeeperProblem().get();
        noZooKeeper.ifPresent(reason -> problems.add(new Problem(
                true,
                "This broker has no connection to ZooKeeper",
                reason + " This page may be outdated. If ZooKeeper does not run, start it on its machine, with the"
                        + " settings and the data that it had. For a service, use systemctl. For the shipped settings:",
                "bin/zookeeper-server-start.sh -daemon config/zookeeper.properties")));
        Map<String, Boolean> topics = new HashMap<>();
        Predicate<String> isVisible = topic -> topics.computeIfAbsent(topic, user::maySeeTopic);
        List<LeaderProbe.Failure> unserved = leaders.failures(metadata, survey.partitions());
        // First, because a missing key is the cause of partitions without a leader.
        problems.addAll(encryption.find(survey, commands, isVisible));
        problems.addAll(
                PartitionProblems.find(metadata, survey, commands, isVisible, settings::minIsrs, leaderless, unserved));
        problems.addAll(silentFollowers(metadata, allDisks.keySet(), unserved, commands));
        problems.addAll(
                internalReplicas(metadata, broker.config().get(OffsetsConfigs.OFFSETS_TOPIC_REPLICATION_FACTOR)));
        problems.addAll(reported.find(metadata.brokers().keySet(), noZooKeeper.isEmpty(), commands, isVisible));
        problems.addAll(DiskProblems.find(allDisks, survey, commands));
        problems.addAll(stalledMoves(status.running(), commands));
        status.demoted().forEach(id -> problems.add(demotion(id, commands)));
        problems.addAll(GroupProblems.find(
                history.growingLags(),
                group -> user.maySee(AclOperation.DESCRIBE, ResourceType.GROUP, group),
                group -> groups.describe(List.of(group)).values().stream().anyMatch(GroupDescription::isShareGroup),
                commands));
        // Broken links cause other problems, whose advice would mislead.
        problems.sort(Comparator.comparing(Problem::isSevere)
                .thenComparing(Problem::isBrokenLinks)
                .reversed());
        return problems;
    }

    private static Problem demotion(int brokerId, Commands commands) {
        return new Problem(
                false,
                "Broker " + brokerId + " is demoted",
                "It leads only where no other replica can, so the other brokers do its work. After the maintenance, give it"
                        + " its leadership back:",
                commands.of("kafka-balance", "--undemote " + brokerId));
    }

    static List<Problem> stalledMoves(List<BalancerMove> running, Commands commands) {
        long stalled = running.stream().filter(BalancerClient::isStalled).count();
        return stalled == 0
                ? List.of()
                : List.of(new Problem(
                        false,
                        "No progress in " + Format.count(stalled, "move") + " of the balancer",
                        "The old replicas stay until the new ones are in sync. Check that the brokers of the moves run and"
                                + " have free space. The page Balance lists the moves, and so does this command:",
                        commands.of("kafka-balance", "--status")));
    }

    /** Reports the brokers that do not answer, unless they are reported as leaders. Their own problems are unknown. */
    static List<Problem> silentFollowers(
            MetadataImage metadata, Set<Integer> answering, List<LeaderProbe.Failure> unserved, Commands commands) {
        return metadata.brokers().keySet().stream()
                .filter(id -> !answering.contains(id) && unserved.stream().noneMatch(failure -> failure.leader() == id))
                .map(id -> new Problem(
                        false,
                        "Broker " + id + " does not answer this broker",
                        "Its disks and its own problems are not shown here. This command asks all brokers directly:",
                        commands.of("kafka-doctor", "--zookeeper HOST:PORT")))
                .toList();
    }

    /** @param offsetsFactor the replication factor with which this broker would create the offsets topic */
    static List<Problem> internalReplicas(MetadataImage metadata, int offsetsFactor) {
        int brokers = metadata.brokers().size();
        List<Problem> problems = new ArrayList<>();
        if (metadata.topic(InternalTopics.GROUP_METADATA) == null) {
            InternalReplicas.ofNewOffsetsTopic(offsetsFactor, brokers)
                    .ifPresent(shortage -> problems.add(new Problem(
                            false, "Consumer groups cannot work", shortage.title() + ". " + shortage.advice(), "")));
        }
        TopicImage tier = metadata.topic(MetadataRecords.TOPIC);
        if (tier != null) {
            InternalReplicas.ofTierMetadata(
                            tier.name(),
                            tier.partitions().stream()
                                    .mapToInt(each -> each.replicas().size()),
                            brokers)
                    .ifPresent(shortage -> problems.add(new Problem(false, shortage.title(), shortage.advice(), "")));
        }
        return problems;
    }
}
