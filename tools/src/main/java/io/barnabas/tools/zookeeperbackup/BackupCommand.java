package io.barnabas.tools.zookeeperbackup;

import static io.barnabas.common.Quantities.count;

import io.barnabas.common.ShellWord;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.coordination.zookeeper.ClusterZnodes;
import io.barnabas.coordination.zookeeper.ZnodeAclMigration;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.PropertiesFile;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.OfflineTool;
import io.barnabas.tools.Report;
import io.barnabas.tools.StepwiseResult;
import io.barnabas.tools.TerseException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code zookeeper-backup.sh}: saves a cluster's znodes, and brings them back after ZooKeeper has lost its data. */
@Command(
        name = "zookeeper-backup.sh",
        description = "Saves a cluster's znodes, and restores or rebuilds them after ZooKeeper has lost its data."
                + " docs/operate/backup-zookeeper.md has the steps.",
        footer = {
            "# Save the znodes of a running cluster",
            "zookeeper-backup.sh --zookeeper localhost:2181 --backup cluster.backup",
            "# List the topics that wait for a confirmation after a restore or a rebuild",
            "zookeeper-backup.sh --zookeeper localhost:2181 --confirm"
        })
public final class BackupCommand extends OfflineTool {

    static final int TIMEOUT_MS = 30_000;

    /** The most findings of one kind that are printed without --verbose. */
    private static final int MAX_LINES = 20;

    /** The znodes of resources that have ACLs. */
    private static final Pattern ACL = Pattern.compile("/kafka-acl(-extended/prefixed)?/[^/]+/.+");

    @Mixin
    final BackupOptions options = new BackupOptions();

    @Mixin
    final JsonOption json = new JsonOption();

    BackupCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    public static void main(String[] args) {
        exit(new BackupCommand(System.out, System.err), args);
    }

    @Override
    public Integer call() throws IOException {
        options.check(given());
        try (StepwiseResult result = new StepwiseResult(json, out, err, false)) {
            act(result);
        }
        return SUCCESS;
    }

    private void act(StepwiseResult result) throws IOException {
        if (options.backup != null) {
            backup(result);
        } else if (options.inventory != null) {
            inventory();
        } else if (options.confirm) {
            // As with kafka-configs.sh, new znodes belong to the client if ZooKeeper knows who it is.
            try (ClusterZnodes zooKeeper = new ClusterZnodes(config(ZnodeAclMigration.isIdentified(config(false))))) {
                new Confirmation(zooKeeper, result)
                        .run(options.topics, options.acceptDefaults, options.execute, System.currentTimeMillis());
            }
        } else {
            restore(options.rebuild ? Backup.NONE : Backup.read(Path.of(options.restore)), result);
        }
    }

    private ZooKeeperConfig config(boolean setAcl) throws IOException {
        Map<String, String> tls = options.tlsFile == null ? Map.of() : propertiesFrom(options.tlsFile);
        return new ZooKeeperConfig(options.zooKeeper, TIMEOUT_MS, TIMEOUT_MS, setAcl, tls);
    }

    private void backup(StepwiseResult result) throws IOException {
        long startMs = System.currentTimeMillis();
        ClusterZnodes.Tree tree;
        try (ClusterZnodes zooKeeper = new ClusterZnodes(config(false))) {
            tree = zooKeeper.read();
        }
        Backup backup = new Backup(new Backup.Header(tree.clusterId(), startMs, tree.liveBrokers()), tree.znodes());
        backup.write(Path.of(options.backup));
        int topics = backup.children(TopicZNode.PARENT).size();
        boolean hasAcls = tree.znodes().keySet().stream().anyMatch(ACL.asMatchPredicate());
        result.add(fields -> fields.with("clusterId", tree.clusterId())
                .with("backupMs", startMs)
                .with("znodeCount", tree.znodes().size())
                .with("topicCount", topics)
                .with("hasAcls", hasAcls)
                .with("consistent", tree.isConsistent()));
        result.println("Saved " + count(tree.znodes().size(), "znode") + " of the cluster " + tree.clusterId()
                + ", with " + count(topics, "topic") + ", in " + options.backup + ".");
        if (!hasAcls) {
            result.println(
                    "It has no ACLs. Those in a ZooKeeper of their own (authorizer.zookeeper.url) are not saved.");
        }
        if (!tree.isConsistent()) {
            err.println(
                    "Warning: topics, settings or ACLs kept changing. The backup is usable, but may have only a part"
                            + " of the changes of these seconds.");
        }
    }

