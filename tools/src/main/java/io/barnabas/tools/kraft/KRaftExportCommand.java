package io.barnabas.tools.kraft;

import io.barnabas.coordination.export.ExportFence;
import io.barnabas.coordination.export.StoppedCluster;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.zookeeper.ClusterZnodes;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.metadata.KRaftExport;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.PropertiesFile;
import io.barnabas.tools.OfflineTool;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-kraft-export.sh}: converts a stopped cluster to Apache Kafka 4, or undoes that. */
@Command(
        name = "kafka-kraft-export.sh",
        description =
                "Converts a stopped cluster of Barnabas, or of Apache Kafka 2.8 to 3.9 with ZooKeeper, to Apache Kafka 4."
                        + " docs/migrate/kafka-4-export.md has the steps.",
        footer = {
            "# 1. Check each broker's machine",
            "kafka-kraft-export.sh --check --broker server.properties --execute",
            "# 2. Export the metadata",
            "kafka-kraft-export.sh --zookeeper localhost:2181 --output kraft --controller-ids 3000 --execute",
            "# 3. Convert each broker",
            "kafka-kraft-export.sh --broker server.properties --execute"
        })
public final class KRaftExportCommand extends OfflineTool {

    private static final int TIMEOUT_MS = 30_000;

    @Mixin
    final ExportOptions options = new ExportOptions();

    private final FileSystem files;
    private final Function<ClusterZnodes, MetadataStore> storeOf;

    /** @param files the file system with the directories of brokers and controllers */
    KRaftExportCommand(
            PrintStream out, PrintStream err, FileSystem files, Function<ClusterZnodes, MetadataStore> storeOf) {
        super(out, err);
        this.files = files;
        this.storeOf = storeOf;
    }

    public static void main(String[] args) {
        exit(new KRaftExportCommand(System.out, System.err, FileSystems.getDefault(), ClusterZnodes::store), args);
    }

    @Override
    public Integer call() throws IOException {
        options.check(given());
        if (options.broker != null) {
            runOnBroker();
            return SUCCESS;
        }
        List<KafkaConfig> brokerFiles = options.brokerConfigs.stream()
                .map(file -> KafkaConfig.of(PropertiesFile.read(Path.of(file))))
                .toList();
        try (ClusterZnodes zooKeeper = connect()) {
            MetadataStore store = storeOf.apply(zooKeeper);
            ExportFence fence = new ExportFence(store);
            if (options.undo) {
                release(fence);
            } else {
                Path output = files.getPath(options.output);
                new MetadataExport(
                                fence,
                                new StoppedCluster(store),
                                plan(fence),
                                output,
                                options.controllers,
                                options.lost)
                        .run(brokerFiles, options.execute);
            }
        }
        return SUCCESS;
    }

    /** Connects so that the znode which {@code --undo} creates is protected like the others. */
    private ClusterZnodes connect() throws IOException {
        Map<String, String> tls = options.tlsFile == null ? Map.of() : propertiesFrom(options.tlsFile);
        Function<Boolean, ClusterZnodes> connect = setAcl ->
                new ClusterZnodes(new ZooKeeperConfig(options.zooKeeper, TIMEOUT_MS, TIMEOUT_MS, setAcl, tls));
        if (!options.undo) {
            return connect.apply(false);
        }
        try (ClusterZnodes first = connect.apply(false)) {
            return connect.apply(first.isProtected());
        }
    }

    private ExportPlan plan(ExportFence fence) {
        return new ExportPlan(out, options.verbose, fence.mark().isPresent());
    }

    private void runOnBroker() throws IOException {
        Map<String, String> file = PropertiesFile.read(Path.of(options.broker), options.overrides);
        if (!file.getOrDefault("process.roles", "").isBlank()) {
            throw new TerseException(
                    options.broker + " has process.roles.",
                    "use the file with which the broker ran in ZooKeeper mode.");
        }
        KafkaConfig config = KafkaConfig.of(file);
        List<Path> dirs = config.logDirs().stream()
                .map(dir -> files.getPath(dir.toAbsolutePath().toString()))
                .toList();
        try (ClusterZnodes zooKeeper = new ClusterZnodes(config.zooKeeper())) {
            MetadataStore store = storeOf.apply(zooKeeper);
            ExportFence fence = new ExportFence(store);
            BrokerDirectories broker = new BrokerDirectories(fence, plan(fence), dirs, config.brokerId());
            if (options.undo) {
                broker.undo(options.execute);
            } else {
                broker.convert(new StoppedCluster(store), new ServerProperties(file, config), options);
            }
        }
    }

    private void release(ExportFence fence) {
        KRaftExport export = fence.mark().orElse(null);
        if (export == null) {
            out.println("The znodes of the cluster " + fence.clusterId()
                    + " are not marked as exported. Nothing was changed.");
            return;
        }
        ExportPlan plan = plan(fence);
        plan.line("Cluster:     " + fence.clusterId());
        plan.line("Exported:    " + Instant.ofEpochMilli(export.timeMs()) + ", for the controllers "
                + export.controllers());
        for (int broker : export.toUndo()) {
            if (options.lost.contains(broker)) {
                plan.lose("All that KRaft may have written on lost brokers", broker);
            } else {
                plan.refuse(
                        "Brokers are not undone",
                        broker,
                        "Run --undo --broker server.properties --execute on their machines. Name a broker that is gone in --lost.");
            }
        }
        if (options.execute && !options.controllersDeleted) {
            plan.refuse(
                    "Controllers could still start a second cluster with this id",
                    export.controllers(),
                    "Stop them, and delete all copies of their directories. Then add --controllers-deleted.");
        }
        plan.print();
        if (options.execute) {
            fence.release();
            out.println("Released the znodes. Start the brokers with their settings for ZooKeeper.");
        } else {
            out.println(
                    "Nothing was changed. Delete the controllers' directories. Then --controllers-deleted --execute releases the znodes.");
        }
    }
}
