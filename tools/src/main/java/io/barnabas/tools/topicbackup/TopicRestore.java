package io.barnabas.tools.topicbackup;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.ClusterDescription;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.consumer.OffsetAndMetadata;
import io.barnabas.clients.partition.LeaderClient;
import io.barnabas.common.Quantities;
import io.barnabas.common.ShellWord;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.metadata.RetentionFreeze;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.tools.Report;
import io.barnabas.tools.StepwiseResult;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;

/** {@code --restore}: creates topics in a running cluster, and produces their saved records. */
final class TopicRestore extends Report {
    private final StepwiseResult result;
    private final TopicBackupOptions options;
    private final BackupStore store;
    private final RestorePoint point;
    private final Admin admin;
    private final List<TargetTopic> targets = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /** The groups whose offsets are translated. */
    private final SortedSet<String> groups = new TreeSet<>();

    TopicRestore(
            TopicBackupOptions options, BackupStore store, RestorePoint point, Admin admin, StepwiseResult result) {
        super(result.text());
        this.result = result;
        this.options = options;
        this.store = store;
        this.point = point;
        this.admin = admin;
    }

    /**
     * Prints the plan, and changes nothing.
     *
     * @throws TerseException if it must not be carried out
     */
    void plan() throws ExecutionException, InterruptedException {
        ClusterDescription cluster = admin.describeCluster().get();
        Set<String> existing = admin.listTopics(true).get().keySet();
        Set<String> doubtful = new HashSet<>();
        Map<String, Integer> replicas = new HashMap<>();
        for (SavedTopic topic : point.topics()) {
            String name = Objects.requireNonNullElse(options.newName, topic.name());
            TopicDescription found = existing.contains(name)
                    ? admin.describeTopics(List.of(name)).get(name).get()
                    : null;
            TargetTopic target = new TargetTopic(
                    admin,
                    topic,
                    point.runOfSettings(topic.name()),
                    name,
                    options.replicas(topic, cluster.nodes().size()),
                    found,
                    doubtful);
            targets.add(target);
            replicas.put(topic.name(), target.replicas);
            target.refused.forEach((key, reason) -> notes.add(name + " does not get " + key + "="
                    + topic.settings().get(key) + ", which the cluster refuses: " + reason));
            if (target.isUnfinished()) {
                notes.add(
                        name
                                + " is left from an interrupted restore. Its records are compared with the backup, and then completed.");
            }
        }
        chooseGroups();
        notes.add("Records keep their partition, order and timestamp, but get new offsets, from 0 on.");
        notes.add(
                "STOP THE PRODUCERS AND CONSUMERS OF THESE TOPICS FIRST. A record from another client stops the restore.");
        RestoreReport report = new RestoreReport(options, point, result);
        report.print(
                "Restore from " + store.url() + " into the cluster " + cluster.clusterId()
                        + (options.newName == null ? "." : ", as the topic " + options.newName + "."),
                topic -> replicas.get(topic.name()),
                notes);
        result.add(json -> json.with("clusterId", cluster.clusterId()).with("groups", groups));
        report.throwIfNotAllowed(
                targets.stream()
                        .filter(TargetTopic::isDecrypted)
                        .map(target -> target.saved.name())
                        .toList(),
                Objects.equals(cluster.clusterId(), point.clusterId())
                        ? Source.erasures(admin).requiredMs()
                        : Map.of());
    }

