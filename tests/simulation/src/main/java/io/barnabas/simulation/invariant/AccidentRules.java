package io.barnabas.simulation.invariant;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.files.Inode;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.disk.LogFiles;
import io.barnabas.simulation.disk.SegmentBytes;
import io.barnabas.simulation.disk.SimLogs;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.simulation.invariant.PartitionHistory.Acknowledged;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What must hold during and after an accident. Each method that can fail names its rule. */
public final class AccidentRules {
    /** Retention must keep this many of the newest batches. With the unacknowledged ones, they fit into its limit. */
    private static final int RETAINED_BATCHES = SimLogs.RETENTION_BYTES / 200;

    /** The topics whose producers need no coordinator, and never pause. */
    private static final Set<String> WRITTEN = Set.of("orders", "events", SimLogs.RECENT);

    private final Histories histories;
    private final Map<String, Integer> counts = new TreeMap<>();

    /** The partitions that were not forgiven before the accident. Their last copies count even if it forgives them. */
    private final List<PartitionHistory> watched = new ArrayList<>();

    /** The brokers that have crashed during the accident, so that nobody can know whether they are complete. */
    private final Set<Integer> crashed = new TreeSet<>();

    /** The batches above the high watermark of each only in-sync replica that has stopped cleanly. */
    private final Map<PartitionHistory, List<StoredBatch>> tails = new LinkedHashMap<>();

    public AccidentRules(Histories histories) {
        this.histories = histories;
    }

    /** How often each case has occurred. */
    public Map<String, Integer> counts() {
        return counts;
    }

    public void count(String occurred) {
        counts.merge(occurred, 1, Integer::sum);
    }

    /** The accident begins. All replicas are in sync. */
    public void begin() {
        histories.all().stream().filter(histories::exists).forEach(watched::add);
    }

    public void onCrash(SimBroker broker) {
        crashed.add(broker.id());
    }

    /** Call it right before a broker stops cleanly. */
    public void onCleanStop(SimBroker broker) {
        for (PartitionHistory history : watched) {
            WatchedLog log = broker.logs().log(history.partition);
            if (log != null
                    && history.state.leaderAndIsr().isr().equals(List.of(broker.id()))
                    && log.logEndOffset() > log.highWatermark()) {
                List<StoredBatch> batches = log.files().batches();
                tails.put(history, batches.subList(log.files().indexOf(log.highWatermark()), batches.size()));
            }
        }
    }

    /** Describes the partitions that have no leader although they could. Call it while no fault is going on. */
    public List<String> needlesslyOffline() {
        return watched.stream()
                .filter(history -> histories.of(history.partition) == history && !isLed(history) && canBeLed(history))
                .map(history -> history + " has " + history.state.leaderAndIsr() + ", although "
                        + online(history, history.lastComplete) + " of " + history.lastComplete + " are online")
                .toList();
    }

    private boolean isLed(PartitionHistory history) {
        var state = history.state.leaderAndIsr();
        return state.hasLeader() && histories.ledEpoch(state.leader(), history.partition) == state.leaderEpoch();
    }

    /** At most M - 1 replicas lose data, so any M of those that were complete include one that still is. */
    private boolean canBeLed(PartitionHistory history) {
        List<Integer> replicas = histories.replicas(history);
        if (histories.mayElectUncleanly(history)) {
            return !online(history, replicas).isEmpty();
        }
        if (tails.containsKey(history)
                && !histories.brokers().get(history.lastLeader).isServing()) {
            return false;
        }
        List<Integer> online = online(history, history.lastComplete);
        return !crashed.containsAll(online) || online.size() >= Math.min(histories.minIsr(), replicas.size());
    }

    /** A power failure can lose a whole log, and then the replica does not count. */
    private List<Integer> online(PartitionHistory history, List<Integer> replicas) {
        return replicas.stream()
                .filter(id -> {
                    SimBroker broker = histories.brokers().get(id);
                    LogFiles log = histories.log(id, history);
                    return broker.isServing()
                            && log != null
                            && log.isReadable()
                            && (log.endOffset() > 0 || !crashed.contains(id));
                })
                .toList();
    }

    /** CompleteReplicasLead: call it when the controller has had time enough. */
    public void checkLeaders() {
        List<String> offline = needlesslyOffline();
        if (!offline.isEmpty()) {
            throw new InvariantViolation("CompleteReplicasLead", offline.toString());
        }
        for (PartitionHistory history : watched) {
            if (isLed(history)
                    && !history.acknowledged.isEmpty()
                    && crashed.containsAll(history.lastComplete)
                    && online(history, histories.replicas(history)).size()
                            < histories.replicas(history).size()) {
                count("leaders after a power cut with a replica missing");
                if (!history.electedUncleanly && histories.minIsr() == 3) {
                    count("leaders after a kill with fewer replicas than the minimum");
                }
            }
        }
    }

