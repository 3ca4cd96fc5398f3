package io.barnabas.simulation;

import io.barnabas.common.protocol.Errors;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.simulation.tier.TieredTopic;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.log.TierStart;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.segment.TimestampAndOffset;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteStore;
import io.barnabas.storage.tier.SegmentFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Breaks each rule of tiered storage, and checks that the simulation notices. A defect that shows only at a time limit has the tag "thorough". */
@Tag("slow")
class TierMutationsTest {
    /** Odd seeds have no transactions, and are faster. */
    private static void expect(String rule, String finding, Hooks hooks) {
        Mutations.expect(rule, finding, hooks, Focus.TIER, Scenario.FIRST_TIER_SEED + 1, 1_000);
    }

    private static Hooks logs(Function<WatchedLog, PartitionLog> broken) {
        return Mutations.log("", log -> log.files().isTiered() ? broken.apply(log) : log);
    }

    /** Changes the offsets of reads from the tier. */
    private static Hooks reads(Function<WatchedLog, LongUnaryOperator> tamper) {
        return logs(watched -> new BrokenLog(watched) {
            @Override
            public FetchDataInfo tryRead(long offset, int max, FetchIsolation isolation, boolean minOne, int prepare) {
                long from = offset < log.localStartOffset() ? tamper.apply(log).applyAsLong(offset) : offset;
                return log.tryRead(from, max, isolation, minOne, prepare);
            }
        });
    }

    private static Hooks starts(UnaryOperator<TierStart> tamper) {
        return logs(watched -> new BrokenLog(watched) {
            @Override
            public void startFromTier(long logStartOffset, TierStart start) {
                log.startFromTier(logStartOffset, tamper.apply(start));
            }
        });
    }

    private static Hooks store(UnaryOperator<RemoteStore> broken) {
        return new Hooks() {
            @Override
            public RemoteStore remoteStore(RemoteStore store) {
                return broken.apply(store);
            }
        };
    }

    private static Hooks keeping(Predicate<RemoteSegment> isKept) {
        return store(real -> new BrokenRemoteStore(real) {
            @Override
            public void delete(RemoteSegment segment) throws IOException {
                if (!isKept.test(segment)) {
                    real.delete(segment);
                }
            }
        });
    }

    private static Hooks retention(TieredTopic wrong) {
        return new Hooks() {
            @Override
            public TieredTopic tieredTopic(TieredTopic topic) {
                return topic.name().equals(wrong.name()) ? wrong : topic;
            }
        };
    }

    @Test
    void shouldNoticeAReadThatSkipsTheTier() {
        expect("ReadersMissNothing", "was asked for", reads(log -> offset -> log.localStartOffset()));
    }

    @Test
    void shouldNoticeRecordsInTheTierThatAreOutOfRange() {
        expect("ReadersMissNothing", "out of range", reads(log -> offset -> {
            throw Errors.OFFSET_OUT_OF_RANGE.exception();
        }));
    }

    @Test
    @Tag("thorough")
    void shouldNoticeRecordsInTheTierThatCannotBeRead() {
        expect("Liveness", "is read from its start only", store(real -> new BrokenRemoteStore(real) {
            @Override
            public InputStream readLog(RemoteSegment segment, int position, int length) throws IOException {
                if (isOf(TierCast.TRIMMED, segment)) {
                    throw new IOException("broken on purpose");
                }
                return real.readLog(segment, position, length);
            }
        }));
    }

    @Test
    void shouldNoticeASearchThatSkipsTheTier() {
        expect("SearchesMissNothing", "", logs(watched -> new BrokenLog(watched) {
            @Override
            public CompletableFuture<TimestampAndOffset> search(long timestamp) {
                return CompletableFuture.completedFuture(log.offsetForTimestamp(timestamp));
            }
        }));
    }

    @Test
    void shouldNoticeACopyThatIsNotMade() {
        expect("FinishedCopiesExist", "does not have it", store(real -> new BrokenRemoteStore(real) {
            @Override
            public ByteBuffer copy(RemoteSegment segment, SegmentFiles files) {
                return null;
            }
        }));
    }

