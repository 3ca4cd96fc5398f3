package io.barnabas.tools.topicbackup;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Quantities;
import io.barnabas.common.ShellWord;
import io.barnabas.controller.ReplicaPlacer;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.PropertiesFile;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Problem;
import io.barnabas.tools.Report;
import io.barnabas.tools.StepwiseResult;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.Tool;
import io.barnabas.tools.zookeeperbackup.NewCluster;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/** The three steps of a restore as a new cluster: the plan file, the logs of each broker, and the znodes. */
final class ClusterRestore extends Report {
    private final StepwiseResult result;
    private final TopicBackupOptions options;

    ClusterRestore(TopicBackupOptions options, StepwiseResult result) {
        super(result.text());
        this.result = result;
        this.options = options;
    }

    void plan(BackupStore store, RestorePoint point) throws IOException {
        List<ReplicaPlacer.Candidate> brokers = options.brokers();
        ToIntFunction<SavedTopic> replicas = topic -> options.replicas(topic, brokers.size());
        List<String> notes = new ArrayList<>();
        ClusterPlan plan = ClusterPlan.of(point.topics(), brokers, replicas, System.currentTimeMillis(), notes::add)
                .withInconsistency(point.inconsistency()
                        .map(RestorePoint.Inconsistency::problem)
                        .orElse(null));
        List<String> encrypted = RestorePoint.names(point.topics(), SavedTopic::wasEncrypted);
        if (!encrypted.isEmpty()) {
            notes.add("These topics are restored unencrypted. Set barnabas.encryption=true for them afterwards: "
                    + some(encrypted) + ".");
        }
        notes.add(
                "Each record keeps its offset. Groups continue at the offsets that they had committed in the run that is named, unless a note above says otherwise.");
        notes.add("The backup does not know of erasures since its last run. Request those again in the new cluster.");
        RestoreReport report = new RestoreReport(options, point, result);
        report.print("Restore from " + store.url() + " as a new cluster, with new topic ids.", replicas, notes);
        Map<Integer, List<ClusterPlan.Log>> byBroker = new TreeMap<>();
        plan.brokers().forEach(broker -> byBroker.put(broker, plan.logsOf(broker)));
        result.add(json -> json.with("clusterId", null).withEach("brokers", byBroker, (broker, logs) -> new JsonObject()
                .with("brokerId", broker)
                .with("logCount", logs.size())
                .with("sizeBytes", ClusterPlan.Log.bytes(logs))));
        report.throwIfNotAllowed(encrypted, Map.of());
        for (int broker : plan.brokers()) {
            List<ClusterPlan.Log> logs = byBroker.get(broker);
            out.println("Broker " + broker + " gets " + Quantities.count(logs.size(), "log") + " with "
                    + Quantities.bytes(ClusterPlan.Log.bytes(logs)) + ", including those of "
                    + InternalTopics.GROUP_METADATA + ".");
        }
        if (!options.execute) {
            out.println("Nothing was changed. --execute writes this plan to " + options.plan + ".");
            return;
        }
        try {
            plan.write(options.plan);
        } catch (FileAlreadyExistsException e) {
            throw new TerseException(
                    options.plan + " exists, and brokers may have been restored from it.", "choose another name.");
        }
        result.add(json -> json.with("clusterId", plan.clusterId()).with("executed", true));
        out.println("Wrote the plan for the cluster " + plan.clusterId() + " to " + options.plan + ".");
        out.println("Copy it to each broker's machine, and run this there as the broker's user:");
        out.println("  bin/kafka-backup.sh --from " + ShellWord.quote(store.url()) + options.storeOptions()
                + " --restore-broker server.properties --plan " + ShellWord.quote(options.plan.getFileName())
                + " --execute");
    }

    private ClusterPlan readPlan() throws IOException {
        ClusterPlan plan = ClusterPlan.read(options.plan);
        if (plan.inconsistency() != null) {
            out.println("The plan has the operator's consent to the following. " + plan.inconsistency());
        }
        return plan;
    }

    void broker(BackupStore store, Transfer transfer) throws IOException, InterruptedException {
        ClusterPlan plan = readPlan();
        KafkaConfig config = KafkaConfig.of(PropertiesFile.read(options.restoreBroker, options.overrides));
        BrokerRestore restore = new BrokerRestore(
                plan,
                config.brokerId(),
                config.logDirs().stream().map(Path::toAbsolutePath).toList());
        out.println("Broker " + config.brokerId() + " of the new cluster " + plan.clusterId() + " gets these logs:");
        restore.describe().forEach(line -> out.println("  " + line));
        result.add(json -> json.with("clusterId", plan.clusterId())
                .with("brokerId", config.brokerId())
                .with("logDirs", restore.json())
                .with("inventory", null)
                .with("executed", false));
        if (!options.execute) {
            out.println("Nothing was changed. --execute writes them.");
            return;
        }
        restore.execute(store, transfer);
        Path inventory = options.plan.resolveSibling("broker-" + config.brokerId() + ".inventory");
        NewCluster.writeInventory(config, inventory, System.currentTimeMillis());
        result.add(json -> json.with("inventory", inventory.toString()).with("executed", true));
        out.println("Wrote the logs, and their inventory to " + inventory + ". DO NOT START THE BROKER YET.");
        out.println("Copy the inventories of all brokers to one machine, and run this there:");
        out.println("  bin/kafka-backup.sh --restore-zookeeper "
                + ShellWord.quote(config.zooKeeper().connect()) + " --plan "
                + ShellWord.quote(options.plan.getFileName())
                + " --inventories broker-*.inventory --execute");
    }

    void zooKeeper() throws IOException {
        ClusterPlan plan = readPlan();
        NewCluster cluster = new NewCluster(
                plan.clusterId(), plan.brokers(), plan.metadata(), options.inventories, System.currentTimeMillis());
        Map<String, String> tls = options.tlsFile == null ? Map.of() : Tool.propertiesFrom(options.tlsFile);
        cluster.write(options.restoreZooKeeper, tls, options.execute);
        result.add(json -> json.with("clusterId", plan.clusterId())
                .with("brokerIds", plan.brokers())
                .withEach("expiring", cluster.expiring(), Problem::json)
                .with("allowsEveryone", cluster.allowsEveryone())
                .with("executed", options.execute));
        out.println("The brokers " + plan.brokers() + " have all logs of the new cluster " + plan.clusterId() + ".");
        sentences(
                "Records that the end of the retention freeze would delete, from each replica",
                Problem.messages(cluster.expiring()));
        out.println();
        if (cluster.allowsEveryone()) {
            out.println("The brokers have allow.everyone.if.no.acl.found=true, so EVERY USER MAY READ, WRITE AND DELETE"
                    + " everything until you add ACLs.");
        }
        if (!options.execute) {
            out.println("Nothing was changed. --execute writes the znodes to " + options.restoreZooKeeper + ".");
            return;
        }
        out.println("Wrote the znodes to " + options.restoreZooKeeper + ". Next steps:");
        out.println("  1. Create the users and ACLs, if the cluster needs them.");
        out.println("  2. Start the brokers, and run kafka-doctor.sh.");
        out.println(
                "  3. End the retention freeze, because the disks fill up until then. This shows what that deletes, and");
        out.println("     how to confirm each topic: bin/zookeeper-backup.sh --zookeeper "
                + ShellWord.quote(options.restoreZooKeeper) + " --confirm");
    }
}
