package io.barnabas.simulation.invariant;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.files.Inode;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.ErasureZNode;
import io.barnabas.metadata.Erasure;
import io.barnabas.partition.PartitionState;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.disk.LogFiles;
import io.barnabas.simulation.disk.SegmentBytes;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.SimProcess;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Follows the erasures in the store, and compares their promises with the files. */
public final class ErasureRules extends Invariant {
    private final EventQueue queue;
    private final Map<Uuid, Request> requests = new LinkedHashMap<>();
    private final Map<Integer, Start> starts = new HashMap<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    /** The brokers that had a log, but no replica, when an erasure became done. No disk is restored, so only these logs can be older. */
    private final Map<PartitionHistory, Set<Integer>> leftovers = new HashMap<>();

    private static final class Request {
        final Map<PartitionHistory, ErasedKeys> partitions = new LinkedHashMap<>();

        /** The brokers that were running when it became done. */
        final List<SimBroker> clean = new ArrayList<>();

        /** Null until it is stored. */
        Erasure.State state;
    }

    /** @param unsigned the erasures that were open without this broker's receipt, until it serves the log */
    private record Start(SimProcess process, Map<PartitionHistory, List<ErasedKeys>> unsigned) {}

    ErasureRules(Histories histories, EventQueue queue) {
        super(histories);
        this.queue = queue;
    }

    /** How often each case has occurred. */
    public Map<String, Integer> counts() {
        return counts;
    }

    private void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    /** The operator is about to send a request for the first time. */
    public void onRequest(Uuid id, Collection<String> topics, Set<ByteBuffer> keys) {
        Request request = new Request();
        for (String topic : topics) {
            for (int index : histories.topics().get(topic).partitions().keySet()) {
                PartitionHistory history = histories.of(new TopicPartition(topic, index));
                request.partitions.put(history, new ErasedKeys(keys, history.committedEnd()));
            }
        }
        requests.put(id, request);
    }

    /** Describes the requests that are not done. */
    public List<String> open() {
        return requests.entrySet().stream()
                .filter(each -> each.getValue().state != Erasure.State.DONE)
                .filter(each -> !waitsForLostOffsets(each.getValue()))
                .map(each ->
                        "erasure " + each.getKey() + " is " + each.getValue().state + " with " + reports(each.getKey()))
                .toList();
    }

    /** A partition that has lost committed records must grow to its end offset again, and the producers have stopped. */
    private boolean waitsForLostOffsets(Request request) {
        return request.partitions.entrySet().stream()
                .filter(each -> each.getKey().forgiven)
                .anyMatch(each -> {
                    int leader = each.getKey().state.leaderAndIsr().leader();
                    LogFiles log = leader < 0 ? null : histories.log(leader, each.getKey());
                    return log != null && log.endOffset() < each.getValue().endOffset;
                });
    }

    private Map<Integer, Erasure.Report> reports(Uuid id) {
        Map<Integer, Erasure.Report> reports = new TreeMap<>();
        for (SimBroker broker : histories.brokers()) {
            Node node = histories.store().peek(ErasureZNode.reportPath(id, broker.id()));
            reports.put(
                    broker.id(),
                    node == null ? Erasure.Report.NONE : ErasureZNode.decodeReport(id, broker.id(), node.data()));
        }
        return reports;
    }

    @Override
    void onWrites(List<Write> writes) {
        requests.forEach((id, request) -> {
            if (request.state != Erasure.State.DONE
                    && writes.stream().anyMatch(write -> write.path().equals(ErasureZNode.path(id)))) {
                onStored(id, request);
            }
        });
    }

    private void onStored(Uuid id, Request request) {
        Erasure stored = ErasureZNode.decode(
                id, histories.store().peek(ErasureZNode.path(id)).data());
        queue.note("erasure " + id + " is " + stored.state() + " with the end offsets " + stored.endOffsets());
        request.partitions.forEach((history, erased) -> {
            if (request.state == null) {
                history.erasures.add(erased);
            }
            long end = stored.endOffsets().get(history.partition);
            boolean isRight = end == erased.endOffset
                    || erased.endOffset == Erasure.UNFIXED
                            && (history.forgiven || erased.committedBefore <= end && end <= history.committedEnd());
            if (!isRight) {
                violated("the end offset of " + history + " changes from " + erased.endOffset + " to " + end + ", but "
                        + erased.committedBefore + " was committed before the request, and "
                        + history.committedEnd() + " is now");
            }
            erased.endOffset = end;
            erased.isDone = stored.state() == Erasure.State.DONE;
        });
        request.state = stored.state();
        if ((histories.store().peek(ErasureZNode.keysPath(id)) == null) != (request.state == Erasure.State.DONE)) {
            violated("the hashes of erasure " + id + " must exist exactly while it is open");
        }
        if (request.state == Erasure.State.DONE) {
            count("done erasures");
            histories.brokers().stream()
                    .filter(broker -> broker.isServing() && !broker.needsRepair())
                    .filter(broker -> histories.store().peek(BrokerIdZNode.path(broker.id())) != null)
                    .forEach(request.clean::add);
            request.partitions.keySet().forEach(this::noteLeftovers);
            checkDone(request);
        }
    }

