package io.barnabas.tools.topics;

import io.barnabas.cli.Syntax;
import io.barnabas.cli.TerminalOutput;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.ListOffsetsOptions;
import io.barnabas.clients.admin.NewPartitions;
import io.barnabas.clients.admin.NewTopic;
import io.barnabas.clients.admin.OffsetInfo;
import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.admin.TopicListing;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.Hints;
import io.barnabas.tools.ReplicaAssignments;
import io.barnabas.tools.Result;
import io.barnabas.tools.Tool;
import io.barnabas.tools.ToolException;
import io.barnabas.tools.TopicFilter;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-topics.sh}: creates, lists, describes, grows and deletes topics. */
@UsesCluster(changedBy = {"--create", "--alter", "--delete"})
@Command(
        name = "kafka-topics.sh",
        description = "Creates, lists, describes, grows and deletes topics.",
        footer = {
            "# List the topics",
            "kafka-topics.sh --bootstrap-server localhost:9092 --list",
            "# Show the leader and the in-sync replicas of each partition",
            "kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic orders",
            "# Create a topic with three partitions",
            "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic payments --partitions 3"
        })
public final class TopicCommand extends Tool {
    private static final String LOGGER = "org.apache.kafka.tools.TopicCommand";

    private static final int UUID_BYTES = 16;

    /** The warning about keys must not delay the command for long. */
    private static final int OFFSETS_TIMEOUT_MS = 3000;

    @Mixin
    final TopicCommandOptions options = new TopicCommandOptions();

    private Set<String> known = Set.of();
    private String missing;

    TopicCommand(PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
    }

    public static void main(String[] args) {
        exit(new TopicCommand(System.out, System.err), args);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        options.check(given());
        Map<String, String> settings =
                options.commandConfig == null ? new HashMap<>() : propertiesFrom(options.commandConfig);
        settings.put(ClientConfigs.BOOTSTRAP_SERVERS, options.bootstrap.servers(err));
        suitCommand(settings);
        try (Admin admin = Admin.create(settings)) {
            return execute(admin);
        }
    }

    /** Reports that the client could not be created. */
    @Override
    protected int failed(Exception failure) {
        err.println(failure.getMessage());
        hint(failure);
        return FAILURE;
    }

    private int execute(Admin admin) throws InterruptedException {
        try {
            if (options.create) {
                create(admin);
            } else if (options.alter) {
                alter(admin);
            } else if (options.list) {
                options.json.print(new TopicNames(topics(admin)), out);
            } else if (options.describe) {
                options.json.printEach("topics", out, found -> describe(admin, found));
            } else {
                delete(admin);
            }
            return SUCCESS;
        } catch (ExecutionException | RuntimeException e) {
            return actionFailed(unwrap(e));
        }
    }

    private PrintStream messages() {
        return options.json.messages(out, err);
    }

    private int actionFailed(Throwable failure) {
        messages()
                .println("Error while executing topic command : "
                        + shownOn(messages(), failure).getMessage());
        out.flush();
        if (!(failure instanceof BootstrapException)) {
            log(shownOn(err, failure));
        }
        if (missing == null) {
            hint(failure);
        } else {
            hint(missing);
        }
        return FAILURE;
    }

    private Throwable shownOn(PrintStream stream, Throwable failure) {
        return missing != null && TerminalOutput.isTerminal(stream) ? notFound(options.topic) : failure;
    }

    private static ToolException notFound(String topic) {
        return ToolException.illegal("Topic '" + topic + "' does not exist as expected");
    }

    private void log(Throwable failure) {
        String text = logText(failure);
        if (!TerminalOutput.isTerminal(err)) {
            new ClientLogger("").error(LOGGER, text + "\n");
        } else {
            // If the line before this one went to a terminal too, it has just shown the message.
            err.println("ERROR " + (TerminalOutput.isTerminal(messages()) ? text.split(": ", 2)[0] : text));
        }
    }

