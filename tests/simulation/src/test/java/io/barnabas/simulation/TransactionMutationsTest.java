package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.message.EndTxnRequestData;
import io.barnabas.common.message.WriteTxnMarkersRequestData;
import io.barnabas.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.LogAppendInfo;
import io.barnabas.storage.log.LogDefects;
import io.barnabas.storage.validation.AppendOrigin;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Violates each invariant of transactions and compaction on purpose and checks that the simulation detects it. */
@Tag("slow")
class TransactionMutationsTest {
    private static final int EMPTY = 0;
    private static final int PREPARE_COMMIT = 2;

    private static void expect(String invariant, Hooks hooks) {
        // Even seeds have transactions.
        Mutations.expect(invariant, hooks, 2, 2);
    }

    private static Hooks marker(int brokerId, UnaryOperator<WritableTxnMarker> tamper) {
        return new Hooks() {
            @Override
            public BrokerLink link(int from, int to, BrokerLink link) {
                return from != brokerId ? link : new BrokenLink(link, request -> tamper(request, tamper));
            }
        };
    }

    private static ApiMessage tamper(ApiMessage request, UnaryOperator<WritableTxnMarker> tamper) {
        if (!(request instanceof WriteTxnMarkersRequestData markers)) {
            return request;
        }
        List<WritableTxnMarker> tampered =
                markers.markers().stream().map(tamper).toList();
        return tampered.contains(null) ? null : new WriteTxnMarkersRequestData().setMarkers(tampered);
    }

    @Test
    void shouldNoticeReadersThatSeeOpenTransactions() {
        expect("StableMeansDecided", Mutations.log("", log -> new BrokenLog(log) {
            @Override
            public long lastStableOffset() {
                return log.highWatermark();
            }

            @Override
            public FetchDataInfo tryRead(
                    long start, int maxBytes, FetchIsolation isolation, boolean minOneMessage, int prepare) {
                FetchDataInfo found = log.tryRead(start, maxBytes, all(isolation), minOneMessage, prepare);
                return new FetchDataInfo(
                        found.records(), found.firstEntryIncomplete(), List.of(), found.cut(), found.pending());
            }

            private FetchIsolation all(FetchIsolation isolation) {
                return isolation == FetchIsolation.TXN_COMMITTED ? FetchIsolation.HIGH_WATERMARK : isolation;
            }
        }));
    }

    @Test
    void shouldNoticeAnIndexOfAbortedTransactionsThatIsLost() {
        expect("ReadersSeeWhatIsCommitted", Mutations.log("", log -> new BrokenLog(log) {
            @Override
            public FetchDataInfo tryRead(
                    long start, int maxBytes, FetchIsolation isolation, boolean minOneMessage, int prepare) {
                FetchDataInfo found = log.tryRead(start, maxBytes, isolation, minOneMessage, prepare);
                return new FetchDataInfo(
                        found.records(), found.firstEntryIncomplete(), List.of(), found.cut(), found.pending());
            }
        }));
    }

    /** Makes the coordinator treat its newest record as committed at once, if the record has one of these states. */
    private static Hooks hastyCoordinator(int... states) {
        return Mutations.log("__transaction_state", log -> new BrokenLog(log) {
            @Override
            public long highWatermark() {
                int last = Mutations.lastTransactionState(log);
                return Arrays.stream(states).anyMatch(state -> state == last)
                        ? log.logEndOffset()
                        : log.highWatermark();
            }
        });
    }

    @Test
    void shouldNoticeEndsThatAreAnsweredBeforeTheirRecordIsCommitted() {
        expect("EndsAreCommitted", hastyCoordinator(PREPARE_COMMIT));
    }

    @Test
    void shouldNoticeEpochsThatAreGivenBeforeTheirRecordIsCommitted() {
        expect("EpochsAreCommitted", hastyCoordinator(EMPTY));
    }

    @Test
    void shouldNoticeMarkersThatSaySomethingElse() {
        expect("MarkersFollowDecisions", marker(0, marker -> marker.setTransactionResult(!marker.transactionResult())));
    }

    /** These seeds have clients of version 2. A leader would refuse the marker, so it also loses its version. */
    @Test
    void shouldNoticeAMarkerThatDoesNotFenceTheEpochBefore() {
        Hooks withOldEpoch =
                marker(0, marker -> marker.setProducerEpoch((short) Math.max(0, marker.producerEpoch() - 1))
                        .setTransactionVersion((byte) 0));
        Mutations.expect("MarkersFollowDecisions", withOldEpoch, 6, 16);
    }

    /** The hole that only version 2 closes (KAFKA-17754): a late copy on a new connection. These seeds have only old clients. */
    @Test
    void shouldNoticeThatALateEndTxnTearsTransactionsOfVersion1() {
        Hooks lateEnds = new Hooks() {
            @Override
            public Set<ApiKeys> exposedRequests() {
                return Set.of(ApiKeys.END_TXN);
            }
        };
        Mutations.expectOften("TransactionsAreAtomic", lateEnds, 2, 8);
    }

    @Test
    void shouldNoticeLateMarkersThatHaveLostTheirVersion() {
        Hooks withoutVersion =
                Mutations.handler(ApiKeys.WRITE_TXN_MARKERS, request -> ((WriteTxnMarkersRequestData) request)
                        .markers()
                        .forEach(marker -> marker.setTransactionVersion((byte) 0)));
        Mutations.expectOften("MarkersFollowDecisions", withoutVersion, 6, 16);
    }