    private void chooseGroups() throws ExecutionException, InterruptedException {
        SortedSet<String> known = new TreeSet<>();
        point.topics().forEach(topic -> known.addAll(topic.groups()));
        groups.addAll(options.allGroups ? known : options.groups);
        for (var group : new TreeMap<>(admin.describeConsumerGroups(groups)).entrySet()) {
            String id = group.getKey();
            if (!known.contains(id)) {
                throw new TerseException("The backup has no offsets of the group " + id + " in these topics.");
            }
            if (!group.getValue().get().members().isEmpty()) {
                if (!options.allGroups) {
                    throw new TerseException(
                            "The group " + id + " is active. Stop its consumers. Nothing was changed.");
                }
                groups.remove(id);
            }
        }
        known.removeAll(groups);
        if (!groups.isEmpty()) {
            notes.add("These groups get their saved offsets, and read all later records: " + some(List.copyOf(groups))
                    + ".");
        }
        if (!known.isEmpty()) {
            notes.add("These groups get no offsets, so their auto.offset.reset decides where they begin: "
                    + some(List.copyOf(known))
                    + (options.allGroups
                            ? ". They are active."
                            : ". --group or --all-groups translates their offsets."));
        }
    }

    void execute(Map<String, String> clientSettings, Transfer transfer)
            throws IOException, ExecutionException, InterruptedException {
        record Job(TargetTopic target, Uuid topicId, int index) {}
        List<Job> jobs = new ArrayList<>();
        for (TargetTopic target : targets) {
            Uuid topicId = target.open();
            IntStream.range(0, target.saved.partitions().size())
                    .forEach(index -> jobs.add(new Job(target, topicId, index)));
        }
        Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets = new ConcurrentSkipListMap<>();
        List<String> names = targets.stream().map(target -> target.name).toList();
        transfer.forEach("partitions", jobs, LeaderClient.factory(clientSettings, "", names), (job, client) -> {
            SavedTopic saved = job.target.saved;
            TopicPartition partition = new TopicPartition(job.target.name, job.index);
            new PartitionRestore(
                            partition,
                            saved.partitions().get(job.index),
                            saved.number(LogConfigKeys.MAX_MESSAGE_BYTES, Integer.MAX_VALUE),
                            store,
                            new RetryingLeader(client, partition, job.topicId),
                            transfer)
                    .run()
                    .forEach((group, offset) -> offsets.computeIfAbsent(group, first -> new ConcurrentHashMap<>())
                            .put(partition, offset));
        });
        // The topics stay marked as unfinished until all else is done, so that the same command can complete any step.
        for (String group : groups) {
            commit(group, offsets.get(group));
        }
        for (TargetTopic target : targets) {
            target.finish();
        }
        result.setExecuted();
        out.println("Restored " + Quantities.count(targets.size(), "topic") + " and the offsets of "
                + Quantities.count(groups.size(), "group") + ". You can start their clients.");
    }

    private void commit(String group, Map<TopicPartition, OffsetAndMetadata> offsets) throws InterruptedException {
        try {
            for (CompletableFuture<Void> commit :
                    admin.alterConsumerGroupOffsets(group, offsets).values()) {
                commit.get();
            }
        } catch (ExecutionException e) {
            throw new TerseException(
                    "Could not commit the offsets of the group " + group + ": "
                            + e.getCause().getMessage(),
                    "stop its consumers, and run the same command again. It does not write the records twice.");
        }
    }

    /** Prints how to end the retention freeze of each topic, and what that would delete. */
    void printEndOfFreeze() {
        out.println(
                "Restored topics have a retention freeze: nothing is deleted or compacted, so THE DISKS FILL UP until you end it.");
        String connection = "--bootstrap-server " + ShellWord.quote(options.bootstrapServer)
                + (options.commandConfig == null ? "" : " --command-config " + ShellWord.quote(options.commandConfig));
        out.println("With --execute, this command ends the freeze of all restored topics:");
        out.println("  bin/kafka-backup.sh " + connection + " --from " + ShellWord.quote(store.url())
                + options.storeOptions() + " --end-freeze");
        for (TargetTopic target : targets) {
            if (RetentionFreeze.isIn(target.saved.settings())) {
                // Its own retention is unknown, which the plan has said.
                continue;
            }
            out.println();
            out.println("Or end only that of " + target.name + ", which now would delete "
                    + target.loss(System.currentTimeMillis()) + ":");
            out.println("  bin/kafka-configs.sh " + connection + " " + target.endOfFreeze());
        }
    }
}
