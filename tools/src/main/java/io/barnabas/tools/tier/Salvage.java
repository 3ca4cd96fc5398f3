package io.barnabas.tools.tier;

import static io.barnabas.common.Quantities.bytes;
import static io.barnabas.common.Quantities.count;

import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.storage.tier.ObjectKey;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Problem;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.tier.StoreWorkers.Inspection;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * {@code --salvage}: copies the stored records that a topic has lost to a new topic, as a {@code read_committed} consumer would get them.
 * They cannot return to their offsets: the log may have issued those again, and the store lacks the records that had not been copied yet.
 */
final class Salvage implements StoreSurvey.Action {
    private static final int MAX_PENDING_BYTES = 8 * 1024 * 1024;
    private static final int HEAP_PER_RECORD = 200;
    private static final String GIVEN_UP = "left out: given up with the tier. To copy them, use --topic-id";
    private static final String BEFORE_SWITCH = ". Records may have been erased since tiering was switched off";

    private final StoreWorkers store;
    private final TierReport report;
    private final TierCluster cluster;
    private final TopicDescription target;
    private final boolean isNamed;
    private final boolean checksums;
    private final boolean executes;
    private final List<ProducerRecord<byte[], byte[]>> pending = new ArrayList<>();
    private long pendingBytes;
    private long offsets;
    private long storedBytes;
    private long copied;

    /**
     * @param target null for a plan without one
     * @param isNamed whether the operator has named the topic's id, and so asks also for what was given up with the tier
     * @throws TerseException if the target has records, or would delete some
     */
    Salvage(
            StoreWorkers store,
            TierReport report,
            TierCluster cluster,
            TopicDescription target,
            boolean isNamed,
            boolean checksums,
            boolean executes) {
        this.store = store;
        this.report = report;
        this.cluster = cluster;
        this.target = target;
        this.isNamed = isNamed;
        this.checksums = checksums;
        this.executes = executes;
        if (target != null) {
            checkTarget();
        }
    }

    private void checkTarget() {
        List<TopicPartition> partitions = target.partitions().stream()
                .map(each -> new TopicPartition(target.name(), each.partition()))
                .toList();
        if (cluster.offsets(partitions, OffsetSpec.LATEST).values().stream().anyMatch(end -> end > 0)) {
            throw new TerseException(
                    "The topic " + target.name() + " is not new.",
                    "name another one. After an interrupted copy, delete it and create it again.");
        }
        if (!cluster.retention(target.name()).keepsAll()) {
            throw new TerseException(
                    "The topic " + target.name() + " could delete the records, which keep their old timestamps.",
                    "give it retention.ms=-1, retention.bytes=-1 and cleanup.policy=delete.");
        }
    }

    @Override
    public void apply(SurveyedPartition partition) throws IOException, InterruptedException {
        List<LostRange> lost = LostRange.of(partition.log(), candidates(partition).stream());
        if (lost.isEmpty()) {
            return;
        }
        TopicPartition source = lost.get(0).segment().partition();
        if (target != null && source.partition() >= target.partitions().size()) {
            throw new TerseException(
                    "The topic " + target.name() + " lacks partition " + source.partition() + ".",
                    "give it as many partitions as " + source.topic() + ".");
        }
        if (executes) {
            for (List<LostRange> run : LostRange.runs(lost)) {
                copy(run);
            }
        }
        LostRange.addRuns(report, lost);
        String state = (executes ? "copied" : "to copy") + ": offsets " + LostRange.offsets(lost) + " of partition "
                + source.partition();
        for (LostRange range : lost) {
            RemoteSegment segment = range.segment();
            String warning = partition.log() != null && partition.log().precedesSwitch(segment) ? BEFORE_SWITCH : "";
            report.add(partition, store.keyOf(segment), segment.sizeBytes(), state + warning);
            offsets += range.to() - range.from() + 1;
            storedBytes += segment.sizeBytes();
        }
    }

