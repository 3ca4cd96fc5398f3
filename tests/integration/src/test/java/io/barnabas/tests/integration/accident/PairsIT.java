package io.barnabas.tests.integration.accident;

import static io.barnabas.tests.integration.Product.APACHE;
import static io.barnabas.tests.integration.Product.BARNABAS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.tests.integration.NetworkNamespaces;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.SmallDisk;
import io.barnabas.tests.integration.accident.Load.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays pairs of a {@link Fault} and a {@link Reaction} on both products at the same time, and prints a row of a Markdown table for each.
 * Two minutes after the reaction, we must have every record with {@code acks=all} that Apache keeps, and serve every partition that
 * Apache serves. {@code -Dpairs=REGEX} selects pairs by names such as {@code ISOLATED-REPLACE}.
 */
@Tag("comparison")
class PairsIT {
    /** All pairs take about an hour, so the default is one for each reaction. */
    private static final String SOME = "ISOLATED-REPLACE|MOVE-ROLL|FULL_DISK-RESTART|KILLED-SHUT_DOWN";

    private static final Duration RECOVERY = Duration.ofMinutes(2);
    /** Long enough for the load to notice a new pause, and to read all records twice. */
    private static final Duration STEADY = Duration.ofSeconds(12);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    /** The latest state of each product whose reaction has ended. */
    private final Map<Product, State> states = new ConcurrentHashMap<>();

    private volatile boolean isDecided;
    /** The finished doctor, or null if we serve everything. */
    private volatile RunningProcess doctor;

    /**
     * @param servedAfterMs the time from the beginning of the reaction to the end of the last pause, without what is still down
     * @param isSettled whether more time would not change this state
     */
    private record State(List<Result> results, boolean isMoving, long servedAfterMs, boolean isSettled) {
        List<String> names(Predicate<Result> filter) {
            return results.stream().filter(filter).map(Result::name).toList();
        }

        List<String> down() {
            return names(result -> !result.isServed());
        }

        private int sum(boolean acksAll, ToIntFunction<Result> count) {
            return results.stream()
                    .filter(result -> result.acksAll() == acksAll)
                    .mapToInt(count)
                    .sum();
        }

        String cells() {
            return "%d | %d of %d | %d | %d s"
                    .formatted(
                            down().size(),
                            sum(true, Result::lost),
                            sum(true, Result::acknowledged),
                            sum(false, Result::lost),
                            Math.round(servedAfterMs / 1000.0));
        }

        @Override
        public String toString() {
            return "down " + down() + ", not readable " + names(result -> !result.isReadable()) + ", with losses "
                    + names(result -> result.lost() > 0) + (isMoving ? ", moves have not ended" : "");
        }
    }

    static Stream<Arguments> pairs() {
        return Stream.of(Fault.values()).flatMap(fault -> Stream.of(Reaction.values())
                .filter(reaction -> (fault + "-" + reaction).matches(System.getProperty("pairs", SOME)))
                .map(reaction -> Arguments.of(fault, reaction)));
    }

    @BeforeAll
    static void printHead() {
        String columns = " down | `acks=all` lost | `acks=1` lost | the rest served after |";
        System.out.println("| fault | reaction | Barnabas:" + columns + " Apache:" + columns + " result |");
        System.out.println("|---".repeat(11) + "|");
    }

