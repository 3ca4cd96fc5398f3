package io.barnabas.simulation;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.server.handler.RequestHandlers;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.LogAppendInfo;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.producer.VerificationGuard;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Puts faults back that the append path once had, and checks that the simulation detects each. */
@Tag("slow")
class AppendMutationsTest {
    @Test
    void shouldNoticeTransactionsThatAreNotVerified() {
        Mutations.expect("TransactionsAreVerified", new Hooks() {
            @Override
            public Map<String, String> settings() {
                return Map.of("transaction.partition.verification.enable", "false");
            }
        });
    }

    @Test
    void shouldNoticeALateBatchThatIsCheckedBeforeTheMarkerOfItsGroupIsWritten() {
        Mutations.expect("TransactionsAreVerified", new GroupIsCheckedFirst(), Focus.LATE_REQUESTS, 2, 4);
    }

    /**
     * A batch that waits behind a marker still sees the open transaction, and is not checked again when it is written.
     * A batch that arrives after the marker was written is verified correctly.
     */
    private static final class GroupIsCheckedFirst implements Hooks {
        /** The transactions that have ended since a broker last read a Produce request. */
        private final Set<Ended> justEnded = new HashSet<>();

        private record Ended(int brokerId, WatchedLog log, long producerId) {}

        @Override
        public RequestHandlers handlers(int brokerId, RequestHandlers handlers) {
            return BrokenHandler.in(
                    handlers, ApiKeys.PRODUCE, request -> justEnded.removeIf(ended -> ended.brokerId == brokerId));
        }

        @Override
        public PartitionLog log(int brokerId, WatchedLog real) {
            return real.files().topicPartition().topic().startsWith("__") ? real : broken(brokerId, real);
        }

        private PartitionLog broken(int brokerId, WatchedLog real) {
            return new BrokenLog(real) {
                @Override
                public VerificationGuard startVerification(long producerId, short epoch, int sequence) {
                    return justEnded.contains(new Ended(brokerId, log, producerId))
                            ? null
                            : log.startVerification(producerId, epoch, sequence);
                }

                @Override
                public LogAppendInfo appendAsLeader(MemoryRecords records, int leaderEpoch, AppendContext context) {
                    long producerId = records.firstBatch().producerId();
                    boolean endsTransaction = records.firstBatch().isControlBatch()
                            && log.activeProducers().stream()
                                    .anyMatch(
                                            entry -> entry.producerId() == producerId && entry.hasOngoingTransaction());
                    boolean unchecked = context.guard() == VerificationGuard.ALREADY_OPEN;
                    LogAppendInfo info =
                            log.appendAsLeader(records, leaderEpoch, unchecked ? AppendContext.CLIENT : context);
                    if (endsTransaction) {
                        justEnded.add(new Ended(brokerId, log, producerId));
                    }
                    return info;
                }
            };
        }
    }

    @Test
    void shouldNoticeAnErrorThatLeavesAPartitionsEvent() {
        Hooks hooks = Mutations.log("", log -> new BrokenLog(log) {
            @Override
            public LogAppendInfo appendAsLeader(MemoryRecords records, int leaderEpoch, AppendContext context) {
                try {
                    return log.appendAsLeader(records, leaderEpoch, context);
                } catch (LinkageError e) {
                    // Neither an Exception nor an Error, so it passes every catch clause, as an Error once did.
                    throw AppendMutationsTest.<RuntimeException>disguised(new Throwable(e));
                }
            }
        });
        Mutations.expect("ErrorsAreContained", hooks, Focus.APPEND_ERRORS, 1, 1);
    }

    @SuppressWarnings("unchecked")
    private static <T extends Throwable> RuntimeException disguised(Throwable thrown) throws T {
        throw (T) thrown;
    }

    @Test
    void shouldNoticeAPartitionThatAnswersNoProducerAfterAnError() {
        Mutations.expect("Liveness", new StuckAfterAnError(), Focus.APPEND_ERRORS, 1, 4);
    }

    /**
     * After an error in an append, the producers of that partition get no answer. It outlasts restarts and new leaders, because
     * few seeds have neither.
     */
    private static final class StuckAfterAnError implements Hooks {
        private final Set<TopicPartition> stuck = new HashSet<>();

        @Override
        public RequestHandlers handlers(int brokerId, RequestHandlers handlers) {
            return BrokenHandler.onlyIf(handlers, ApiKeys.PRODUCE, request -> !stuck.contains(partition(request)));
        }

        private static TopicPartition partition(ApiMessage request) {
            var topic = ((ProduceRequestData) request).topicData().get(0);
            return new TopicPartition(topic.name(), topic.partitionData().get(0).index());
        }

        @Override
        public PartitionLog log(int brokerId, WatchedLog real) {
            return new BrokenLog(real) {
                @Override
                public LogAppendInfo appendAsLeader(MemoryRecords records, int leaderEpoch, AppendContext context) {
                    try {
                        return log.appendAsLeader(records, leaderEpoch, context);
                    } catch (LinkageError e) {
                        stuck.add(real.files().topicPartition());
                        throw e;
                    }
                }
            };
        }
    }
}
