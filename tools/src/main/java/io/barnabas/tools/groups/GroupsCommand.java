package io.barnabas.tools.groups;

import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.ConsumerGroupListing;
import io.barnabas.clients.admin.GroupType;
import io.barnabas.tools.Columns;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.Table;
import java.io.PrintStream;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-groups.sh} (KIP-1043): lists the groups of all types, as Apache Kafka 4.4 does. */
@UsesCluster
@Command(
        name = "kafka-groups.sh",
        description = "Lists the groups of all types: classic groups, consumer groups and share groups.",
        footer = {
            "# List all groups with their types and protocols",
            "kafka-groups.sh --bootstrap-server localhost:9092 --list",
            "# List the groups that use the consumer protocol of Kafka 4",
            "kafka-groups.sh --bootstrap-server localhost:9092 --list --group-type consumer"
        })
public final class GroupsCommand extends GroupTool {
    private static final long TIMEOUT_MS = 30_000;
    private static final int WIDTH = 20;

    @Heading("Action")
    @Option(names = "--list", description = "Print the name, type and protocol of each group.")
    boolean list;

    @Mixin
    final ConnectionOptions connection = new ConnectionOptions();

    @Heading("Which groups")
    @Option(names = "--consumer", description = "Only groups of consumers, with the classic or the new protocol.")
    boolean consumer;

    @Option(names = "--share", description = "Only share groups.")
    boolean share;

    @Option(names = "--group-type", paramLabel = "TYPE", description = "Only this type: classic, consumer or share.")
    String type;

    @Option(names = "--protocol", paramLabel = "NAME", description = "Only this protocol, such as consumer or connect.")
    String protocol;

    @Mixin
    final JsonOption json = new JsonOption();

    GroupsCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    public static void main(String[] args) {
        exit(new GroupsCommand(System.out, System.err), args);
    }

    @Override
    public Integer call() throws InterruptedException {
        given().require("bootstrap-server", "list");
        given().exclude("consumer", "share", "group-type", "protocol");
        given().exclude("share", "group-type", "protocol");
        if (type != null && GroupType.parse(type) == GroupType.UNKNOWN) {
            throw new UsageException("Invalid group type '" + type + "'. Valid types are: classic, consumer, share");
        }
        try (Admin admin = connection.connect(null, TIMEOUT_MS)) {
            List<ConsumerGroupListing> groups = new GroupLister(admin)
                    .ofAllTypes().stream().filter(this::isWanted).toList();
            json.print(new GroupList(groups, text -> print(groups, text)), out);
        }
        return SUCCESS;
    }

    private boolean isWanted(ConsumerGroupListing group) {
        return (!consumer || group.isConsumerGroup())
                && (!share || GroupList.typeOf(group) == GroupType.SHARE)
                && (type == null || GroupList.typeOf(group) == GroupType.parse(type))
                && (protocol == null || protocol.equals(group.protocol()));
    }

    private static void print(List<ConsumerGroupListing> groups, PrintStream out) {
        Table<ConsumerGroupListing> table = new Table<>(groups)
                .growing("GROUP", WIDTH, ConsumerGroupListing::groupId)
                .fixed("TYPE", WIDTH, GroupList::typeOf)
                // Apache's rows end with one more blank than its titles.
                .fixed("PROTOCOL", WIDTH, group -> Columns.pad(group.protocol(), WIDTH) + " ");
        out.println(table.toString().stripLeading());
    }

    @Override
    String failurePrefix() {
        return null;
    }
}
