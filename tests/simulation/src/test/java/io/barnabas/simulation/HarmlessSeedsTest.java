package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.simulation.broker.Hooks;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs clusters under delays that Apache Kafka sits out. -Dsimulation.seeds scales the number of runs.
 * A frozen volume or a slow fsync must not count as a hanging log directory.
 */
@Tag("slow")
class HarmlessSeedsTest {
    private static final long BASIC_SEEDS = 3;
    private static final long ENOUGH_SEEDS = 15;
    private static final long SEEDS = Long.getLong("simulation.seeds", 200) / 10;

    @TestFactory
    Stream<DynamicTest> shouldSitOutDelays() {
        return play(1, BASIC_SEEDS);
    }

    @TestFactory
    @Tag("thorough")
    Stream<DynamicTest> shouldSitOutDelaysWithMoreSeeds() {
        return play(BASIC_SEEDS + 1, SEEDS);
    }

    private static Stream<DynamicTest> play(long first, long last) {
        Set<Delays.Kind> occurred = EnumSet.noneOf(Delays.Kind.class);
        AtomicInteger stalls = new AtomicInteger();
        Stream<DynamicTest> seeds = LongStream.rangeClosed(first, last)
                .mapToObj(seed -> dynamicTest("harmless seed " + seed, () -> {
                    HarmlessScenario.Result result = new HarmlessScenario(seed, Hooks.NONE).play();
                    assertTrue(result.records() > 100, result::toString);
                    occurred.addAll(result.delays());
                    stalls.addAndGet(result.stalls());
                }));
        return Stream.concat(seeds, Stream.of(dynamicTest("all seeds together", () -> {
            // Any change of the code gives the seeds other runs, and a few of them can miss a kind.
            if (last - first >= ENOUGH_SEEDS) {
                assertEquals(EnumSet.allOf(Delays.Kind.class), occurred);
                assertTrue(stalls.get() > 0, "no broker has noticed a frozen volume");
            }
        })));
    }

    @Test
    @Tag("thorough")
    void shouldNoticeABrokerThatGivesUpADiskTooEarly() {
        expect("", new Simulate.Settings(Map.of("barnabas.log.dir.timeout.ms", "4000")));
    }

    @Test
    @Tag("thorough")
    void shouldNoticeAFollowerThatIsDroppedTooEarly() {
        expect("has changed from", new Simulate.Settings(Map.of("replica.lag.time.max.ms", "2000")));
    }

    @Test
    @Tag("thorough")
    void shouldNoticeRecordsWithoutAcksThatAreDroppedSilently() {
        expect("has the records", Mutations.handler(ApiKeys.PRODUCE, request -> {
            if (request instanceof ProduceRequestData produce && produce.acks() == 0) {
                produce.topicData().clear();
            }
        }));
    }

    private static void expect(String finding, Hooks hooks) {
        for (long seed = 1; seed <= 20; seed++) {
            try {
                new HarmlessScenario(seed, hooks).play();
            } catch (SimulationFailure failure) {
                if (failure.invariant().equals("DelaysAreHarmless")
                        && failure.getCause().getMessage().contains(finding)) {
                    return;
                }
            }
        }
        fail("no seed has noticed the defect");
    }
}