    private void noteLeftovers(PartitionHistory history) {
        List<Integer> replicas = histories.replicas(history);
        for (SimBroker broker : histories.brokers()) {
            if (!replicas.contains(broker.id()) && histories.log(broker.id(), history) != null) {
                leftovers.computeIfAbsent(history, each -> new HashSet<>()).add(broker.id());
            }
        }
    }

    private void checkDone(Request request) {
        request.clean.forEach(broker -> checkFiles(request, broker));
        checkInSync(request);
    }

    private void checkInSync(Request request) {
        request.partitions.forEach((history, erased) -> {
            for (int id : history.state.leaderAndIsr().isr()) {
                LogFiles log = histories.log(id, history);
                long offset = log == null || history.forgiven ? -1 : erased.firstIn(log.batches());
                if (offset >= 0) {
                    violated("the in-sync replica of " + history + " on broker " + id
                            + " has a key of an erasure that is done, at offset " + offset);
                }
            }
        });
    }

    private void checkFiles(Request request, SimBroker broker) {
        for (Inode directory : broker.disk().directories()) {
            for (Inode file : Directories.segments(directory)) {
                PartitionHistory history =
                        histories.of(Directories.partition(file.parent()).orElseThrow());
                ErasedKeys erased = request.partitions.get(history);
                long offset = erased == null || history.forgiven ? -1 : erased.firstIn(SegmentBytes.batches(file, 0));
                if (offset >= 0) {
                    violated(file + " of broker " + broker.id() + " has a key of an erasure that is done, at offset "
                            + offset);
                }
            }
        }
    }

    /** Notices a new process, whose first event comes before it loads its logs. */
    void onStep(SimBroker broker) {
        Start last = starts.get(broker.id());
        if (last != null && last.process() == broker.process()) {
            return;
        }
        Start start = new Start(broker.process(), new HashMap<>());
        starts.put(broker.id(), start);
        requests.values().stream()
                .filter(request -> request.clean.contains(broker))
                .forEach(request -> checkFiles(request, broker));
        for (PartitionHistory history : histories.all()) {
            LogFiles log = histories.log(broker.id(), history);
            if (log != null) {
                history.rememberUncommitted(log.batches());
            }
        }
        requests.forEach((id, request) -> request.partitions.forEach((history, erased) -> {
            LogFiles log = histories.log(broker.id(), history);
            if (request.state == Erasure.State.OPEN
                    && log != null
                    && erased.firstIn(log.batches()) >= 0
                    && !reports(id)
                            .get(broker.id())
                            .receipts()
                            .getOrDefault(history.partition, Erasure.Receipt.NONE)
                            .isConfirmed()) {
                start.unsigned()
                        .computeIfAbsent(history, each -> new ArrayList<>())
                        .add(erased);
            }
        }));
    }

    @Override
    void onState(int brokerId, PartitionHistory history, WatchedLog log, PartitionState before, PartitionState now) {
        if (log.real().repair().isOutdated()) {
            count("withheld logs");
            if (!leftovers.getOrDefault(history, Set.of()).contains(brokerId)) {
                violated("broker " + brokerId + " withholds its log of " + history + ", which has missed no erasure");
            }
        }
    }

    /** Checks a log that had the keys at the broker's start, as soon as it is served. */
    void onServed(int brokerId, PartitionHistory history, WatchedLog log) {
        List<ErasedKeys> due = starts.get(brokerId).unsigned().remove(history);
        for (ErasedKeys erased : due == null ? List.<ErasedKeys>of() : due) {
            count("erasures at a start");
            long offset = erased.firstIn(log.files().batches());
            if (offset >= 0) {
                violated("broker " + brokerId + " has returned, and serves an erased key at offset " + offset + " of "
                        + history);
            }
        }
    }

    /**
     * Checks that erased keys stay away, and that all other committed records stay.
     *
     * @param allFiles false for the in-sync logs only, which is much faster
     */
    public void check(boolean allFiles) {
        requests.values().stream()
                .filter(request -> request.state == Erasure.State.DONE)
                .forEach(allFiles ? this::checkDone : this::checkInSync);
        for (PartitionHistory history : histories.all()) {
            if (histories.exists(history) && !CompactedKeepsTheNewest.isCompacted(history.partition)) {
                histories.brokers().forEach(broker -> checkOthersStay(broker.id(), history));
            }
        }
    }

    private void checkOthersStay(int brokerId, PartitionHistory history) {
        LogFiles log = histories.log(brokerId, history);
        for (StoredBatch batch : log == null ? List.<StoredBatch>of() : log.batches()) {
            StoredBatch known = history.committedAt(batch.baseOffset());
            // Other batches are the business of CommittedNeverChanges.
            if (known != null && !batch.isSame(known) && batch.isSameOrCompacted(known)) {
                if (!history.isErasedForm(batch, known)) {
                    violated(batch + " of " + history + " on broker " + brokerId
                            + " lacks a record that no erasure covers");
                }
                counts.put(
                        known.view().isTransactional()
                                ? "runs that erase in transactions"
                                : "runs that erase plain records",
                        1);
            }
        }
    }
}
