package io.barnabas.simulation;

import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.znode.CleanStopZNode;
import io.barnabas.server.handler.RequestHandlers;
import io.barnabas.simulation.Accidents.Kind;
import io.barnabas.simulation.broker.Hooks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Takes away each protection against an accident, and checks that a rule notices. */
@Tag("slow")
class AccidentMutationsTest {
    /** Seeds that are a thousand apart have the same accident and settings. */
    private static void expect(String rule, Kind kind, Hooks hooks) {
        Mutations.expect(rule, hooks, Scenario.FIRST_ACCIDENT_SEED + kind.ordinal(), 1_000);
    }

    @Test
    void shouldNoticeAControllerThatWaitsForAllCandidates() {
        expect("CompleteReplicasLead", Kind.LOST_MACHINE, new Hooks() {
            @Override
            public Map<String, String> settings() {
                return Map.of("barnabas.election.candidate.wait.ms", "3600000");
            }
        });
    }

    @Test
    void shouldNoticeALastLeaderThatDoesNotRecordItsStop() {
        expect("CleanStopLosesNothing", Kind.ORDERLY_STOP, new Hooks() {
            @Override
            public MetadataStore store(int brokerId, MetadataStore store) {
                return new BrokenStore(
                        store,
                        writes -> writes.stream()
                                .filter(write -> !write.path().startsWith(CleanStopZNode.PARENT + "/"))
                                .toList(),
                        (path, data) -> data);
            }
        });
    }

    @Test
    void shouldNoticeBrokersThatStopServingWithoutZooKeeper() {
        Hooks hooks = new Hooks() {
            private final Map<Integer, MetadataStore> stores = new TreeMap<>();

            @Override
            public MetadataStore store(int brokerId, MetadataStore store) {
                stores.put(brokerId, store);
                return store;
            }

            @Override
            public RequestHandlers handlers(int brokerId, RequestHandlers handlers) {
                return BrokenHandler.onlyIf(handlers, ApiKeys.PRODUCE, request -> stores.get(brokerId)
                        .connectionProblem()
                        .isEmpty());
            }
        };
        expect("WrongZooKeeperIsIgnored", Kind.WRONG_ZOOKEEPER, hooks);
    }

    @Test
    void shouldNoticeABrokerThatDeletesItsStrayFolders() {
        expect("LastCopyIsKept", Kind.RESTORE, new Hooks() {
            @Override
            public void beforeRecovery(Path logDirectory) throws IOException {
                try (Stream<Path> files = Files.walk(logDirectory)) {
                    for (Path file : files.filter(each -> each.toString().contains("-stray/"))
                            .toList()) {
                        Files.delete(file);
                    }
                }
            }
        });
    }
}