    @ParameterizedTest(name = "{0}-{1}")
    @MethodSource("pairs")
    void shouldDoNoWorseThanApache(Fault fault, Reaction reaction) throws Exception {
        // Given
        String obstacle = NetworkNamespaces.obstacle() + SmallDisk.obstacle(work);
        assumeTrue(obstacle.isEmpty(), "skipped: no network namespaces or volumes can be made here (" + obstacle + ")");

        // When
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Callable<State>> plays =
                    List.of(() -> play(BARNABAS, fault, reaction), () -> play(APACHE, fault, reaction));
            List<Future<State>> played = threads.invokeAll(plays);
            judge(fault, reaction, played.get(0).get(), played.get(1).get());
        } finally {
            threads.shutdown();
        }
    }

    private void judge(Fault fault, Reaction reaction, State ours, State theirs) {
        List<String> failures = failures(ours, theirs);
        System.out.println(fault + "-" + reaction + ", Barnabas: " + ours);
        System.out.println(fault + "-" + reaction + ", Apache: " + theirs);
        if (doctor != null) {
            System.out.println(doctor.transcript());
            if (doctor.awaitExit(Scene.LIMIT) != 1) {
                failures.add("the doctor does not report that partitions are down");
            }
        }
        System.out.printf(
                "| %s | %s | %s | %s | %s |%n",
                fault, reaction, ours.cells(), theirs.cells(), failures.isEmpty() ? "passed" : "**failed**");
        assertEquals(List.of(), failures, "The brokers' logs are in " + work);
    }

    private State play(Product product, Fault fault, Reaction reaction) throws Exception {
        try (NetworkNamespaces network = NetworkNamespaces.made(4);
                Site site = new Site(Files.createDirectory(work.resolve(product.name())), product, network)) {
            log(product, "the cluster starts");
            fault.happen(site);
            log(product, fault + " has begun");
            site.letPass(fault.duration);
            State before = new State(site.load().results(), site.isMoving(), 0, false);
            log(product, reaction + " begins, and these are down: " + before.down());
            long beganAtMs = Load.nowMs();
            reaction.happen(site);
            log(product, reaction + " has ended");
            fault.afterReaction(site);
            watch(product, site, beganAtMs, reaction.cures(fault));
            log(product, "the result is taken");
            if (product == BARNABAS && !states.get(product).down().isEmpty()) {
                doctor = site.runDoctor();
            }
            return states.get(product);
        }
    }

    private static void log(Product product, String step) {
        System.out.printf("%tT %s: %s%n", System.currentTimeMillis(), product, step);
    }

    /** Keeps the product's state up to date for two minutes, or until both products have settled and the pair has passed. */
    private void watch(Product product, Site site, long reactionBeganAtMs, boolean isCured) {
        long reactionEndedAtMs = Load.nowMs();
        site.allow(RECOVERY, () -> {
            if (isDecided) {
                return true;
            }
            boolean isMoving = site.isMoving();
            List<Result> results = site.load().results();
            boolean isComplete = !(isCured && isMoving)
                    && results.stream()
                            .allMatch(each -> each.isServed() || (!isCured && each.needsVictim() && each.isReadable()));
            // If something is down that could be served, a timer may still change that.
            Duration wait = isComplete ? STEADY : Fault.Wait.REPLICA_LAG;
            long steadyMs =
                    Load.nowMs() - Math.max(reactionEndedAtMs, site.load().changedAtMs());
            long servedAfterMs = Math.max(0, site.load().resumedAtMs() - reactionBeganAtMs);
            states.put(product, new State(results, isMoving, servedAfterMs, steadyMs >= wait.toMillis()));
            if (states.values().stream().filter(State::isSettled).count() == 2
                    && failures(states.get(BARNABAS), states.get(APACHE)).isEmpty()) {
                isDecided = true;
            }
            return isDecided;
        });
    }

    private static List<String> failures(State ours, State theirs) {
        List<String> failures = new ArrayList<>();
        for (int i = 0; i < ours.results().size(); i++) {
            Result our = ours.results().get(i);
            Result their = theirs.results().get(i);
            // The products acknowledge different records during a fault, so only two things can be compared:
            // whether any record is lost, and whether the records from before the fault are lost.
            if (our.acksAll() && ((our.lost() > 0 && their.lost() == 0) || (our.isWiped() && !their.isWiped()))) {
                failures.add(our.name() + " has lost " + our.lost() + " of " + our.acknowledged());
            }
            // Where Apache elects an empty replica, we wait for a complete one, as docs/reference/guarantees.md says.
            boolean mayWait = their.isWiped();
            if (!mayWait && ((their.isServed() && !our.isServed()) || (their.isReadable() && !our.isReadable()))) {
                failures.add(our.name() + " is down");
            }
        }
        if (ours.isMoving() && !theirs.isMoving()) {
            failures.add("the moves do not end");
        }
        return failures;
    }
}
