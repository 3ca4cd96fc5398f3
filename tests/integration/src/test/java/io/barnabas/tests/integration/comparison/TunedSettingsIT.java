package io.barnabas.tests.integration.comparison;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.barnabas.tests.integration.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients with settings far from the defaults get the same records and errors from Apache Kafka and from us. A case with a phase that
 * takes us twice as long is printed with SLOW, and does not fail. {@code -Dtuned.seeds=7} or {@code 1-200} selects the cases.
 */
@Tag("comparison")
class TunedSettingsIT {
    private static final String SEEDS = System.getProperty("tuned.seeds", "1-40");
    /** The seeds of a block share their brokers, because a start takes as long as several cases. */
    private static final int BLOCK_SEEDS = 25;

    private static final int MEASUREMENTS = 3;
    private static final int NOISE_MS = 150;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    private record Times(long apacheMs, long oursMs) {
        Times best(Times other) {
            return new Times(Math.min(apacheMs, other.apacheMs), Math.min(oursMs, other.oursMs));
        }

        boolean isSlow() {
            return oursMs >= Math.max(2 * apacheMs, apacheMs + NOISE_MS);
        }

        @Override
        public String toString() {
            return apacheMs + "/" + oursMs;
        }
    }

    @TestFactory
    Stream<DynamicTest> shouldServeTunedClientsAsApacheDoes() {
        Map<Long, List<Long>> blocks = ComparisonIT.seeds(SEEDS)
                .boxed()
                .collect(Collectors.groupingBy(seed -> (seed - 1) / BLOCK_SEEDS, TreeMap::new, Collectors.toList()));
        return blocks.entrySet().stream()
                .map(block -> DynamicTest.dynamicTest(
                        "seeds " + block.getValue(), () -> playBlock(block.getKey(), block.getValue())));
    }

    private void playBlock(long block, List<Long> seeds) throws IOException {
        System.out.println("Brokers: " + TunedCase.brokerSettings(block));
        try (TunedCluster apache = launch(Product.APACHE, block);
                TunedCluster ours = launch(Product.BARNABAS, block)) {
            apache.awaitStarted();
            ours.awaitStarted();
            assertAll(seeds.stream().map(seed -> () -> playSeed(seed, apache, ours)));
            ours.brokers.assertNoErrorsOfOurs();
        }
    }

    private TunedCluster launch(Product product, long block) throws IOException {
        Path place = Files.createDirectory(work.resolve(product + "-" + block));
        return new TunedCluster(product, place, TunedCase.brokerSettings(block));
    }

    private static void playSeed(long seed, TunedCluster apacheCluster, TunedCluster ourCluster) {
        TunedCase tuned = new TunedCase(seed);
        Map<String, Times> phases = new LinkedHashMap<>();
        boolean isSlow = true;
        for (int i = 0; i < MEASUREMENTS && isSlow; i++) {
            String name = "seed-" + seed + "-run-" + i;
            try (TunedRun apache = new TunedRun(apacheCluster, tuned, name);
                    TunedRun ours = new TunedRun(ourCluster, tuned, name)) {
                onBoth(apache, ours, TunedRun::prepare);
                phases.merge("write", onBoth(apache, ours, TunedRun::writeBacklog), Times::best);
                phases.merge("copy", onBoth(apache, ours, TunedRun::copyBacklog), Times::best);
                phases.merge("read", onBoth(apache, ours, TunedRun::readBacklog), Times::best);
                phases.merge("tail", onBoth(apache, ours, TunedRun::followTail), Times::best);
                assertIterableEquals(apache.results(), ours.results());
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("-Dtuned.seeds=" + seed + ": " + e + "\n" + tuned, e);
            }
            isSlow = phases.values().stream().anyMatch(Times::isSlow);
            System.out.println("Seed " + seed + ", best ms of Apache/Barnabas: " + phases);
        }
        if (isSlow) {
            System.out.println("SLOW: -Dtuned.seeds=" + seed + "\n" + tuned);
        }
    }

    /** Runs a phase on both products at once, so that other work on the machine delays both. */
    private static Times onBoth(TunedRun apache, TunedRun ours, Consumer<TunedRun> phase) {
        CompletableFuture<Long> apacheMs = measure(() -> phase.accept(apache));
        CompletableFuture<Long> oursMs = measure(() -> phase.accept(ours));
        assertAll(
                () -> assertDoesNotThrow(apacheMs::join, "Apache"), () -> assertDoesNotThrow(oursMs::join, "Barnabas"));
        return new Times(apacheMs.join(), oursMs.join());
    }

    private static CompletableFuture<Long> measure(Runnable task) {
        long startNs = System.nanoTime();
        return CompletableFuture.runAsync(task)
                .thenApply(done -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
    }
}
