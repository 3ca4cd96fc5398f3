package io.barnabas.tools.groups;

import io.barnabas.cli.Spelling;
import io.barnabas.clients.admin.ConsumerGroupDescription;
import io.barnabas.clients.admin.ConsumerGroupState;
import io.barnabas.clients.admin.GroupType;
import java.io.PrintStream;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** {@code --reset-offsets}: computes new offsets for groups without members and commits them with {@code --execute}. */
final class OffsetResetter {
    private final Cluster cluster;
    private final ResetPlanner planner;
    private final boolean execute;
    private final PrintStream messages;
    private final PrintStream err;
    private final Set<String> hints = new LinkedHashSet<>();
    private final Set<GroupType> types = new HashSet<>();

    OffsetResetter(Cluster cluster, ConsumerGroupCommandOptions options, PrintStream messages, PrintStream err) {
        this.cluster = cluster;
        this.planner =
                new ResetPlanner(cluster, cluster::committed, options.scope, options.target, messages, hints::add);
        this.execute = options.target.execute;
        this.messages = messages;
        this.err = err;
    }

    /** Hints for the user in addition to the printed offsets. */
    Collection<String> hints() {
        return hints;
    }

    /** Whether all groups of the reset have the type Consumer. */
    boolean hasOnlyNewProtocol() {
        return types.equals(Set.of(GroupType.CONSUMER));
    }

    /** Plans the groups in the order of their names, and commits their offsets with {@code --execute}. Groups that have members fail. */
    void reset(Collection<String> groups, Consumer<ResetResult.Group> done) throws InterruptedException {
        for (Map.Entry<String, CompletableFuture<ConsumerGroupDescription>> each :
                cluster.requestDescriptions(groups).entrySet()) {
            String group = each.getKey();
            ConsumerGroupDescription description = Cluster.get(each.getValue(), Cluster.DESCRIBE_CALL);
            cluster.throwIfShareGroup(description);
            types.add(description.type());
            if (description.state() == ConsumerGroupState.EMPTY || description.state() == ConsumerGroupState.DEAD) {
                ResetResult.Group plan = planner.plan(group, description.state() != ConsumerGroupState.DEAD);
                if (plan.isCreated()) {
                    err.println("WARN: There is no consumer group '" + group + "'. Storing offsets for it creates it.");
                }
                if (!plan.existed()) {
                    suggestSimilar(group);
                }
                if (execute) {
                    cluster.commit(group, plan.offsets());
                }
                done.accept(plan);
            } else {
                messages.println("\nError: Assignments can only be reset if the group '" + group
                        + "' is inactive, but the current state is " + description.state() + ".");
                String busy = ConnectedMembers.hint(description);
                if (busy != null) {
                    hints.add(busy);
                }
                done.accept(new ResetResult.Group(group, Map.of(), true, true));
            }
        }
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
