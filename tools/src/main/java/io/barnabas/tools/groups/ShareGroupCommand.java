package io.barnabas.tools.groups;

import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.ConsumerGroupDescription;
import io.barnabas.clients.admin.ConsumerGroupListing;
import io.barnabas.clients.admin.ConsumerGroupState;
import io.barnabas.clients.admin.GroupType;
import io.barnabas.clients.consumer.OffsetAndMetadata;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.Result;
import io.barnabas.tools.Table;
import io.barnabas.tools.TerseException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code kafka-share-groups.sh} (KIP-932): lists, describes and deletes share groups and moves them to other offsets. As in Apache
 * Kafka 4.4, a failed request is reported on standard output, except by our own {@code --export-offsets}.
 */
@UsesCluster(changedBy = {"--execute", "--delete", "--delete-offsets"})
@Command(
        name = "kafka-share-groups.sh",
        description = "Shows how far share groups have come, moves them to other offsets, and deletes them.",
        footer = {
            "# List the share groups",
            "kafka-share-groups.sh --bootstrap-server localhost:9092 --list",
            "# Let a group work through a topic from its start",
            "kafka-share-groups.sh --bootstrap-server localhost:9092"
                    + " --reset-offsets --group packers --topic orders --to-earliest --execute",
            "# Show the start offset and the lag of a group in each partition",
            "kafka-share-groups.sh --bootstrap-server localhost:9092 --describe --group packers"
        })
public final class ShareGroupCommand extends GroupTool {
    private static final long DEFAULT_TIMEOUT_MS = 30_000;
    private static final String ALTER_CALL = "alterShareGroupOffsets(api=FIND_COORDINATOR)";
    private static final String DELETE_CALL = "deleteShareGroups(api=FIND_COORDINATOR)";
    private static final String DELETE_OFFSETS_CALL = "deleteShareGroupOffsets(api=FIND_COORDINATOR)";

    @Mixin
    final ShareGroupCommandOptions options = new ShareGroupCommandOptions();

    ShareGroupCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    public static void main(String[] args) {
        exit(new ShareGroupCommand(System.out, System.err), args);
    }

    @Override
    public Integer call() throws InterruptedException {
        options.check(given());
        try (Admin admin = options.connection.connect(options.timeoutMs, DEFAULT_TIMEOUT_MS)) {
            ShareGroups shares = new ShareGroups(admin, err);
            List<String> groups = options.scope.allGroups
                    ? shares.all().stream().map(ConsumerGroupListing::groupId).toList()
                    : options.scope.groups;
            if (options.list) {
                options.json.print(shares.list(options.state), out);
            } else if (options.describe) {
                options.json.printEach("groups", out, found -> describe(new Cluster(admin), shares, groups, found));
            } else if (options.delete) {
                return delete(admin, groups);
            } else if (options.reset) {
                return reset(new Cluster(admin), shares, groups.get(0));
            } else if (options.deleteOffsets) {
                return deleteOffsets(admin, shares, groups.get(0));
            } else {
                export(new Cluster(admin), shares, groups.get(0));
            }
        }
        return SUCCESS;
    }

    @Override
    PrintStream messages() {
        return options.json.messages(out, err);
    }

    @Override
    String failurePrefix() {
        return options.exportOffsets ? null : "\nError: Executing share group command failed due to ";
    }

    private static void requireEmpty(ConsumerGroupDescription group) {
        if (!group.members().isEmpty()) {
            throw new TerseException(
                    (group.type() == GroupType.SHARE ? "Share" : "Consumer") + " group '" + group.groupId()
                            + "' is not empty.",
                    ConnectedMembers.hint(group));
        }
    }

    /** As for consumer groups, the report that a group does not exist is no failure. */
    private void describe(Cluster cluster, ShareGroups shares, List<String> groups, Consumer<Result> found)
            throws InterruptedException {
        for (var asked : new TreeMap<>(cluster.admin().describeShareGroups(groups)).entrySet()) {
            try {
                found.accept(shares.describe(asked.getValue(), options));
            } catch (GroupCommandException e) {
                if (GroupCommandException.error(e.getCause()) != Errors.GROUP_ID_NOT_FOUND
                        || isConsumerGroup(cluster, asked.getKey())) {
                    throw e;
                }
                failed(e);
            }
        }
    }

    private static boolean isConsumerGroup(Cluster cluster, String group) throws InterruptedException {
        var other = ShareGroups.get(cluster.requestDescriptions(List.of(group)).get(group), Cluster.DESCRIBE_CALL);
        return other.state() != ConsumerGroupState.DEAD;
    }

    private int reset(Cluster cluster, ShareGroups shares, String group) throws InterruptedException {
        Optional<ConsumerGroupDescription> found = shares.find(group, Errors.GROUP_ID_NOT_FOUND);
        found.ifPresent(ShareGroupCommand::requireEmpty);
        if (found.isEmpty()) {
            checkNewGroup(cluster, group);
        }
        ResetPlanner.CurrentOffsets current = id -> {
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
            shares.offsets(id)
                    .forEach((partition, offset) -> offsets.put(
                            partition, offset.startOffset() < 0 ? null : new OffsetAndMetadata(offset.startOffset())));
            return offsets;
        };
        ResetPlanner planner =
                new ResetPlanner(cluster, current, options.scope, options.target, messages(), this::hint);
        ResetResult.Group planned = planner.plan(group, found.isPresent());
        Map<TopicPartition, Long> plan = planned.offsets();
        if (options.target.toCurrent) {
            // The planner takes the end of the log for these, which would skip the backlog of a group that starts
            // earlier.
            Map<TopicPartition, OffsetAndMetadata> known = current.of(group);
            plan.keySet().removeIf(partition -> known.get(partition) == null);
        }
        if (options.target.execute && !plan.isEmpty()) {
            for (CompletableFuture<Void> stored :
                    cluster.admin().alterShareGroupOffsets(group, plan).values()) {
                ShareGroups.get(stored, ALTER_CALL);
            }
        }
        options.json.print(new ResetResult(List.of(planned), options.target.execute, this::text), out);
        return planned.failed() ? FAILURE : SUCCESS;
    }

