package io.barnabas.tools.zookeeperbackup;

import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/** The options of {@code zookeeper-backup.sh}. */
final class BackupOptions {

    @Heading("Actions")
    @Option(
            names = "--backup",
            paramLabel = "FILE",
            description =
                    "Save the cluster's znodes with their ACLs in a new file, while it runs. The file has secrets.")
    String backup;

    @Option(
            names = "--inventory",
            paramLabel = "FILE",
            description = "Print what the disks of the stopped broker with this server.properties hold. Run it on the"
                    + " broker's machine, and save the output.")
    String inventory;

    @Option(
            names = "--restore",
            paramLabel = "FILE",
            description = "Write this backup to an empty ZooKeeper, reconciled with the inventories.")
    String restore;

    @Option(names = "--rebuild", description = "Write to an empty ZooKeeper what the inventories alone show.")
    boolean rebuild;

    @Option(
            names = "--confirm",
            description = "Give topics their own settings after a restore or a rebuild. Until then, nothing is deleted"
                    + " or compacted.")
    boolean confirm;

    @Option(
            names = "--execute",
            description = "Carry out --restore, --rebuild or --confirm. Without it, they only print their plan.")
    boolean execute;

    @Heading("Inventory")
    @Option(
            names = "--override",
            paramLabel = "KEY=VALUE",
            description = "A setting that the broker gets on its command line. Repeatable.")
    List<String> overrides = new ArrayList<>();

    @Heading("Restore and rebuild")
    @Option(
            names = "--inventories",
            paramLabel = "FILE",
            arity = "1..*",
            description = "The saved output of --inventory, one file for each broker. Required.")
    List<String> inventories = new ArrayList<>();

    @Option(
            names = "--brokers",
            paramLabel = "ID",
            split = ",",
            description = "All brokers of the cluster, separated by commas. Required for --rebuild. A backup knows"
                    + " those of its time.")
    Set<Integer> brokers = new TreeSet<>();

    @Option(
            names = "--lost",
            paramLabel = "ID",
            split = ",",
            description =
                    "The brokers without an inventory, because their disks are gone or they have left the cluster.")
    Set<Integer> lost = new TreeSet<>();

    @Option(names = "--accept-empty", description = "Let partitions that no disk holds start empty.")
    boolean acceptEmpty;

    @Option(names = "--verbose", description = "Print all lines of the plan, and not only the first of each kind.")
    boolean verbose;

    @Heading("Confirmation")
    @Option(names = "--topic", paramLabel = "TOPIC", description = "A topic to confirm. Repeatable.")
    Set<String> topics = new TreeSet<>();

    @Option(names = "--all", description = "Confirm all topics whose settings were restored, and fit their disks.")
    boolean all;

    @Option(
            names = "--accept-defaults",
            description = "With --all, also confirm the topics whose settings were lost, if their disks fit. The"
                    + " brokers' default retention then applies where you have set none.")
    boolean acceptDefaults;

    @Heading("Connection")
    @Option(
            names = "--zookeeper",
            paramLabel = "HOST:PORT",
            description = "The brokers' zookeeper.connect, with its chroot path. Required, except for --inventory. For"
                    + " SASL, put the brokers' -Djava.security.auth.login.config into KAFKA_OPTS.")
    String zooKeeper;

    @Option(
            names = "--zk-tls-config-file",
            paramLabel = "FILE",
            description = "A properties file with the zookeeper.ssl.* settings for TLS, such as server.properties.")
    String tlsFile;

    /** @throws UsageException if the options do not go together */
    void check(GivenOptions given) {
        given.requireOne("backup", "inventory", "restore", "rebuild", "confirm");
        for (String action : List.of("backup", "inventory", "confirm")) {
            given.exclude(action, "inventories", "brokers", "lost", "accept-empty", "verbose");
        }
        for (String action : List.of("backup", "inventory", "restore", "rebuild")) {
            given.exclude(action, "topic", "all", "accept-defaults");
        }
        given.exclude("override", "backup", "restore", "rebuild", "confirm");
        given.exclude("execute", "backup", "inventory");
        given.exclude("inventory", "json");
        given.exclude("topic", "all", "accept-defaults");
        if (inventory == null) {
            given.require("zookeeper");
        }
        if (restore != null || rebuild) {
            given.require("inventories");
        }
        if (rebuild && brokers.isEmpty()) {
            throw new UsageException(
                    "--rebuild needs --brokers", "no disk knows the other brokers, so name the ids of all of them.");
        }
        if (confirm && execute) {
            given.requireOne("topic", "all");
        }
    }
}