    /** WrongZooKeeperIsIgnored: while time passes, records are acknowledged, and no broker uses the server. */
    public void checkServesAlone(Runnable time) {
        List<PartitionHistory> written = watched.stream()
                .filter(history -> !history.forgiven && WRITTEN.contains(history.partition.topic()))
                .toList();
        List<Integer> before =
                written.stream().map(history -> history.acknowledged.size()).toList();
        time.run();
        for (SimBroker broker : histories.brokers()) {
            if (broker.session().isConnected()) {
                throw new InvariantViolation("WrongZooKeeperIsIgnored", "broker " + broker.id() + " has joined it");
            }
        }
        for (int i = 0; i < written.size(); i++) {
            if (written.get(i).acknowledged.size() == before.get(i)) {
                throw new InvariantViolation("WrongZooKeeperIsIgnored", written.get(i) + " takes no records");
            }
        }
    }

    /** LastCopyIsKept: checks all records, lets a disk lose data, and excuses what is gone then. */
    public void losingData(Runnable loss) {
        checkCopies();
        loss.run();
        for (PartitionHistory history : watched) {
            // After too many losses, the elections still compare the replicas that were complete, but no others.
            Set<Acknowledged> left = new HashSet<>();
            for (SimBroker broker : histories.brokers()) {
                if (!history.forgiven || history.lastComplete.contains(broker.id())) {
                    // A power failure can leave later segments behind a hole. Every recovery ends the log at the hole.
                    LogFiles log = histories.log(broker.id(), history);
                    left.addAll(copies(history.partition, broker, log == null ? Long.MAX_VALUE : log.endOffset()));
                }
            }
            history.acknowledged.retainAll(left);
        }
    }

    /** LastCopyIsKept: each acknowledged batch is in a log, or in a folder that was set aside, on any disk. */
    public void checkCopies() {
        for (PartitionHistory history : watched) {
            // Compacted logs have a rule of their own.
            if (history.electedUncleanly || CompactedKeepsTheNewest.isCompacted(history.partition)) {
                continue;
            }
            Set<Acknowledged> copies = new HashSet<>();
            histories.brokers().forEach(broker -> copies.addAll(copies(history.partition, broker, Long.MAX_VALUE)));
            int size = history.acknowledged.size();
            int first = history.partition.topic().equals(SimLogs.RECENT) ? Math.max(0, size - RETAINED_BATCHES) : 0;
            for (Acknowledged batch : history.acknowledged.subList(first, size)) {
                if (!copies.contains(batch)) {
                    throw new InvariantViolation("LastCopyIsKept", "no disk has " + batch + " of " + history);
                }
            }
        }
    }

    /** The batches in the broker's stray folders, and those of its log below the offset. */
    private static List<Acknowledged> copies(TopicPartition partition, SimBroker broker, long end) {
        return folders(broker)
                .filter(folder -> Directories.partition(folder).equals(Optional.of(partition)))
                .flatMap(folder -> folder.children().values().stream()
                        .filter(file -> file.name().endsWith(".log"))
                        .flatMap(file -> SegmentBytes.batches(file, 0).stream())
                        .filter(batch ->
                                batch.lastOffset() < end || folder.name().endsWith("-stray")))
                .map(batch ->
                        new Acknowledged(batch.view().producerId(), batch.view().baseSequence()))
                .toList();
    }

    private static Stream<Inode> folders(SimBroker broker) {
        return broker.disk().directories().stream()
                .flatMap(directory -> Directories.logs(directory).stream())
                .filter(folder -> !folder.name().endsWith("-delete"));
    }

    /** CleanStopLosesNothing: call it when the cluster has recovered. */
    public void checkTails() {
        tails.forEach((history, tail) -> {
            if (history.forgiven || histories.mayElectUncleanly(history)) {
                return;
            }
            // The other batches were written with acks=all, and are not acknowledged.
            for (StoredBatch batch : tail) {
                if (!batch.view().hasProducerId() && !history.partition.topic().startsWith("__")) {
                    StoredBatch known = history.committedAt(batch.baseOffset());
                    if (known == null || !known.isSame(batch)) {
                        throw new InvariantViolation(
                                "CleanStopLosesNothing",
                                "the last leader of " + history + " has stopped cleanly with " + batch + ", where "
                                        + known + " is committed now");
                    }
                    count("acks=1 batches above the high watermark at a clean stop");
                }
            }
        });
    }

    /** Counts the cases that show only in the end. */
    public void countTraces() {
        if (histories.minIsr() == 3) {
            count("runs with a minimum of three");
        }
        histories.brokers().stream()
                .flatMap(AccidentRules::folders)
                .filter(folder -> folder.name().endsWith("-stray"))
                .forEach(folder -> count("stray folders"));
        for (PartitionHistory history : histories.all()) {
            if (history.electedUncleanly) {
                count("unclean elections");
            }
            LogFiles log = history.lastLeader < 0 ? null : histories.log(history.lastLeader, history);
            if (history.partition.topic().equals(SimLogs.RECENT) && log != null && log.startOffset() > 0) {
                count("logs that retention has shortened");
            }
        }
    }
}