    /** Returns the intact segments that no broker serves, and whose deletion is not recorded. */
    private List<RemoteSegment> candidates(SurveyedPartition partition) throws IOException, InterruptedException {
        if (partition.log() == null && partition.segments().isDeleted()) {
            return List.of();
        }
        Set<ObjectKey> served = partition.log() == null
                ? Set.of()
                : partition.finished().map(store::keyOf).collect(Collectors.toSet());
        List<ObjectKey> keys = partition.stored().keySet().stream()
                .filter(key -> partition.objectsOf(key).isComplete())
                .filter(key -> !served.contains(key) && !partition.recorded().isDeleted(key))
                .toList();
        List<RemoteSegment> intact = new ArrayList<>();
        for (Inspection found : store.describe(keys, checksums)) {
            RemoteSegment segment = found.segment();
            if (segment == null || !store.isStored(partition, segment)) {
                report.problem(new Problem(
                        partition.topic().isEmpty() ? null : partition.topic(),
                        found.key().partition(),
                        found.key() + " is damaged or gone, and is left out."));
            } else if (!isNamed && partition.log() != null && partition.log().hasDiscarded(segment)) {
                report.add(partition, found.key(), segment.sizeBytes(), GIVEN_UP);
            } else {
                intact.add(segment);
            }
        }
        return intact;
    }

    private void copy(List<LostRange> run) throws IOException {
        TransactionOutcomes transactions = new TransactionOutcomes(store, run);
        TopicPartition source = run.get(0).segment().partition();
        long unknown = 0;
        for (LostRange range : run) {
            try (DataInputStream in = new DataInputStream(store.readLog(range.segment()))) {
                for (int left = range.segment().sizeBytes(); left > 0; ) {
                    RecordBatch batch = readBatch(in, left);
                    left -= batch.sizeInBytes();
                    boolean isInRange = batch.lastOffset() >= range.from() && batch.lastOffset() <= range.to();
                    if (!isInRange || batch.isControlBatch() || transactions.isAborted(batch)) {
                        continue;
                    }
                    if (transactions.isUnknown(batch)) {
                        unknown += batch.count();
                    } else {
                        batch.forEach(record -> add(source.partition(), record));
                    }
                }
            }
        }
        flush();
        if (unknown > 0) {
            report.problem(Problem.of(
                    source,
                    "Left out of " + source + ": " + count(unknown, "record") + " of transactions that end after"
                            + " offset " + run.get(run.size() - 1).to() + ", and may have been aborted."));
        }
    }

    private static RecordBatch readBatch(DataInputStream in, int bytesLeft) throws IOException {
        long offset = in.readLong();
        int length = in.readInt();
        if (length < 0 || length > bytesLeft - RecordBatch.LOG_OVERHEAD) {
            throw new IOException("The batch at offset " + offset + " has an invalid length.");
        }
        ByteBuffer bytes = ByteBuffer.allocate(RecordBatch.LOG_OVERHEAD + length);
        in.readFully(bytes.putLong(offset).putInt(length).array(), RecordBatch.LOG_OVERHEAD, length);
        RecordBatch batch = new RecordBatch(bytes.clear(), 0);
        batch.ensureValid();
        return batch;
    }

    private void add(int partition, Record record) {
        Long timestamp = record.timestamp() < 0 ? null : record.timestamp();
        pending.add(new ProducerRecord<>(
                target.name(),
                partition,
                timestamp,
                toArray(record.key()),
                toArray(record.value()),
                List.of(record.headers())));
        pendingBytes +=
                HEAP_PER_RECORD + RecordBatchBuilder.sizeUpperBound(record.key(), record.value(), record.headers());
        if (pendingBytes > MAX_PENDING_BYTES) {
            flush();
        }
    }

    private static byte[] toArray(ByteBuffer buffer) {
        if (buffer == null) {
            return null;
        }
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    private void flush() {
        cluster.append(pending);
        copied += pending.size();
        pending.clear();
        pendingBytes = 0;
    }

    @Override
    public void addTotals(JsonObject json) {
        json.with("copiedRecords", copied);
    }

    @Override
    public String summary() {
        if (offsets == 0) {
            return "There is nothing to salvage.";
        }
        return executes
                ? "Copied " + count(copied, "record") + " to " + target.name()
                        + ". The records that had not reached the store are not among them."
                : "Nothing has changed. --into TOPIC --execute copies up to " + count(offsets, "record") + " with "
                        + bytes(storedBytes) + ", and deletes nothing.";
    }
}
