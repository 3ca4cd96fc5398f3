package io.barnabas.simulation;

import static io.barnabas.simulation.Mutations.handler;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.SyncGroupRequestData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.ControllerEpochZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.client.ConsumerFormats;
import io.barnabas.simulation.disk.LogFiles;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.LogAppendInfo;
import io.barnabas.storage.log.LogDefects;
import io.barnabas.storage.log.PartitionLog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;

/** Violates each invariant on purpose and checks that the simulation detects it. */
@Tag("slow")
class MutationsTest {
    private static final TopicPartition ANY = new TopicPartition("any", 0);

    private static void expect(String invariant, Hooks hooks) {
        Mutations.expect(invariant, hooks);
    }

    private static Hooks log(Function<WatchedLog, PartitionLog> broken) {
        return Mutations.log("", broken);
    }

    private static Hooks store(UnaryOperator<MetadataStore> broken) {
        return new Hooks() {
            @Override
            public MetadataStore store(int brokerId, MetadataStore store) {
                return broken.apply(store);
            }
        };
    }

    @Test
    void shouldNoticeTwoLeaders() {
        expect("OneLeaderPerEpoch", new Hooks() {
            @Override
            public BrokerLink link(int brokerId, int to, BrokerLink link) {
                return new BrokenLink(link, request -> {
                    if (request instanceof LeaderAndIsrRequestData leaderAndIsr) {
                        leaderAndIsr.topicStates().forEach(topic -> topic.partitionStates()
                                .forEach(state -> state.setLeader(to)));
                    }
                    return request;
                });
            }
        });
    }

    @Test
    void shouldNoticeEpochsThatGoBack() {
        expect(
                "EpochsOnlyGrow",
                store(store -> new BrokenStore(
                        store,
                        writes ->
                                writes.stream().map(MutationsTest::maybeGoBack).toList(),
                        (path, data) -> data)));
    }

    @Test
    void shouldNoticeAStandbyThatMissesAChange() {
        expect(
                "StandbysKnowTheStore",
                store(store -> new BrokenStore(
                        store,
                        writes -> writes,
                        (path, data) -> data,
                        path -> false,
                        path -> path.endsWith("/1/state"))));
    }

    private static Write maybeGoBack(Write write) {
        return write instanceof Write.SetData set && set.path().endsWith("/state") ? goBack(set) : write;
    }

    private static Write goBack(Write.SetData set) {
        PartitionRegistration read = TopicPartitionZNode.decode(ANY, set.data(), 0);
        LeaderAndIsr now = read.leaderAndIsr();
        int epoch = now.leaderEpoch() == 3 ? 0 : now.leaderEpoch();
        LeaderAndIsr older = new LeaderAndIsr(now.leader(), epoch, now.isr(), now.leaderRecoveryState(), 0);
        byte[] data = TopicPartitionZNode.encode(new PartitionRegistration(older, read.controllerEpoch()));
        return Write.setData(set.path(), data, set.version());
    }

    @Test
    void shouldNoticeAHighWatermarkThatGoesBack() {
        expect("HighWatermarkOnlyGrows", log(log -> new BrokenLog(log) {
            @Override
            public void updateHighWatermark(long offset) {
                log.updateHighWatermark(offset % 7 == 0 ? offset - 6 : offset);
            }
        }));
    }

    @Test
    void shouldNoticeAHighWatermarkThatIgnoresASlowMemberOfTheInSyncSet() {
        expect("InSyncMeansComplete", log(log -> new BrokenLog(log) {
            @Override
            public void updateHighWatermark(long offset) {
                log.updateHighWatermark(log.logEndOffset());
            }
        }));
    }