    private String text(Map<String, Map<TopicPartition, Long>> plans) {
        return (options.target.export ? ResetPlanFile.write(plans, true) : GroupTables.ofPlans(plans))
                + System.lineSeparator();
    }

    /** Refuses a group id that a consumer group uses, also in a dry run. Brokers report such a group like an unknown share group. */
    private void checkNewGroup(Cluster cluster, String group) throws InterruptedException {
        if (isConsumerGroup(cluster, group)) {
            throw GroupCommandException.ofCall(
                    Errors.GROUP_ID_NOT_FOUND.exception("Group " + group + " is not a share group."),
                    ALTER_CALL,
                    "'" + group + "' is a consumer group: see kafka-consumer-groups.sh.");
        }
        err.println("WARN: There is no share group '" + group + "'. Storing offsets for it creates it.");
    }

    private int deleteOffsets(Admin admin, ShareGroups shares, String group) throws InterruptedException {
        requireEmpty(shares.description(group));
        Map<String, String> outcomes = new TreeMap<>();
        int exitCode = SUCCESS;
        for (var each :
                admin.deleteShareGroupOffsets(group, options.scope.topics).entrySet()) {
            try {
                each.getValue().get();
                outcomes.put(each.getKey(), "Successful");
            } catch (ExecutionException e) {
                outcomes.put(each.getKey(), "Error: " + GroupCommandException.text(e.getCause(), DELETE_OFFSETS_CALL));
                exitCode = FAILURE;
            }
        }
        out.println(new Table<>(outcomes.keySet())
                .growing("TOPIC", Table.WIDTH, topic -> topic)
                .fixed("STATUS", 0, outcomes::get));
        return exitCode;
    }

    /** Describes each group first, because DeleteGroups would also delete a group of another type. */
    private int delete(Admin admin, List<String> groups) throws InterruptedException {
        Map<String, String> failed = new TreeMap<>();
        List<String> deleted = new ArrayList<>();
        List<String> hints = new ArrayList<>();
        Throwable refusal = null;
        for (var each : admin.describeShareGroups(groups).entrySet()) {
            String group = each.getKey();
            try {
                ConsumerGroupDescription description = each.getValue().get();
                if (description.members().isEmpty()) {
                    admin.deleteConsumerGroups(List.of(group)).get(group).get();
                    deleted.add("'" + group + "'");
                } else {
                    failed.put(
                            group,
                            kafkaText(Errors.NON_EMPTY_GROUP.exception("Share group '" + group + "' is not EMPTY.")));
                    hints.add(ConnectedMembers.hint(description));
                }
            } catch (ExecutionException e) {
                failed.put(group, GroupCommandException.text(e.getCause(), DELETE_CALL));
                refusal = e.getCause();
            }
        }
        if (failed.isEmpty()) {
            out.println("Deletion of requested share groups (" + String.join(", ", deleted) + ") was successful.");
            return SUCCESS;
        }
        out.println("\nError: Deletion of some share groups failed:");
        failed.forEach(
                (group, reason) -> out.println("* Group '" + group + "' could not be deleted due to: " + reason));
        if (!deleted.isEmpty()) {
            out.println("\nThese share groups were deleted successfully: " + String.join(", ", deleted));
        }
        out.flush();
        hints.forEach(this::hint);
        if (refusal != null) {
            hint(reason(refusal));
        }
        return FAILURE;
    }

    private void export(Cluster cluster, ShareGroups shares, String group) throws InterruptedException {
        // While the feature is off, the group can have no working members, and brokers still tell its offsets.
        shares.find(group, Errors.UNSUPPORTED_VERSION).ifPresent(ShareGroupCommand::requireEmpty);
        String toGroup = options.toGroup;
        ConsumerGroupDescription target =
                ShareGroups.get(cluster.requestDescriptions(List.of(toGroup)).get(toGroup), Cluster.DESCRIBE_CALL);
        cluster.throwIfShareGroup(target);
        requireEmpty(target);
        Map<TopicPartition, Long> plan = new HashMap<>();
        List<TopicPartition> unknown = new ArrayList<>();
        shares.offsets(group).forEach((partition, offset) -> {
            if (offset.startOffset() < 0) {
                unknown.add(partition);
            } else {
                plan.put(partition, offset.startOffset());
            }
        });
        if (plan.isEmpty()) {
            throw new TerseException("Share group '" + group + "' has no start offsets to export.");
        }
        cluster.commit(toGroup, plan);
        out.println(GroupTables.ofPlans(Map.of(toGroup, plan)));
        out.flush();
        hint("compare the topics with those that the group reads: brokers leave out topics that you may not describe.");
        if (!unknown.isEmpty()) {
            err.println("WARN: Share group '" + group + "' has no start offset for " + unknown
                    + ", so none was committed there.");
            hint("to skip no record there, start the consumers with auto.offset.reset=earliest.");
        }
    }
}
