package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.fail;

import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.server.handler.RequestHandlers;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Helpers for tests that violate invariants on purpose. */
final class Mutations {
    private static final int SEEDS = 60;
    private static final int OFTEN = 4;
    private static final int OFTEN_IN_SEEDS = 16;

    private Mutations() {}

    /** Runs seeds until one violates the invariant. */
    static void expect(String invariant, Hooks hooks) {
        expect(invariant, hooks, 1, 1);
    }

    /** @param step the distance between the seeds that have the clients in question */
    static void expect(String invariant, Hooks hooks, long first, int step) {
        expect(invariant, "", hooks, Focus.ALL, first, step);
    }

    /** For a defect that needs a rare fault. */
    static void expect(String invariant, Hooks hooks, Focus focus, long first, int step) {
        expect(invariant, "", hooks, focus, first, step);
    }

    /** @param finding a part of the message, which selects one of the invariant's checks */
    static void expect(String invariant, String finding, Hooks hooks, Focus focus, long first, int step) {
        Map<String, Integer> others = new TreeMap<>();
        for (long seed = first; seed < first + (long) SEEDS * step; seed += step) {
            try {
                new Scenario(seed, hooks, false).play(focus);
                others.merge("nothing", 1, Integer::sum);
            } catch (SimulationFailure failure) {
                if (failure.invariant().equals(invariant)
                        && failure.getCause().getMessage().contains(finding)) {
                    return;
                }
                others.merge(failure.invariant(), 1, Integer::sum);
            }
        }
        fail(invariant + " was not seen to fail in " + SEEDS + " seeds, but " + others);
    }

    /** Runs seeds until several violate the invariant, so that no single lucky one is enough. */
    static void expectOften(String invariant, Hooks hooks, long first, int step) {
        List<String> results = new ArrayList<>();
        for (long seed = first; results.size() < OFTEN_IN_SEEDS; seed += step) {
            try {
                new Scenario(seed, hooks, false).play();
                results.add("nothing");
            } catch (SimulationFailure failure) {
                results.add(failure.invariant());
            }
            if (Collections.frequency(results, invariant) == OFTEN) {
                return;
            }
        }
        fail(invariant + " has failed in fewer than " + OFTEN + " seeds: " + results);
    }

    /** Changes the requests of an API before the brokers handle them. */
    static Hooks handler(ApiKeys api, Consumer<ApiMessage> tamper) {
        return new Hooks() {
            @Override
            public RequestHandlers handlers(int brokerId, RequestHandlers handlers) {
                return BrokenHandler.in(handlers, api, tamper);
            }
        };
    }

    /** Breaks the logs of a topic, of all topics for an empty name. */
    static Hooks log(String topic, Function<WatchedLog, PartitionLog> broken) {
        return new Hooks() {
            @Override
            public PartitionLog log(int brokerId, WatchedLog log) {
                boolean meant =
                        topic.isEmpty() || log.files().topicPartition().topic().equals(topic);
                return meant ? broken.apply(log) : log;
            }
        };
    }

    /** Replaces a batch in its segment file with other bytes. The log does not learn of it. */
    static void replace(WatchedLog log, StoredBatch batch, byte[] bytes) {
        try {
            for (LogSegment segment : log.real().logSegments()) {
                FileBatchCursor found = segment.translateOffset(batch.baseOffset());
                if (found != null) {
                    byte[] old = Files.readAllBytes(segment.logFile());
                    int end = found.position() + batch.bytes().length;
                    try (OutputStream out = Files.newOutputStream(segment.logFile())) {
                        out.write(old, 0, found.position());
                        out.write(bytes);
                        out.write(old, end, old.length - end);
                    }
                    return;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the transaction state in the last record of a coordinator's log, or -1 if there is none. */
    static int lastTransactionState(WatchedLog log) {
        List<StoredBatch> batches = log.files().batches();
        if (batches.isEmpty()) {
            return -1;
        }
        Record last = null;
        for (Record record : batches.get(batches.size() - 1).view()) {
            last = record;
        }
        if (last == null || !last.hasValue()) {
            return -1;
        }
        // Version, producer id, producer epoch, time-out: all of fixed length.
        return last.value().get(last.value().position() + Short.BYTES + Long.BYTES + Short.BYTES + Integer.BYTES);
    }

    /** Returns the same records without the transactional flag. Markers are unchanged. */
    static MemoryRecords withoutTransaction(MemoryRecords records) {
        RecordBatch batch = records.firstBatch();
        if (!batch.isTransactional() || batch.isControlBatch()) {
            return records;
        }
        RecordBatchBuilder builder = new RecordBatchBuilder(Compression.NONE)
                .producerState(batch.producerId(), batch.producerEpoch(), batch.baseSequence());
        for (Record record : batch) {
            builder.append(record.timestamp(), record.key(), record.value());
        }
        return builder.build();
    }
}
