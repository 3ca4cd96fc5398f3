package io.barnabas.tools.topics;

import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.common.ShellWord;
import io.barnabas.tools.Bootstrap;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.SharedHelp;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code kafka-topics.sh}. */
final class TopicCommandOptions {
    private static final String[] ACTIONS = {"create", "list", "alter", "describe", "delete"};
    private static final String[] REPORTS = {
        "under-replicated-partitions", "under-min-isr-partitions", "at-min-isr-partitions", "unavailable-partitions"
    };

    @Heading("Actions (choose one)")
    @Option(names = "--list", description = "Print the names of the topics.")
    boolean list;

    @Option(names = "--describe", description = "Print each topic's settings, leaders, replicas and in-sync replicas.")
    boolean describe;

    @Option(names = "--create", description = "Create the topic.")
    boolean create;

    @Option(
            names = "--alter",
            description =
                    "Add partitions. kafka-configs.sh changes settings, and kafka-balance.sh the replication factor.")
    boolean alter;

    @Option(names = "--delete", description = "Delete the topics with all their records.")
    boolean delete;

    @Mixin
    final Bootstrap bootstrap = new Bootstrap();

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    @Heading("Which topics")
    @Option(
            names = "--topic",
            paramLabel = "NAME",
            description =
                    "A name for --create, otherwise a regular expression. Required, but --list and --describe default to all.")
    String topic;

    @Option(names = "--topic-id", paramLabel = "ID", description = "Describe the topic that has this id.")
    String topicId;

    @Option(names = "--exclude-internal", description = "Leave out internal topics such as __consumer_offsets.")
    boolean excludeInternal;

    @Option(names = "--if-exists", description = "Succeed even if no topic matches.")
    boolean ifExists;

    @Heading("For --create and --alter")
    @Option(
            names = "--partitions",
            paramLabel = "N",
            description = "The total number of partitions. It can only grow. Default: the broker's num.partitions.")
    Integer partitions;

    @Option(
            names = "--replication-factor",
            paramLabel = "N",
            description =
                    "With --create: the replicas of each partition. Default: the broker's default.replication.factor.")
    Integer replicationFactor;

    @Option(
            names = "--replica-assignment",
            paramLabel = "BROKERS",
            description =
                    "Place the replicas by hand: 1:2,2:3 puts partition 0 on brokers 1 and 2, and partition 1 on 2 and 3.")
    String replicaAssignment;

    @Option(
            names = "--config",
            paramLabel = "KEY=VALUE",
            description = "A setting of a new topic, such as retention.ms=86400000. Repeatable.")
    List<String> config = new ArrayList<>();

    @Option(names = "--if-not-exists", description = "Succeed without a change if the new topic exists already.")
    boolean ifNotExists;

    @Heading("Filters for --describe")
    @Option(names = "--unavailable-partitions", description = "Partitions without a live leader.")
    boolean unavailable;

    @Option(names = "--under-replicated-partitions", description = "Partitions with a replica that is out of sync.")
    boolean underReplicated;

    @Option(names = "--under-min-isr-partitions", description = "Partitions that refuse writes with acks=all.")
    boolean underMinIsr;

    @Option(
            names = "--at-min-isr-partitions",
            description = "Partitions that will refuse such writes after one more failure.")
    boolean atMinIsr;

    @Option(names = "--topics-with-overrides", description = "Topics with settings of their own, without partitions.")
    boolean withOverrides;

    @Mixin
    final JsonOption json = new JsonOption();

    @Heading("For old scripts")
    @Option(
            names = "--delete-config",
            paramLabel = "KEY",
            description = "Refused. Use kafka-configs.sh --alter --delete-config.")
    List<String> deleteConfig;

    @Option(
            names = "--partition-size-limit-per-response",
            paramLabel = "N",
            description = "No effect: a cluster with ZooKeeper describes all partitions in one response.")
    Integer partitionsPerResponse;

    /** @throws UsageException when the options do not go together */
    void check(GivenOptions given) {
        if (given.among(ACTIONS).size() != 1) {
            throw new UsageException(
                    "Command must include exactly one action: --list, --describe, --create, --alter or --delete");
        }
        bootstrap.require();
        if (describe && ifExists && topic == null && topicId == null) {
            throw new UsageException("--topic or --topic-id is required to describe a topic");
        }
        if (!list && !describe) {
            given.require("topic");
        }
        if (alter) {
            if (!config.isEmpty()) {
                throw new UsageException(
                        "Option combination \"[[bootstrap-server], [config]]\" can't be used with option \"[alter]\"",
                        "kafka-configs.sh --alter --topic " + ShellWord.quote(topic)
                                + " --add-config KEY=VALUE changes a setting.");
            }
            if (replicationFactor != null) {
                throw new UsageException(
                        partitions == null
                                ? UsageException.missing("partitions").getMessage()
                                : "Option \"[replication-factor]\" can't be used with option \"[alter]\"",
                        balanceHint());
            }
            given.require("partitions");
        }
        checkCombinations(given);
    }

    private String balanceHint() {
        // Here --topic is a regular expression or a list, for which the balancer has an option of its own.
        String topics = topic.matches("[\\w.-]+")
                ? " --topic " + topic
                : " --include " + ShellWord.quote(topic.replace(',', '|'));
        return "kafka-balance.sh --bootstrap-server "
                + ShellWord.quote(bootstrap.givenServers().orElse("HOST:PORT"))
                + (commandConfig == null ? "" : " --command-config " + ShellWord.quote(commandConfig))
                + " --replication-factor " + replicationFactor + topics
                + " shows a plan for this change. Add --execute to carry it out.";
    }

    private void checkCombinations(GivenOptions given) {
        given.exclude("json", "create", "alter", "delete");
        given.exclude("config", "list", "describe", "delete");
        given.exclude("delete-config", "create", "list", "describe", "delete", "bootstrap-server");
        given.exclude("partitions", "list", "describe", "delete");
        given.exclude("replication-factor", "list", "describe", "delete");
        given.exclude("replica-assignment", "list", "describe", "delete");
        if (create) {
            given.exclude("replica-assignment", "partitions", "replication-factor");
        }
        for (String report : REPORTS) {
            given.exclude(report, "create", "list", "alter", "delete", "topics-with-overrides");
        }
        given.exclude("topics-with-overrides", "create", "list", "alter", "delete");
        given.exclude("if-exists", "create", "list");
        given.exclude("if-not-exists", "list", "alter", "describe", "delete");
        given.exclude("exclude-internal", "create", "alter", "delete");
    }
}
