package io.barnabas.tests.integration.heavy;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Product;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays each {@link Day} on both products with the same heap. {@code -Ddays=REGEX} selects days, and {@code -Ddays.heaps=512,1024}
 * the heaps in MB.
 */
@Tag("comparison")
class HeavyDaysIT {
    /** Apache's default heap. A day that Apache does not serve with it proves nothing, and must be made lighter. */
    private static final int AMPLE_HEAP_MB = 1024;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    @TempDir
    Path work;

    static Stream<Arguments> days() {
        String[] heaps = System.getProperty("days.heaps", "512,1024").split(",");
        return Stream.of(Day.values())
                .filter(day -> day.name().matches(System.getProperty("days", ".*")))
                .flatMap(day -> Stream.of(heaps).map(heap -> Arguments.of(day, Integer.parseInt(heap))));
    }

    @ParameterizedTest(name = "{0} with {1} MB")
    @MethodSource("days")
    void shouldServeWhatApacheServes(Day day, int heapMb) throws Exception {
        // When
        Outcome theirs = play(day, Product.APACHE, heapMb);
        Outcome ours = play(day, Product.BARNABAS, heapMb);

        // Then
        assertTrue(theirs.isServed() || heapMb < AMPLE_HEAP_MB, () -> "Apache does not serve this day:" + theirs);
        assumeTrue(theirs.isServed(), () -> "Apache does not serve this day with this heap:" + theirs);
        assertTrue(ours.isServed(), () -> "Apache serves this day without an error, and we do not:" + ours);
    }

    private Outcome play(Day day, Product product, int heapMb) throws Exception {
        try (Scene scene = new Scene(Files.createDirectory(work.resolve(product.name())), product, heapMb, logs)) {
            day.happen(scene);
            scene.finish();
            System.out.println(day + " with " + heapMb + " MB, " + product + ":" + scene.outcome);
            assertTrue(product == Product.APACHE || scene.isAlive(), "no load may end a broker of ours");
            return scene.outcome;
        }
    }
}
