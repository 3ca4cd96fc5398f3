package io.barnabas.tools.admin;

import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.AdminConfig;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.clients.admin.ElectionType;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.Hints;
import io.barnabas.tools.SharedHelp;
import io.barnabas.tools.ToolException;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** {@code kafka-leader-election.sh}: starts preferred or unclean leader elections. */
@UsesCluster(changedBy = UsesCluster.ALWAYS)
@Command(
        name = "kafka-leader-election.sh",
        description =
                "Moves the leadership of partitions to their preferred replicas, or revives leaderless partitions.",
        footer = {
            "# Balance the leaders after a broker has restarted",
            "kafka-leader-election.sh --bootstrap-server localhost:9092 --election-type preferred --all-topic-partitions",
            "# Do so for one partition",
            "kafka-leader-election.sh --bootstrap-server localhost:9092 --election-type preferred --topic orders --partition 0",
            "# Do so for the partitions in a file",
            "echo '{\"partitions\":[{\"topic\":\"orders\",\"partition\":1}]}' > election.json && kafka-leader-election.sh --bootstrap-server localhost:9092 --election-type preferred --path-to-json-file election.json"
        })
public final class LeaderElectionCommand extends AdminTool {
    private static final String FAILED = "org.apache.kafka.server.common.AdminCommandFailedException";
    private static final String API_TIMEOUT_MS = "30000";
    private static final String REQUEST_TIMEOUT_MS = "15000";

    @Heading("Action")
    @Option(
            names = "--election-type",
            paramLabel = "TYPE",
            converter = AnyCase.class,
            description =
                    "preferred: the first replica becomes the leader if it is in sync. unclean: a partition without a leader gets one even if it is out of sync, which can lose records. Required.")
    ElectionType electionType;

    @Heading("Connection")
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(
            names = {"--admin.config", "--command-config"},
            paramLabel = "FILE",
            description = SharedHelp.CLIENT_SETTINGS)
    String adminConfig;

    @Heading("Which partitions (choose one)")
    @Option(names = "--all-topic-partitions", description = "Every partition of the cluster.")
    boolean all;

    @Option(names = "--topic", paramLabel = "NAME", description = "One partition of this topic. Needs --partition.")
    String topic;

    @Option(names = "--partition", paramLabel = "N", description = "The number of that partition.")
    Integer partitionNumber;

    @Option(
            names = "--path-to-json-file",
            paramLabel = "FILE",
            description = "The partitions in a JSON file, as in the last example.")
    String file;

    private String cure;

    /** Reads the type of election in upper or lower case. */
    static final class AnyCase implements ITypeConverter<ElectionType> {
        @Override
        public ElectionType convert(String text) {
            return ElectionType.valueOf(text.toUpperCase(Locale.ROOT));
        }
    }

    LeaderElectionCommand(PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
    }

    public static void main(String[] args) {
        exit(new LeaderElectionCommand(System.out, System.err), args);
    }

    @Override
    public Integer call() throws ExecutionException, InterruptedException, IOException {
        check();
        Collection<TopicPartition> chosen = partitions();
        try (Admin admin = connect()) {
            elect(admin, electionType, chosen);
        }
        return SUCCESS;
    }

    @Override
    protected int failed(Exception failure) {
        super.failed(failure);
        hint(cure);
        return FAILURE;
    }

    private void check() {
        require("election-type", "bootstrap-server");
        if (given().among("topic", "all-topic-partitions", "path-to-json-file").size() != 1) {
            throw new UsageException(
                    "One and only one of the following options is required: topic, all-topic-partitions, path-to-json-file");
        }
        if (topic != null) {
            require("partition");
        } else if (partitionNumber != null) {
            throw new UsageException("Option partition is only allowed if topic is used");
        }
    }