    @Test
    void shouldNoticeLogsThatDifferBelowTheHighWatermark() {
        expect("CommittedNeverChanges", log(log -> new BrokenLog(log) {
            private boolean follows;

            @Override
            public LogAppendInfo appendAsLeader(MemoryRecords records, int leaderEpoch, AppendContext context) {
                follows = false;
                return log.appendAsLeader(records, leaderEpoch, context);
            }

            @Override
            public LogAppendInfo appendAsFollower(MemoryRecords records, long leaderHighWatermark) {
                follows = true;
                return log.appendAsFollower(records, leaderHighWatermark);
            }

            @Override
            public void updateHighWatermark(long offset) {
                LogFiles files = log.files();
                int index = files.indexOf(offset - 1);
                if (follows
                        && offset > log.highWatermark()
                        && index < files.batches().size()) {
                    StoredBatch batch = files.batches().get(index);
                    byte[] rotten = batch.bytes().clone();
                    RecordBatch view = new RecordBatch(ByteBuffer.wrap(rotten), 0);
                    view.setProducerState(view.producerId(), view.producerEpoch(), view.baseSequence() + 1);
                    Mutations.replace(log, batch, rotten);
                }
                log.updateHighWatermark(offset);
            }
        }));
    }

    @Test
    void shouldNoticeALeaderThatLacksWhatIsCommitted() {
        expect("LeadersHaveEverythingCommitted", log(log -> new BrokenLog(log) {
            @Override
            public void assignEpochStartOffset(int leaderEpoch, long startOffset) {
                log.truncateTo(Math.max(0, startOffset - 4));
                log.assignEpochStartOffset(leaderEpoch, log.logEndOffset());
            }
        }));
    }

    @Test
    void shouldNoticeAnElectionFromOutsideTheInSyncSet() {
        // A new controller reads brokers 0, 1 and 2 as the in-sync set of every partition.
        expect("InSyncMeansComplete", new Hooks() {
            @Override
            public MetadataStore store(int brokerId, MetadataStore store) {
                return new BrokenStore(
                        store,
                        writes -> writes,
                        (path, data) -> path.endsWith("/state")
                                ? data.replaceFirst("\"isr\":\\[[^]]*]", "\"isr\":[0,1,2]")
                                : data);
            }

            @Override
            public boolean checksStandbys() {
                return false;
            }
        });
    }

    @Test
    void shouldNoticeProducersThatAreForgotten() {
        expect("ProducersInOrder", log(log -> new BrokenLog(log) {
            @Override
            public LogAppendInfo appendAsLeader(MemoryRecords records, int leaderEpoch, AppendContext context) {
                LogDefects.forgetProducers(log.real());
                return log.appendAsLeader(records, leaderEpoch, context);
            }
        }));
    }

    @Test
    void shouldNoticeProducersThatAreRefusedForNoReason() {
        expect("ProducersAreRemembered", log(log -> new BrokenLog(log) {
            @Override
            public LogAppendInfo appendAsLeader(MemoryRecords records, int leaderEpoch, AppendContext context) {
                if (log.logEndOffset() > 20) {
                    throw new ApiException(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, "for no reason");
                }
                return log.appendAsLeader(records, leaderEpoch, context);
            }
        }));
    }

    @Test
    void shouldNoticeAStoreWithoutTheFenceOfTheControllersEpoch() {
        expect(
                "ControllersAreFenced",
                store(store -> new BrokenStore(store, writes -> unfenced(store, writes), (path, data) -> data)));
    }

    /** Simulates the election of another controller, and removes the epoch check that would fail the write. */
    private static List<Write> unfenced(MetadataStore store, List<Write> writes) {
        for (Write write : writes) {
            if (write instanceof Write.SetData set && set.path().endsWith("/state") && set.version() > 2) {
                int epoch = TopicPartitionZNode.decode(ANY, set.data(), 0).controllerEpoch();
                byte[] next = ControllerEpochZNode.encode(epoch + 1);
                store.multi(List.of(Write.setData(ControllerEpochZNode.PATH, next, MetadataStore.ANY_VERSION)));
            }
        }
        return writes.stream()
                .filter(write -> !(write instanceof Write.Check && write.path().equals(ControllerEpochZNode.PATH)))
                .toList();
    }

    @Test
    void shouldNoticeAnAcknowledgementBeforeTheHighWatermark() {
        expect("AcknowledgedMeansCommitted", handler(ApiKeys.PRODUCE, request -> ((ProduceRequestData) request)
                .setAcks((short) 1)));
    }

