package io.barnabas.tools.kraft;

import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/** The options of {@code kafka-kraft-export.sh}. */
final class ExportOptions {

    @Heading("Actions")
    @Option(
            names = "--output",
            paramLabel = "DIR",
            description =
                    "Export the metadata, once for the cluster. Each controller gets a directory DIR/controller-ID.")
    String output;

    @Option(
            names = "--broker",
            paramLabel = "FILE",
            description =
                    "Convert the log directories of the stopped broker with this server.properties. Run it on each"
                            + " broker's machine, as the broker's user.")
    String broker;

    @Option(
            names = "--check",
            description =
                    "With --broker: convert nothing, but record in ZooKeeper that the directories are fit. --output"
                            + " needs this of every broker.")
    boolean check;

    @Option(
            names = "--undo",
            description = "Return to ZooKeeper: first with --broker on each machine, then once with --zookeeper.")
    boolean undo;

    @Option(
            names = "--execute",
            description = "Carry the step out. Without it, the command only checks and prints its plan.")
    boolean execute;

    @Option(
            names = "--verbose",
            description = "Name everything that a line of the plan is about, and not only the first few.")
    boolean verbose;

    @Heading("Metadata")
    @Option(
            names = "--controller-ids",
            paramLabel = "ID",
            split = ",",
            description = "The node ids of the new controllers, separated by commas. No broker may have one of them.")
    Set<Integer> controllers = new TreeSet<>();

    @Option(
            names = "--broker-config",
            paramLabel = "FILE",
            description = "The server.properties of a broker that has secrets among its dynamic settings. Repeatable.")
    List<String> brokerConfigs = new ArrayList<>();

    @Option(
            names = "--lost",
            paramLabel = "ID",
            split = ",",
            description =
                    "The brokers that are gone for good. They leave all in-sync sets, and --undo does not wait for them.")
    Set<Integer> lost = new TreeSet<>();

    @Option(
            names = "--controllers-deleted",
            description =
                    "With --undo: confirm that the controllers are stopped, and all copies of their directories deleted.")
    boolean controllersDeleted;

    @Heading("Broker")
    @Option(
            names = "--override",
            paramLabel = "KEY=VALUE",
            description = "A setting that the broker gets on its command line. Repeatable.")
    List<String> overrides = new ArrayList<>();

    @Option(
            names = "--accept-gaps",
            description = "Accept in-sync replicas whose segments are missing. KRaft may make them leaders.")
    boolean acceptGaps;

    @Option(
            names = "--ignore-changes",
            description = "Convert although znodes were changed after the export. The changes do not reach KRaft.")
    boolean ignoreChanges;

    @Heading("Connection")
    @Option(
            names = "--zookeeper",
            paramLabel = "HOST:PORT",
            description =
                    "The brokers' zookeeper.connect, with its chroot path. --broker takes it from the file. For SASL,"
                            + " put the brokers' -Djava.security.auth.login.config into KAFKA_OPTS.")
    String zooKeeper;

    @Option(
            names = "--zk-tls-config-file",
            paramLabel = "FILE",
            description = "A properties file with the zookeeper.ssl.* settings for TLS, such as server.properties.")
    String tlsFile;

    /** @throws UsageException if the options do not go together */
    void check(GivenOptions given) {
        given.requireOne("broker", "zookeeper");
        given.exclude(
                "broker",
                "output",
                "controller-ids",
                "broker-config",
                "lost",
                "controllers-deleted",
                "zk-tls-config-file");
        given.exclude("zookeeper", "check", "override", "accept-gaps", "ignore-changes");
        given.exclude("undo", "check", "output", "controller-ids", "broker-config", "accept-gaps", "ignore-changes");
        given.exclude("output", "controllers-deleted");
        if (broker == null && !undo) {
            given.require("output", "controller-ids");
        }
        if (controllers.stream().anyMatch(id -> id < 0)) {
            throw new UsageException(
                    "--controller-ids has a negative id", "use ids that no broker has, such as 3000,3001,3002.");
        }
    }
}