    private static String logText(Throwable failure) {
        String text = failure.getMessage();
        boolean invalidValue = failure instanceof ApiException api
                && api.error() == Errors.INVALID_CONFIG
                && text.startsWith("Invalid value ");
        return invalidValue ? "org.apache.kafka.common.config.ConfigException: " + text : kafkaText(failure);
    }

    private void create(Admin admin) throws ExecutionException, InterruptedException {
        String name = options.topic;
        int partitions = Objects.requireNonNullElse(options.partitions, -1);
        int replicationFactor = Objects.requireNonNullElse(options.replicationFactor, -1);
        NewTopic topic = options.replicaAssignment != null
                ? new NewTopic(name, ReplicaAssignments.parse(options.replicaAssignment))
                : new NewTopic(name, partitions, (short) replicationFactor);
        Map<String, String> configs = configs();
        if (name.indexOf('.') >= 0 || name.indexOf('_') >= 0) {
            out.println(
                    "WARNING: Due to limitations in metric names, topics with a period ('.') or underscore ('_') could collide.");
        }
        if (options.replicationFactor != null && (replicationFactor < 1 || replicationFactor > Short.MAX_VALUE)) {
            throw ToolException.illegal(
                    "The replication factor must be between 1 and " + Short.MAX_VALUE + " inclusive");
        }
        if (options.partitions != null && partitions < 1) {
            throw ToolException.illegal("The partitions must be greater than 0");
        }
        try {
            admin.createTopics(List.of(topic.configs(configs))).get(name).get();
            out.println("Created topic " + name + ".");
        } catch (ExecutionException e) {
            if (Errors.forException(e) != Errors.TOPIC_ALREADY_EXISTS || !options.ifNotExists) {
                throw e;
            }
        }
    }

    private Map<String, String> configs() {
        Map<String, String> configs = new LinkedHashMap<>();
        for (String each : options.config) {
            int equals = each.indexOf('=');
            if (equals < 0 || each.substring(equals + 1).isBlank()) {
                throw ToolException.illegal(
                        "requirement failed: Invalid topic config: all configs to be added must be in the "
                                + "format \"key=val\".");
            }
            configs.put(
                    each.substring(0, equals).trim(), each.substring(equals + 1).trim());
        }
        if (configs.containsKey("message.format.version")) {
            out.println("WARNING: message.format.version=" + configs.get("message.format.version")
                    + " is deprecated. It has no effect once inter.broker.protocol.version is 3.0 or later.");
        }
        return configs;
    }

    private void alter(Admin admin) throws ExecutionException, InterruptedException {
        List<String> topics = existing(topics(admin));
        int partitions = options.partitions;
        Map<Integer, List<Integer>> assignments =
                options.replicaAssignment != null ? ReplicaAssignments.parse(options.replicaAssignment) : null;
        Map<String, NewPartitions> growth = new HashMap<>();
        Map<String, Integer> sizes = new TreeMap<>();
        for (TopicDescription topic : TopicDescriber.all(admin.describeTopics(topics))) {
            int existing = topic.partitions().size();
            sizes.put(topic.name(), existing);
            growth.put(
                    topic.name(),
                    assignments == null
                            ? NewPartitions.increaseTo(partitions)
                            : NewPartitions.increaseTo(partitions, from(existing, assignments)));
        }
        Set<String> withRecords = withRecords(admin, sizes);
        Map<String, CompletableFuture<Void>> grown = admin.createPartitions(growth);
        for (String topic : sizes.keySet()) {
            grown.get(topic).get();
            if (withRecords.contains(topic)) {
                err.println("WARNING: Topic '" + topic + "' holds records. With " + partitions
                        + " partitions instead of " + sizes.get(topic) + ", keys will map to other partitions,"
                        + " so new records of a key can be read before its old ones.");
            }
        }
    }