    /** Checks that an option is present. Apache's line for a missing option differs from that of its other commands. */
    private void require(String... options) {
        List<String> missing =
                Stream.of(options).filter(option -> !given().has(option)).toList();
        if (!missing.isEmpty()) {
            throw new UsageException("Missing required option(s): " + String.join(", ", missing));
        }
    }

    /** The selected partitions; null for all. */
    private Collection<TopicPartition> partitions() {
        if (file != null) {
            return ElectionFile.parse(content(file));
        }
        return topic == null ? null : List.of(new TopicPartition(topic, partitionNumber));
    }

    private Admin connect() throws IOException {
        Map<String, String> settings = adminConfig == null ? new HashMap<>() : propertiesFrom(adminConfig);
        settings.put(ClientConfigs.BOOTSTRAP_SERVERS, bootstrapServer);
        settings.putIfAbsent(AdminConfig.DEFAULT_API_TIMEOUT_MS, API_TIMEOUT_MS);
        settings.putIfAbsent(ClientConfigs.REQUEST_TIMEOUT_MS, REQUEST_TIMEOUT_MS);
        suitCommand(settings);
        return Admin.create(settings);
    }

    private void elect(Admin admin, ElectionType type, Collection<TopicPartition> chosen)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, Optional<ApiException>> outcomes;
        try {
            outcomes = admin.electLeaders(type, chosen, CallOptions.DEFAULT).get();
        } catch (ExecutionException e) {
            throw refused(e);
        }
        Set<TopicPartition> elected = new TreeSet<>();
        Set<TopicPartition> unneeded = new TreeSet<>();
        Map<TopicPartition, ApiException> failures = new TreeMap<>();
        outcomes.forEach((partition, failure) -> {
            if (failure.isEmpty()) {
                elected.add(partition);
            } else if (failure.get().error() == Errors.ELECTION_NOT_NEEDED) {
                unneeded.add(partition);
            } else {
                failures.put(partition, failure.get());
            }
        });
        if (!elected.isEmpty()) {
            out.println("Successfully completed leader election (" + type + ") for partitions " + joined(elected));
        }
        if (!unneeded.isEmpty()) {
            out.println("Valid replica already elected for partitions " + joined(unneeded));
        }
        failures.forEach((partition, failure) -> {
            out.println("Error completing leader election (" + type + ") for partition: " + partition + ": "
                    + kafkaText(failure));
            cure = cure == null ? cure(failure.error()) : cure;
        });
        if (!failures.isEmpty()) {
            throw new ToolException(FAILED, failures.size() + " replica(s) could not be elected");
        }
    }

    /** Returns the exception for an election request that has failed as a whole. */
    private RuntimeException refused(ExecutionException failure) throws ExecutionException {
        if (failure.getCause() instanceof BootstrapException) {
            out.println("Timeout waiting for election results");
            throw failure;
        }
        Errors error = Errors.forException(failure);
        String told = error == Errors.REQUEST_TIMED_OUT
                ? "Timeout waiting for election results"
                : error == Errors.CLUSTER_AUTHORIZATION_FAILED ? "Not authorized to perform leader election" : null;
        if (told == null) {
            throw failure;
        }
        cure = Hints.of(failure.getCause(), given().words());
        out.println(told);
        return new ToolException(FAILED, told);
    }

    private static String cure(Errors error) {
        return switch (error) {
            case PREFERRED_LEADER_NOT_AVAILABLE ->
                "the first of the partition's replicas must run and be in sync: kafka-topics.sh --describe"
                        + " --under-replicated-partitions shows who is not. It must not be demoted.";
            case ELIGIBLE_LEADERS_NOT_AVAILABLE ->
                "none of the partition's replicas runs: start one of the brokers under Replicas in kafka-topics.sh"
                        + " --describe.";
            default -> Hints.of(error);
        };
    }

    private static String joined(Set<TopicPartition> partitions) {
        StringJoiner joined = new StringJoiner(", ");
        partitions.forEach(each -> joined.add(each.toString()));
        return joined.toString();
    }
}