    @Test
    void shouldNoticeACopyOfOtherRecords() {
        expect("FinishedCopiesExist", "is committed", store(real -> new BrokenRemoteStore(real) {
            @Override
            public ByteBuffer copy(RemoteSegment segment, SegmentFiles files) throws IOException {
                return real.copy(
                        segment,
                        new SegmentFiles(
                                files.log().resolveSibling(String.format("%020d.log", segment.endOffset() + 1)),
                                files.offsetIndex(),
                                files.timeIndex(),
                                files.transactionIndex(),
                                files.producerSnapshot(),
                                files.leaderEpochs()));
            }
        }));
    }

    @Test
    void shouldNoticeAFollowerThatDeletesUncopiedSegments() {
        expect("NothingUncopiedIsDeleted", "", logs(watched -> new BrokenLog(watched) {
            @Override
            public void updateHighWatermark(long offset) {
                log.updateHighWatermark(offset);
                log.real().tier().setCopiedEnd(offset, log.real().truncations());
            }
        }));
    }

    @Test
    void shouldNoticeEarlyRetentionByTime() {
        expect("RetentionIsNeverEarly", "aging", retention(new TieredTopic("aging", 1, -1, 1_000, -1, 2_000)));
    }

    @Test
    void shouldNoticeEarlyRetentionBySize() {
        expect("RetentionIsNeverEarly", "capped", retention(new TieredTopic("capped", 1, 512, -1, 3_000, -1)));
    }

    @Test
    void shouldNoticeAFollowerWithoutTheProducersOfTheTier() {
        expect(
                "ReplicasKnowTheTieredPast",
                "knows producer",
                starts(start -> new TierStart(start.offset(), start.epochs(), ByteBuffer.allocate(0))));
    }

    @Test
    void shouldNoticeAFollowerWithoutTheEpochsOfTheTier() {
        expect(
                "ReplicasKnowTheTieredPast",
                "has the epochs",
                starts(start -> new TierStart(start.offset(), List.<EpochEntry>of(), start.producerSnapshot())));
    }

    @Test
    @Tag("thorough")
    void shouldNoticeAnObjectThatOutlivesItsTopic() {
        expect(
                "NoGarbageStays",
                "in the store, but its topic is deleted",
                keeping(segment -> isOf(TierCast.DOOMED, segment)));
    }

    @Test
    @Tag("thorough")
    void shouldNoticeAFailedCopyThatStays() {
        expect(
                "NoGarbageStays",
                "in the store, but its deletion has begun",
                keeping(segment -> segment.customMetadata() == null));
    }

    @Test
    @Tag("thorough")
    void shouldNoticeCopyingThatDoesNotCatchUp() {
        expect("Liveness", "but has rolled", store(real -> new BrokenRemoteStore(real) {
            @Override
            public ByteBuffer copy(RemoteSegment segment, SegmentFiles files) throws IOException {
                if (isOf(TierCast.TRIMMED, segment)) {
                    throw new IOException("broken on purpose");
                }
                return real.copy(segment, files);
            }
        }));
    }

    @Test
    @Tag("thorough")
    void shouldNoticeLocalRetentionThatFreesNothing() {
        expect("Liveness", "local bytes of trimmed", retention(new TieredTopic("trimmed", 1, -1, -1, -1, -1)));
    }

    @Test
    @Tag("thorough")
    void shouldNoticeRetentionThatExpiresNothing() {
        expect("Liveness", "beyond the retention", retention(new TieredTopic("aging", 1, -1, 1_500, -1, -1)));
    }

    private static boolean isOf(TieredTopic topic, RemoteSegment segment) {
        return segment.partition().topic().equals(topic.name());
    }

    /** Delegates to a correct store. Tests override methods to introduce defects. */
    private static class BrokenRemoteStore implements RemoteStore {
        private final RemoteStore store;

        BrokenRemoteStore(RemoteStore store) {
            this.store = store;
        }

        @Override
        public ByteBuffer copy(RemoteSegment segment, SegmentFiles files) throws IOException {
            return store.copy(segment, files);
        }

        @Override
        public InputStream readLog(RemoteSegment segment, int position, int length) throws IOException {
            return store.readLog(segment, position, length);
        }

        @Override
        public InputStream readIndex(RemoteSegment segment, Index index) throws IOException {
            return store.readIndex(segment, index);
        }

        @Override
        public void delete(RemoteSegment segment) throws IOException {
            store.delete(segment);
        }
    }
}