    @Test
    void shouldNoticeReadersThatSeeWhatIsNotCommitted() {
        expect("ReadersSeeOnlyCommitted", log(log -> new BrokenLog(log) {
            @Override
            public FetchDataInfo tryRead(
                    long start, int maxBytes, FetchIsolation isolation, boolean minOneMessage, int prepare) {
                return log.tryRead(start, maxBytes, FetchIsolation.LOG_END, minOneMessage, prepare);
            }
        }));
    }

    @Test
    void shouldNoticeReadsFromTheDiskOnEventLoops() {
        expect("NoDiskReadOnEventLoops", log(log -> new BrokenLog(log) {
            @Override
            public FetchDataInfo tryRead(
                    long start, int maxBytes, FetchIsolation isolation, boolean minOneMessage, int prepare) {
                // Past the log's own assertion, because the simulated disk must notice it too.
                AtomicReference<FetchDataInfo> read = new AtomicReference<>();
                ThreadRules.runBlocking(() -> read.set(log.read(start, maxBytes, isolation, minOneMessage)));
                return read.get();
            }
        }));
    }

    @Test
    void shouldNoticeReadersThatMissSomething() {
        expect("ReadersMissNothing", log(log -> new BrokenLog(log) {
            @Override
            public FetchDataInfo tryRead(
                    long start, int maxBytes, FetchIsolation isolation, boolean minOneMessage, int prepare) {
                boolean skip = isolation == FetchIsolation.HIGH_WATERMARK && start + 4 < log.highWatermark();
                return log.tryRead(skip ? start + 4 : start, maxBytes, isolation, minOneMessage, prepare);
            }
        }));
    }

    @Test
    void shouldNoticeCommitsThatAreAnsweredBeforeTheyAreReplicated() {
        Hooks hooks = new Hooks() {
            @Override
            public Map<String, String> settings() {
                return Map.of("offsets.commit.required.acks", "1");
            }

            @Override
            public BrokerLink link(int brokerId, int to, BrokerLink link) {
                // With slow followers, about one seed in three loses a commit. Otherwise hardly one in a hundred does.
                return new BrokenLink(link, request -> request, 300);
            }
        };
        Mutations.expect("CommittedOffsetsSurvive", hooks, 1, 4);
    }

    @Test
    void shouldNoticeAPartitionWithTwoOwners() {
        byte[] same = ConsumerFormats.assignment(List.of(new TopicPartition("orders", 0)));
        expect("OneOwnerPerGeneration", handler(ApiKeys.SYNC_GROUP, request -> ((SyncGroupRequestData) request)
                .assignments()
                .forEach(assignment -> assignment.setAssignment(same))));
    }

    @Test
    void shouldNoticeABrokerThatPollsTheStoreWithoutAPause() {
        // Given a broker that starts to poll when it first writes the state of a partition
        Hooks hooks = new Hooks() {
            private boolean polls;

            @Override
            public MetadataStore store(int brokerId, MetadataStore store) {
                UnaryOperator<List<Write>> startPolling = writes -> {
                    if (!polls && writes.stream().anyMatch(write -> write.path().endsWith("/state"))) {
                        polls = true;
                        poll(store);
                    }
                    return writes;
                };
                return new BrokenStore(store, startPolling, (path, data) -> data);
            }
        };

        // When
        Outcome outcome = new Scenario(1, hooks, true).play();

        // Then
        assertThrows(AssertionFailedError.class, () -> Runs.assertFewStoreRequests(outcome));
    }

    private static void poll(MetadataStore store) {
        store.exists("/", null).thenRun(() -> poll(store));
    }

    @Test
    void shouldNoticeAClusterThatDoesNotRecover() {
        expect("Liveness", new Hooks() {
            @Override
            public BrokerLink link(int brokerId, int to, BrokerLink link) {
                return new BrokenLink(
                        link, request -> request instanceof FetchRequestData && brokerId == 0 ? null : request);
            }
        });
    }
}
