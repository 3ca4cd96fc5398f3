package io.barnabas.tools.kraft;

import io.barnabas.coordination.export.ExportFence;
import io.barnabas.coordination.export.StoppedCluster;
import io.barnabas.coordination.export.StoppedCluster.Topic;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.KRaftExport;
import io.barnabas.storage.log.checkpoint.BrokerMetadataCheckpoint;
import io.barnabas.storage.log.checkpoint.CleanShutdownFile;
import io.barnabas.tools.LogDirLock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The steps on a broker's machine: the check of its log directories, their conversion, and the way back. The mark in ZooKeeper names the
 * broker before the first directory changes, and until the last one is undone.
 */
final class BrokerDirectories {

    static final String DECRYPT = "run kafka-encryption.sh --disable --all until no log is encrypted.";

    private final ExportFence fence;
    private final ExportPlan plan;
    private final List<MetaFile> metas = new ArrayList<>();
    private final int brokerId;

    /**
     * Reads whose directories these are.
     *
     * @param configuredId negative if the settings have none
     * @throws TerseException if they are in use, or are not those of one broker of this cluster
     */
    BrokerDirectories(ExportFence fence, ExportPlan plan, List<Path> dirs, int configuredId) throws IOException {
        this.fence = fence;
        this.plan = plan;
        String id = configuredId < 0 ? "" : Integer.toString(configuredId);
        for (Path dir : dirs) {
            MetaFile meta = new MetaFile(dir);
            metas.add(meta);
            id = id.isEmpty() ? meta.nodeId() : id;
            if (meta.get("cluster.id").isEmpty() || !meta.nodeId().matches("\\d+")) {
                plan.refuse(
                        "Directories have no meta.properties with the ids of cluster and broker",
                        dir,
                        "Mount their volumes. Remove a directory that never had data from log.dirs.");
            } else if (!meta.get("cluster.id").equals(fence.clusterId())) {
                plan.refuse(
                        "Directories do not belong to the cluster " + fence.clusterId(),
                        dir + " (" + meta.get("cluster.id") + ")",
                        "Check log.dirs and zookeeper.connect.");
            } else if (!meta.nodeId().equals(id)) {
                plan.refuse(
                        "Directories do not belong to the broker " + id,
                        dir + " (" + meta.nodeId() + ")",
                        "Check log.dirs and broker.id.");
            } else if (LogDirLock.isHeld(dir)) {
                plan.refuse("A broker is using directories", dir, "Stop it cleanly.");
            }
        }
        plan.throwIfRefused();
        this.brokerId = Integer.parseInt(id);
        plan.line("Cluster:     " + fence.clusterId());
        plan.line("Broker:      " + brokerId);
        for (MetaFile meta : metas) {
            String state =
                    meta.wasOpenedByKRaft() ? "opened by KRaft" : meta.isForKRaft() ? "converted" : "not converted";
            plan.line("Directory:   " + meta.dir() + " (" + state + ")");
        }
    }

    /**
     * Prints the plan of the conversion. If that is wanted, it records that the checks have passed, or converts.
     *
     * @throws TerseException if it is refused
     */
    void convert(StoppedCluster cluster, ServerProperties file, ExportOptions options) throws IOException {
        KRaftExport export = fence.mark().filter(KRaftExport::isFinished).orElse(null);
        if (export != null && metas.stream().allMatch(meta -> meta.isForKRaft() && meta.wasOpenedByKRaft())) {
            plan.line("KRaft already uses these directories. Nothing was changed.");
            return;
        }
        ExportPreconditions.addIfRunning(plan, fence);
        checkOrder(export, options.execute && !options.check);
        // The remaining checks say nothing about directories that are in use or are KRaft's.
        plan.throwIfRefused();
        if (export != null && !export.digest().equals(cluster.digest())) {
            addChangedZnodes(options.ignoreChanges);
        }
        Set<Integer> lost = fence.mark().map(KRaftExport::lost).orElse(Set.of());
        Long epoch = cluster.brokerEpochs().get(brokerId);
        for (MetaFile meta : metas) {
            checkDirectory(meta, epoch, lost.contains(brokerId));
        }
        List<Topic> topics = cluster.topics();
        topics.stream()
                .filter(topic -> topic.id().isEmpty())
                .forEach(topic -> ExportPreconditions.addOfTopic(plan, topic, lost));
        Map<ConfigEntity, Map<String, String>> configs = cluster.topicAndBrokerConfigs();
        LogCheck logs = new LogCheck(plan, brokerId, topics, configs, lost);
        logs.check(metas.stream().map(MetaFile::dir).toList());
        Map<String, String> dynamic = new HashMap<>(configs.getOrDefault(ConfigEntity.defaultBroker(), Map.of()));
        dynamic.putAll(configs.getOrDefault(ConfigEntity.broker(brokerId), Map.of()));
        for (MetaFile meta : metas) {
            // The others are refused, and their segments cannot be judged.
            if (new CleanShutdownFile(meta.dir()).exists() && !new BrokerMetadataCheckpoint(meta.dir()).isMarked()) {
                logs.checkSegments(meta.dir(), file.cleanupPolicy(dynamic), options.acceptGaps);
            }
        }
        plan.line("Logs:        " + logs.summary());
        file.addChanges(plan, brokerId, fence, configs.getOrDefault(ConfigEntity.broker(brokerId), Map.of()));
        if (!file.hasAuthorizer() && !cluster.acls().bindings().isEmpty()) {
            plan.add(
                    "Warning",
                    "These settings have no authorizer, so Kafka 4 will ignore the ACLs of the cluster. Use --override"
                            + " for settings that the broker gets elsewhere.");
        }
        plan.print();
        if (export == null && fence.mark().isPresent()) {
            // A record would outlast an undo, although a lost broker has skipped checks.
            plan.line("Nothing was changed. The export of the metadata is unfinished. Run it again, or undo it.");
        } else if (export == null && options.execute) {
            fence.recordCheck(brokerId);
            plan.line("Recorded that broker " + brokerId + " has passed its checks. After the last broker, export the"
                    + " metadata with --zookeeper and --output.");
        } else if (export == null) {
            plan.line("Nothing was changed. --check --execute records that this broker has passed its checks.");
        } else if (options.check || !options.execute) {
            plan.line(
                    "Nothing was changed. The metadata is exported, and --execute without --check converts these directories.");
        } else {
            write(export, logs);
        }
    }