    /**
     * Returns the topics that hold records. A partition whose leader does not answer counts as empty.
     *
     * @param sizes the number of partitions of each topic
     */
    private static Set<String> withRecords(Admin admin, Map<String, Integer> sizes) {
        Map<TopicPartition, OffsetSpec> starts = new HashMap<>();
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        sizes.forEach((topic, size) -> {
            for (int partition = 0; partition < size; partition++) {
                starts.put(new TopicPartition(topic, partition), OffsetSpec.EARLIEST);
                ends.put(new TopicPartition(topic, partition), OffsetSpec.LATEST);
            }
        });
        ListOffsetsOptions quickly = new ListOffsetsOptions(false, OFFSETS_TIMEOUT_MS);
        Map<TopicPartition, CompletableFuture<OffsetInfo>> first = admin.listOffsets(starts, quickly);
        Set<String> topics = new HashSet<>();
        admin.listOffsets(ends, quickly).forEach((partition, last) -> {
            if (last.thenCombine(first.get(partition), (end, start) -> end.offset() > start.offset())
                    .exceptionally(unknown -> false)
                    .join()) {
                topics.add(partition.topic());
            }
        });
        return topics;
    }

    private static List<List<Integer>> from(int first, Map<Integer, List<Integer>> assignments) {
        List<List<Integer>> added = new ArrayList<>();
        assignments.forEach((partition, brokers) -> {
            if (partition >= first) {
                added.add(brokers);
            }
        });
        return added;
    }

    private void describe(Admin admin, Consumer<Result> found) throws ExecutionException, InterruptedException {
        Uuid id = options.topicId != null ? topicId(options.topicId) : Uuid.ZERO_UUID;
        TopicDescriber describer = new TopicDescriber(admin, options, found);
        if (id.equals(Uuid.ZERO_UUID)) {
            List<String> topics = existing(topics(admin));
            describer.describe(TopicDescriber.all(admin.describeTopics(topics)));
            return;
        }
        if (options.topic != null && options.ifExists) {
            messages()
                    .println("Only topic id will be used when both --topic and --topic-id are specified and topicId is "
                            + "not Uuid.ZERO_UUID");
        }
        Collection<TopicListing> listings = admin.listTopics(true).get().values();
        if (listings.stream().anyMatch(listing -> listing.topicId().equals(id))) {
            describer.describe(TopicDescriber.all(admin.describeTopicsById(List.of(id))));
        } else if (!options.ifExists) {
            throw ToolException.illegal("TopicId '" + id + "' does not exist as expected");
        }
    }

    private static Uuid topicId(String text) {
        if (text.length() > 2 * Uuid.ZERO_UUID.toString().length()) {
            throw ToolException.illegal("Input string with prefix `" + text.substring(0, 24)
                    + "` is too long to be decoded as a base64 UUID");
        }
        int bytes = Base64.getUrlDecoder().decode(text).length;
        if (bytes != UUID_BYTES) {
            throw ToolException.illegal("Input string `" + text + "` decoded as " + bytes
                    + " bytes, which is not equal to the expected 16 bytes of a base64-encoded UUID");
        }
        return Uuid.fromString(text);
    }

    private void delete(Admin admin) throws ExecutionException, InterruptedException {
        List<String> topics = existing(topics(admin));
        for (CompletableFuture<Void> deleted : admin.deleteTopics(topics).values()) {
            deleted.get();
        }
    }

    /** The topics that the command line selects, sorted. */
    private List<String> topics(Admin admin) throws ExecutionException, InterruptedException {
        boolean excludeInternal = options.excludeInternal;
        CompletableFuture<Map<String, TopicListing>> listed = admin.listTopics(!excludeInternal);
        String wanted = options.topic;
        TopicFilter filter = wanted == null ? null : new TopicFilter(wanted);
        List<String> topics = new ArrayList<>();
        known = listed.get().keySet();
        for (String topic : known) {
            boolean internal = excludeInternal && TopicFilter.isInternal(topic);
            if (!internal && (filter == null || filter.matches(topic))) {
                topics.add(topic);
            }
        }
        topics.sort(null);
        return topics;
    }

    private List<String> existing(List<String> found) {
        String wanted = options.topic;
        if (found.isEmpty() && wanted != null && !wanted.isEmpty() && !options.ifExists) {
            // The spelling is Apache's, and scripts look for this line.
            missing = Hints.ofMissingTopic(wanted, known);
            throw notFound("Optional[" + wanted + "]");
        }
        return found;
    }
}
