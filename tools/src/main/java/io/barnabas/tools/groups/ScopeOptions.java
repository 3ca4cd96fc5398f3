package io.barnabas.tools.groups;

import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that select groups and topics. */
final class ScopeOptions {
    @Heading("Which groups and topics")
    @Option(names = "--group", paramLabel = "NAME", description = "A group to work on. Repeatable.")
    List<String> groups = new ArrayList<>();

    @Option(names = "--all-groups", description = "Work on every group of the cluster.")
    boolean allGroups;

    @Option(
            names = "--topic",
            paramLabel = "NAME[:N,N]",
            description =
                    "A topic whose offsets are reset or deleted. orders:0,2 selects two of its partitions. Repeatable.")
    List<String> topics = new ArrayList<>();

    @Option(names = "--all-topics", description = "Reset every partition for which the group has an offset.")
    boolean allTopics;

    void requireGroups(String action) {
        if (groups.isEmpty() && !allGroups) {
            throw new UsageException("Option [" + action + "] takes one of these options: [all-groups], [group]");
        }
    }

    void requireOneGroup() {
        if (groups.size() > 1) {
            throw new UsageException("Found multiple arguments for option group, but you asked for only one");
        }
    }
}
