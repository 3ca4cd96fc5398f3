package io.barnabas.tools.tier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.BuiltInStore;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import io.barnabas.storage.tier.SegmentFiles;
import io.barnabas.storage.tier.StoreSettings;
import io.barnabas.tools.CapturedResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests with a store in a folder and a {@link FakeCluster}. */
abstract class TierFixture {
    static final int SEGMENT_BYTES = 100;

    final FakeCluster cluster = new FakeCluster();
    Path bucket;
    BuiltInStore store;
    String output;
    String json;
    boolean hasProblems;
    /** The content of the next copies. */
    SegmentFiles files;

    private int copies;

    @BeforeEach
    void createStore(@TempDir Path work) throws IOException {
        bucket = Files.createDirectory(work.resolve("bucket"));
        store = open("ours");
        store.putMarker("marker");
        Path index = Files.write(work.resolve("index"), new byte[24]);
        Path log = Files.write(work.resolve("log"), new byte[SEGMENT_BYTES]);
        files = new SegmentFiles(log, index, index, null, index, ByteBuffer.allocate(8));
    }

    BuiltInStore open(String clusterId) throws IOException {
        return BuiltInStore.open(new StoreSettings(bucket.toUri().toString(), "", "", false), clusterId);
    }

    /** Copies a segment to the store. Without epochs it has those of the leader's log. */
    RemoteSegment copy(long start, long end, EpochEntry... epochs) {
        List<EpochEntry> own = cluster.epochs.stream()
                .filter(entry ->
                        entry.startOffset() <= end && cluster.endOfEpoch(FakeCluster.ORDERS, entry.epoch()) > start)
                .map(entry -> new EpochEntry(entry.epoch(), Math.max(start, entry.startOffset())))
                .toList();
        copies++;
        RemoteSegment segment = new RemoteSegment(
                FakeCluster.TOPIC_ID,
                FakeCluster.ORDERS,
                new Uuid(2, copies),
                start,
                end,
                0,
                1,
                copies,
                epochs.length == 0 ? own : List.of(epochs),
                (int) files.log().toFile().length(),
                null,
                State.COPY_STARTED,
                true);
        try {
            store.copy(segment, files);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return segment;
    }

    RemoteSegment record(RemoteSegment segment, State... states) {
        for (State state : states) {
            cluster.records.add(MetadataRecord.of(segment.with(state, null, 1, 0)));
        }
        return segment;
    }

    RemoteSegment finish(RemoteSegment segment) {
        return record(segment, State.COPY_STARTED, State.COPY_FINISHED);
    }

    Path logOf(RemoteSegment segment) {
        return bucket.resolve(store.keyOf(segment).log());
    }

    Path indexesOf(RemoteSegment segment) {
        return bucket.resolve(store.keyOf(segment).indexes());
    }

    static void flipLastByte(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 1] ^= 1;
        Files.write(file, bytes);
    }

    /** Returns the records that the action has appended, each as the offsets of its segment and its state. */
    List<String> run(BiFunction<StoreWorkers, TierReport, StoreSurvey.Action> create) throws Exception {
        int before = cluster.records.size();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CapturedResult captured = new CapturedResult(out);
        TierReport report = new TierReport(captured.result, false);
        try (StoreWorkers workers = new StoreWorkers(store)) {
            StoreSurvey.Action action = create.apply(workers, report);
            new StoreSurvey(cluster, report, id -> true)
                    .run(store, cluster.topic(FakeCluster.TOPIC_ID).stream().toList(), action);
            report.print();
            captured.result.add(action::addTotals);
            json = captured.json();
            output = (out.toString(UTF_8) + action.summary()).replaceAll(" +", " ");
            hasProblems = report.hasProblems();
        }
        return cluster.records.stream().skip(before).map(this::text).toList();
    }

    private String text(MetadataRecord record) {
        if (record instanceof MetadataRecord.Segment added) {
            return added.segment().startOffset() + "-" + added.segment().endOffset() + " COPY_STARTED";
        }
        var update = (MetadataRecord.Update) record;
        return cluster.records.stream()
                .filter(each -> each instanceof MetadataRecord.Segment added
                        && added.segment().id().equals(update.id()))
                .map(added -> text(added).replace("COPY_STARTED", update.state().name()))
                .findFirst()
                .orElseThrow();
    }

    void assertSaid(String text) {
        assertTrue(output.contains(text), output);
    }
}