    private void addChangedZnodes(boolean areIgnored) {
        if (areIgnored) {
            plan.warn(
                    "KRaft does not see the changes of znodes since the export",
                    fence.clusterId(),
                    "A retention that was raised since then is low again, and deletes records at the first start.");
        } else {
            plan.refuse(
                    "Topics, settings, users, ACLs or tokens have changed since the export, and KRaft would not see that",
                    fence.clusterId(),
                    "Undo the export, and begin again. Or add --ignore-changes, and repeat the change in the new cluster.");
        }
    }

    private void write(KRaftExport export, LogCheck logs) throws IOException {
        fence.update(export, present -> present.with(brokerId, true));
        logs.writeTopicIds();
        for (MetaFile meta : metas) {
            meta.convert(fence.clusterId(), brokerId, export);
        }
        plan.line("Converted the directories of broker " + brokerId + ". Convert all brokers before you start one:"
                + " --undo works only until then.");
        plan.line("If a disk is lost before that start, undo the export and name its broker in --lost. KRaft could"
                + " elect an empty disk, and the other replicas would delete their records.");
    }

    private void checkOrder(KRaftExport export, boolean converts) {
        for (MetaFile meta : metas) {
            if (meta.wasOpenedByKRaft()) {
                plan.refuse(
                        "KRaft has opened directories",
                        meta.dir(),
                        "Do not export this cluster again: the znodes are older than these logs. Go on with the KRaft cluster."
                                + (meta.isForKRaft()
                                        ? ""
                                        : " If you have reverted an online migration instead, delete its folder "
                                                + MetaFile.METADATA_LOG + "."));
            } else if (meta.isForKRaft() && (export == null || !meta.isOf(export))) {
                plan.refuse(
                        "Directories were converted for an export that ZooKeeper does not have",
                        meta.dir(),
                        "ZooKeeper may be an old copy. Go on with the controllers of that export, or run --undo for this broker.");
            }
        }
        if (export == null && converts) {
            plan.refuse(
                    "The metadata of the cluster is not exported yet",
                    fence.clusterId(),
                    "Add --check on each machine first. Then run the command with --zookeeper and --output, until it succeeds.");
        }
        if (export != null && export.controllers().contains(brokerId)) {
            plan.refuse(
                    "A controller has the id of this broker",
                    brokerId,
                    "Undo the export, and choose other --controller-ids.");
        }
    }

    /** @param isLost whether the export has taken the broker out of all ISRs, so that its logs may be incomplete */
    private void checkDirectory(MetaFile meta, Long lastEpoch, boolean isLost) throws IOException {
        if (new BrokerMetadataCheckpoint(meta.dir()).isMarked()) {
            plan.refuseUntilRun(
                    "Directories have encrypted logs, which Apache Kafka would cut to zero bytes", meta.dir(), DECRYPT);
        } else if (!meta.isForKRaft() && !meta.get("version").equals("0")) {
            plan.refuse("meta.properties has an unknown version", meta.dir(), "Use the release that has written it.");
        }
        if (isLost) {
            return;
        }
        CleanShutdownFile clean = new CleanShutdownFile(meta.dir());
        String cure = "wait until all replicas are in sync. Then stop the brokers cleanly.";
        if (!clean.exists()) {
            plan.refuseUntilRun(
                    "Directories were not shut down cleanly, so their logs may lack records", meta.dir(), cure);
        } else if (lastEpoch != null && clean.brokerEpoch() >= 0 && clean.brokerEpoch() != lastEpoch) {
            plan.refuseUntilRun(
                    "Directories are not from the broker's last run that ZooKeeper knows", meta.dir(), cure);
        }
    }

    /**
     * Prints the plan of the way back, and carries it out if that is wanted. It needs no mark, because the directories are unchanged.
     *
     * @throws TerseException if KRaft has opened a directory
     */
    void undo(boolean execute) throws IOException {
        metas.stream()
                .filter(MetaFile::wasOpenedByKRaft)
                .forEach(meta -> plan.refuse(
                        "KRaft has opened directories, so the znodes no longer describe them",
                        meta.dir(),
                        "Go on with the KRaft cluster. To return, copy its topics to a new cluster."));
        if (fence.mark().isEmpty() && metas.stream().anyMatch(MetaFile::isForKRaft)) {
            plan.add(
                    "Warning",
                    "ZooKeeper has no mark of the export. If it is an old copy, make sure that no KRaft cluster has this id.");
        }
        plan.print();
        if (!execute) {
            plan.line("Nothing was changed. --execute returns these directories to ZooKeeper mode.");
            return;
        }
        for (MetaFile meta : metas) {
            meta.undo();
        }
        fence.mark().ifPresent(export -> fence.update(export, present -> present.with(brokerId, false)));
        plan.line("The directories of broker " + brokerId + " are in ZooKeeper mode."
                + (fence.mark().isEmpty()
                        ? ""
                        : " After the last broker, release the znodes with --undo --zookeeper."));
    }
}