    private void inventory() throws IOException {
        KafkaConfig config = KafkaConfig.of(PropertiesFile.read(Path.of(options.inventory), options.overrides));
        Inventory inventory = DiskScan.of(config, System.currentTimeMillis());
        inventory.write(new BufferedOutputStream(out));
        if (out.checkError()) {
            throw new TerseException("Could not write the inventory to standard output.");
        }
        Inventory.Broker broker = inventory.broker();
        err.println("Broker " + broker.id() + " of the cluster " + broker.clusterId() + " has "
                + count(inventory.logs().size(), "log") + " in " + String.join(", ", broker.logDirs()) + ".");
    }

    private void restore(Backup backup, StepwiseResult result) throws IOException {
        List<Inventory> inventories = new ArrayList<>();
        for (String file : options.inventories) {
            inventories.add(Inventory.read(Path.of(file)));
        }
        Evidence evidence = Evidence.of(backup, inventories, options.brokers, options.lost, System.currentTimeMillis());
        RestorePlan plan = Reconciliation.plan(evidence);
        print(evidence, plan, result.text());
        result.add(fields -> plan.addTo(fields, evidence));
        List<String> empty = plan.findings(RestorePlan.Finding.EMPTY);
        if (!empty.isEmpty() && !options.acceptEmpty) {
            throw new TerseException(
                    "No disk holds " + Report.some(empty) + ". Nothing was changed.",
                    "look for a broker or a log directory that the inventories lack. Move the folders of a deleted topic"
                            + " away, and take that inventory again. Or add --accept-empty.");
        }
        try (ClusterZnodes zooKeeper = new ClusterZnodes(config(evidence.setsAcl()))) {
            zooKeeper.throwIfNotEmpty();
            if (options.execute) {
                write(zooKeeper, plan, evidence, result.text());
                result.setExecuted();
            } else {
                result.println("Nothing was changed. --execute writes these znodes to " + options.zooKeeper + ".");
            }
        }
    }

    private void write(ClusterZnodes zooKeeper, RestorePlan plan, Evidence evidence, PrintStream text) {
        try {
            zooKeeper.write(plan.znodes());
        } catch (CoordinationException e) {
            err.println("Could not write all znodes. No broker starts with a part of them. Run this command again.");
            throw e;
        }
        text.println("Wrote " + count(plan.znodes().size(), "znode") + ". Next steps:");
        text.println("  1. Repair users and ACLs, if the cluster has them.");
        text.println("  2. Start the brokers "
                + Evidence.ids(evidence.inventories().keySet())
                + ", and run kafka-doctor.sh. A partition waits for all brokers that have its log.");
        text.println("  3. Check the topics' settings: zookeeper-backup.sh --zookeeper "
                + ShellWord.quote(options.zooKeeper) + " --confirm");
    }

    private void print(Evidence evidence, RestorePlan plan, PrintStream text) {
        Set<String> paths = plan.znodes().keySet();
        long topics =
                paths.stream().flatMap(path -> TopicZNode.ofPath(path).stream()).count();
        long partitions = paths.stream()
                .flatMap(path -> TopicPartitionZNode.ofStatePath(path).stream())
                .count();
        text.println("Cluster:     " + evidence.clusterId());
        text.println("Backup:      "
                + (evidence.backup().exists()
                        ? Evidence.time(evidence.backup().header().takenMs())
                        : "none"));
        text.println(
                "Inventories: brokers " + Evidence.ids(evidence.inventories().keySet())
                        + (evidence.lost().isEmpty() ? "" : " (lost: " + Evidence.ids(evidence.lost()) + ")"));
        text.println("Plan:        " + count(topics, "topic") + " with " + count(partitions, "partition")
                + ". Leader epochs and producer ids jump far ahead.");
        for (RestorePlan.Finding kind : RestorePlan.Finding.values()) {
            List<String> lines = plan.findings(kind);
            if (!lines.isEmpty()) {
                int shown = options.verbose || kind == RestorePlan.Finding.WARNING ? lines.size() : MAX_LINES;
                text.println();
                text.println(kind.heading + ":");
                lines.stream().limit(shown).forEach(line -> text.println("  " + line));
                if (lines.size() > shown) {
                    text.println("  and " + count(lines.size() - shown) + " more, which --verbose prints");
                }
            }
        }
        text.println();
        text.println("Retention and compaction stay off in each topic until you confirm its settings with --confirm.");
    }
}