    @Test
    void shouldNoticeProducersThatAreFencedWithoutAReason() {
        Hooks olderEpoch = Mutations.handler(ApiKeys.END_TXN, request -> {
            EndTxnRequestData end = (EndTxnRequestData) request;
            end.setProducerEpoch((short) (end.producerEpoch() - 2));
        });
        Mutations.expect("OnlyFencedProducersFail", olderEpoch, 6, 16);
    }

    @Test
    void shouldNoticeTransactionsThatNobodyEnds() {
        expect("Liveness", marker(1, marker -> null));
    }

    @Test
    void shouldNoticeOffsetsThatDoNotWaitForTheirTransaction() {
        expect("Liveness", Mutations.log("__consumer_offsets", log -> new BrokenLog(log) {
            @Override
            public LogAppendInfo appendAsLeader(MemoryRecords records, int leaderEpoch, AppendContext context) {
                return log.appendAsLeader(Mutations.withoutTransaction(records), leaderEpoch, context);
            }
        }));
    }

    @Test
    void shouldNoticeEpochsThatAreNotFenced() {
        // Fenced producers rarely write, so the log adds such a batch itself. Forgetting the producers at
        // every append would break other invariants first.
        Hooks unfenced = Mutations.log("", log -> new BrokenLog(log) {
            @Override
            public LogAppendInfo appendAsLeader(MemoryRecords records, int leaderEpoch, AppendContext context) {
                LogAppendInfo info = log.appendAsLeader(records, leaderEpoch, context);
                RecordBatch batch = records.firstBatch();
                if (batch.isControlBatch() && batch.producerEpoch() > 0) {
                    RecordBatchBuilder late = new RecordBatchBuilder(Compression.NONE);
                    late.producerState(batch.producerId(), (short) (batch.producerEpoch() - 1), 0);
                    late.append(0, new byte[1], new byte[1]);
                    LogDefects.forgetProducers(log.real());
                    log.appendAsLeader(late.build(), leaderEpoch, new AppendContext(AppendOrigin.CLIENT));
                }
                return info;
            }
        });
        Mutations.expect("ProducersInOrder", "after epoch", unfenced, Focus.ALL, 2, 2);
    }

    private static Hooks afterCleaning(Consumer<WatchedLog> damage) {
        return new Hooks() {
            @Override
            public void afterCleaning(WatchedLog log) {
                damage.accept(log);
            }
        };
    }

    /** The last batch that the cleaner could have written. */
    private static StoredBatch lastCleaned(WatchedLog log) {
        long end = log.real().logSegments().get(1).baseOffset();
        return log.files().batches().get(Math.max(0, log.files().indexOf(end) - 1));
    }

    @Test
    void shouldNoticeCompactionThatDropsTheNewestValue() {
        expect("CompactedKeepsTheNewest", afterCleaning(log -> Mutations.replace(log, lastCleaned(log), new byte[0])));
    }

    @Test
    void shouldNoticeEachDamageOfAReplicaForWhichNothingWasHeld() {
        Hooks hooks = new Simulate.Settings(Map.of("barnabas.log.cleaner.hold.enable", "false"));
        Set<String> unseen = new TreeSet<>(Set.of(
                "a deleted value is back",
                "an aborted value is committed",
                "a transaction stays open",
                "__consumer_offsets"));

        // These seeds have transactions and an absence.
        LongStream all = LongStream.iterate(6, seed -> seed < 2_000, seed -> seed + 6)
                .filter(seed -> seed % 1_000 < Cuts.FIRST_SEED);
        // Only one seed in ten damages the offsets. Two show everything, until a change gives them other runs.
        for (long seed :
                LongStream.concat(LongStream.of(30, 126), all).distinct().toArray()) {
            if (unseen.isEmpty()) {
                break;
            }
            try {
                new Scenario(seed, hooks, false).play(Focus.ABSENCE);
            } catch (SimulationFailure failure) {
                if (failure.invariant().equals("ReplicasGiveTheSameTable")) {
                    unseen.removeIf(failure.getCause().getMessage()::contains);
                }
            }
        }

        assertEquals(Set.of(), unseen);
    }

    @Test
    void shouldNoticeTombstonesThatGoTooEarly() {
        expect("CompactedKeepsTheNewest", new Hooks() {
            @Override
            public Map<String, String> settings() {
                return Map.of("log.cleaner.delete.retention.ms", "0");
            }
        });
    }

    @Test
    void shouldNoticeCompactionThatReachesIntoOpenTransactions() {
        expect("CompactedKeepsTheNewest", new Hooks() {
            @Override
            public void beforeCleaning(WatchedLog log) {
                LogDefects.forgetProducers(log.real());
            }
        });
    }

    @Test
    void shouldNoticeCompactionThatChangesRecords() {
        expect("CommittedNeverChanges", afterCleaning(log -> {
            StoredBatch batch = lastCleaned(log);
            byte[] rotten = batch.bytes().clone();
            RecordBatch view = new RecordBatch(ByteBuffer.wrap(rotten), 0);
            view.setProducerState(view.producerId(), view.producerEpoch(), view.baseSequence() + 1);
            Mutations.replace(log, batch, rotten);
        }));
    }
}
