package io.barnabas.tests.integration.comparison;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Random steps get the same answers from Apache Kafka's broker and from ours. See the profile {@code comparison}. */
@Tag("comparison")
class ComparisonIT {
    private static final String SEEDS = System.getProperty("comparison.seeds", "1-5");
    private static final int STEPS = Integer.getInteger("comparison.steps", 1_000);
    private static final String AREAS = System.getProperty("comparison.areas", Area.ALL);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @TestFactory
    Stream<DynamicTest> shouldAnswerAsApacheDoes() {
        return runs(area -> !Area.KAFKA_4.contains(area));
    }

    @TestFactory
    Stream<DynamicTest> shouldAnswerAsApacheKafka4Does() {
        return runs(Area.KAFKA_4::contains);
    }

    private Stream<DynamicTest> runs(Predicate<String> ofThisRelease) {
        List<String> areas = Stream.of(AREAS.split(",")).filter(ofThisRelease).toList();
        if (areas.isEmpty()) {
            return Stream.empty();
        }
        return seeds(SEEDS)
                .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> {
                    Path place = Files.createDirectory(work.resolve("seed-" + seed));
                    try (Comparison comparison = Comparison.started(seed, areas, place)) {
                        comparison.play(STEPS);
                    }
                }));
    }

    /** "7" or "1-20". */
    static LongStream seeds(String range) {
        String[] ends = range.split("-");
        return LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
    }
}
