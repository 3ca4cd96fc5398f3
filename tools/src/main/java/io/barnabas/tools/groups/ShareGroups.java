package io.barnabas.tools.groups;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.ConsumerGroupDescription;
import io.barnabas.clients.admin.ConsumerGroupListing;
import io.barnabas.clients.admin.ConsumerGroupState;
import io.barnabas.clients.admin.GroupType;
import io.barnabas.clients.admin.MemberDescription;
import io.barnabas.clients.admin.SharePartitionOffset;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.Result;
import io.barnabas.tools.Table;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Reads share groups from the cluster and lays them out as Apache Kafka 4.4 does. */
final class ShareGroups {
    static final int NUMBER_WIDTH = 13;

    private static final String DESCRIBE_CALL = "describeShareGroups(api=FIND_COORDINATOR)";
    private static final String OFFSETS_CALL = "listShareGroupOffsets(api=FIND_COORDINATOR)";
    private static final int COUNT_WIDTH = 12;

    private static final int ASSIGNMENT_EPOCH_WIDTH = 17;

    private final Admin admin;

    private final PrintStream err;

    ShareGroups(Admin admin, PrintStream err) {
        this.admin = admin;

        this.err = err;
    }

    /** All share groups, sorted by name. */
    List<ConsumerGroupListing> all() throws InterruptedException {
        return new GroupLister(admin)
                .ofAllTypes().stream()
                        .filter(group -> GroupList.typeOf(group) == GroupType.SHARE)
                        .sorted(Comparator.comparing(ConsumerGroupListing::groupId))
                        .toList();
    }

    /** @param stateNames the states, separated by commas; empty for all groups, and null to omit the column */
    GroupList list(String stateNames) throws InterruptedException {
        if (stateNames == null) {
            List<ConsumerGroupListing> all = all();
            return new GroupList(all, out -> all.forEach(group -> out.println(group.groupId())));
        }
        Set<ConsumerGroupState> wanted = GroupLister.states(
                stateNames, EnumSet.of(ConsumerGroupState.STABLE, ConsumerGroupState.DEAD, ConsumerGroupState.EMPTY));
        List<ConsumerGroupListing> groups = all().stream()
                .filter(group -> wanted.isEmpty() || wanted.contains(stateOf(group)))
                .toList();
        Table<ConsumerGroupListing> table = new Table<>(groups)
                .growing("GROUP", Table.WIDTH, ConsumerGroupListing::groupId)
                .fixed("STATE", 0, ShareGroups::stateOf);
        return new GroupList(groups, out -> out.println(table.toString().stripLeading()));
    }

    private static ConsumerGroupState stateOf(ConsumerGroupListing group) {
        return group.state().orElse(ConsumerGroupState.UNKNOWN);
    }

    ConsumerGroupDescription description(String group) throws InterruptedException {
        return get(admin.describeShareGroups(List.of(group)).get(group), DESCRIBE_CALL);
    }

    /**
     * Describes the group.
     *
     * @param tolerated the error for which it returns empty instead of failing
     */
    Optional<ConsumerGroupDescription> find(String group, Errors tolerated) throws InterruptedException {
        try {
            return Optional.of(
                    admin.describeShareGroups(List.of(group)).get(group).get());
        } catch (ExecutionException e) {
            if (GroupCommandException.error(e.getCause()) == tolerated) {
                return Optional.empty();
            }
            throw failure(e.getCause(), DESCRIBE_CALL);
        }
    }

    /** The progress in all partitions. It fails if that of one is unavailable. */
    Map<TopicPartition, SharePartitionOffset> offsets(String group) throws InterruptedException {
        return offsets(group, false);
    }

    private Map<TopicPartition, SharePartitionOffset> offsets(String group, boolean partial)
            throws InterruptedException {
        Map<TopicPartition, SharePartitionOffset> sorted = new TreeMap<>();
        sorted.putAll(get(admin.listShareGroupOffsets(group, partial), OFFSETS_CALL));
        return sorted;
    }

    static <T> T get(CompletableFuture<T> future, String call) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw failure(e.getCause(), call);
        }
    }

    private static GroupCommandException failure(Throwable cause, String call) {
        String hint = GroupCommandException.error(cause) == Errors.UNSUPPORTED_VERSION
                ? "share groups need the feature share.version, which Apache Kafka 3 lacks: see kafka-features.sh describe."
                : null;
        return GroupCommandException.ofCall(cause, call, hint);
    }

    Result describe(CompletableFuture<ConsumerGroupDescription> asked, ShareGroupCommandOptions options)
            throws InterruptedException {
        ConsumerGroupDescription group = get(asked, DESCRIBE_CALL);
        if (!options.members && options.state == null) {
            return offsetReport(group, options.verbose);
        }
        if (group.members().isEmpty()) {
            err.println("\nShare group '" + group.groupId() + "' has no active members.");
        }
        if (options.state != null) {
            return new DescribedGroup(group, false, state(group, options.verbose));
        }
        return new DescribedGroup(group, true, group.members().isEmpty() ? null : members(group, options.verbose));
    }

    private ShareOffsetReport offsetReport(ConsumerGroupDescription group, boolean verbose)
            throws InterruptedException {
        Map<TopicPartition, SharePartitionOffset> offsets = offsets(group.groupId(), true);
        GroupTables.warnOfUnknownLag(
                offsets.keySet().stream()
                        .filter(partition -> offsets.get(partition).equals(SharePartitionOffset.UNAVAILABLE))
                        .toList(),
                "their partition of __share_group_state is unavailable",
                err);
        return new ShareOffsetReport(group, offsets, verbose);
    }

    private static Table<?> members(ConsumerGroupDescription group, boolean verbose) {
        List<MemberDescription> members = new ArrayList<>(group.members());
        members.sort(Comparator.comparing(MemberDescription::consumerId));
        Table<MemberDescription> table = GroupTables.ofMembers(group.groupId(), members, COUNT_WIDTH);
        if (verbose) {
            table.fixed(
                    "MEMBER-EPOCH", NUMBER_WIDTH, member -> member.memberEpoch().orElseThrow());
        }
        return table.fixed("ASSIGNMENT", 0, member -> GroupTables.text(member.assignment()));
    }

    private static Table<?> state(ConsumerGroupDescription group, boolean verbose) {
        Table<ConsumerGroupDescription> table =
                GroupTables.ofState(group).fixed("STATE", Table.WIDTH, ConsumerGroupDescription::state);
        if (verbose) {
            table.fixed("GROUP-EPOCH", COUNT_WIDTH, row -> row.groupEpoch().orElseThrow())
                    .fixed("ASSIGNMENT-EPOCH", ASSIGNMENT_EPOCH_WIDTH, row -> row.targetAssignmentEpoch()
                            .orElseThrow());
        }
        return table.fixed("#MEMBERS", 0, row -> row.members().size());
    }
}
