package io.barnabas.tools.groups;

import io.barnabas.cli.Spelling;
import io.barnabas.clients.admin.ConsumerGroupDescription;
import io.barnabas.clients.admin.ConsumerGroupState;
import io.barnabas.clients.admin.GroupType;
import io.barnabas.common.TopicPartition;
import java.io.PrintStream;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** {@code --reset-offsets}: computes new offsets for groups without members and commits them with {@code --execute}. */
final class OffsetResetter {
    private final Cluster cluster;
    private final ResetPlanner planner;
    private final boolean execute;
    private final PrintStream out;
    private final Set<String> hints = new LinkedHashSet<>();
    private final Set<GroupType> types = new HashSet<>();
    private boolean failed;

    OffsetResetter(Cluster cluster, ConsumerGroupCommandOptions options, PrintStream out) {
        this.cluster = cluster;
        this.planner = new ResetPlanner(cluster, cluster::committed, options.scope, options.target, out, hints::add);
        this.execute = options.target.execute;
        this.out = out;
    }

    /** Hints for the user in addition to the printed offsets. */
    Collection<String> hints() {
        return hints;
    }

    /** Whether a group could not be reset. */
    boolean hasFailed() {
        return failed || planner.hasFailed();
    }

    /** Whether all groups of the reset have the type Consumer. */
    boolean hasOnlyNewProtocol() {
        return types.equals(Set.of(GroupType.CONSUMER));
    }

    /** New offsets by group; none for groups that have members. Commits them with {@code --execute}. */
    Map<String, Map<TopicPartition, Long>> reset(Collection<String> groups) throws InterruptedException {
        Map<String, Map<TopicPartition, Long>> plans = new TreeMap<>();
        for (Map.Entry<String, CompletableFuture<ConsumerGroupDescription>> each :
                cluster.requestDescriptions(groups).entrySet()) {
            String group = each.getKey();
            ConsumerGroupDescription description = Cluster.get(each.getValue(), Cluster.DESCRIBE_CALL);
            cluster.throwIfShareGroup(description);
            types.add(description.type());
            if (description.state() == ConsumerGroupState.EMPTY || description.state() == ConsumerGroupState.DEAD) {
                Map<TopicPartition, Long> plan = planner.plan(group, description.state() != ConsumerGroupState.DEAD);
                if (description.state() == ConsumerGroupState.DEAD) {
                    suggestSimilar(group);
                }
                if (execute) {
                    cluster.commit(group, plan);
                }
                plans.put(group, plan);
            } else {
                out.println("\nError: Assignments can only be reset if the group '" + group
                        + "' is inactive, but the current state is " + description.state() + ".");
                String busy = ConnectedMembers.hint(description);
                if (busy != null) {
                    hints.add(busy);
                }
                plans.put(group, Map.of());
                failed = true;
            }
        }
        return plans;
    }

    /** A reset may create its group, so a typing mistake is no error. */
    private void suggestSimilar(String group) throws InterruptedException {
        try {
            String meant = Spelling.nearest(group, new GroupLister(cluster.admin()).all());
            if (meant != null) {
                hints.add("the group '" + group + "' is new. Did you mean '" + meant + "'?");
            }
        } catch (GroupCommandException expected) {
            // The reset does not need the other groups.
        }
    }
}
