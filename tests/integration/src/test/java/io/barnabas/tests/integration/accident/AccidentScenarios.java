package io.barnabas.tests.integration.accident;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Product;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** After an accident we keep every record, and serve wherever Apache serves without loss. {@code -Daccidents=REGEX} selects some. */
public abstract class AccidentScenarios {
    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    static Stream<Accident> accidents() {
        return Stream.of(Accident.values()).filter(each -> each.name().matches(System.getProperty("accidents", ".*")));
    }

    /** The accidents that our brokers once did not repair. */
    static Stream<Accident> formerFaults() {
        return accidents().filter(each -> each.compareTo(Accident.DISKS_SWAPPED_BETWEEN_BROKERS) < 0);
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("formerFaults")
    void shouldKeepEveryRecord(Accident accident) throws Exception {
        play(accident, Product.BARNABAS);
    }

    @Tag("comparison")
    @ParameterizedTest
    @MethodSource("accidents")
    void shouldDoNoWorseThanApache(Accident accident) throws Exception {
        // When
        Outcome theirs = play(accident, Product.APACHE);
        Outcome ours = play(accident, Product.BARNABAS);

        // Then
        assertTrue(ours.intact().containsAll(theirs.intact()), "Apache serves a partition without loss that we do not");
    }

    private Outcome play(Accident accident, Product product) throws Exception {
        Path folder = Files.createDirectory(work.resolve(product.name()));
        boolean isOurs = product == Product.BARNABAS;
        try (Scene scene = new Scene(folder, product, accident.place(folder))) {
            logs.of(scene.cluster);
            accident.happen(scene);
            Outcome outcome = scene.settle(isOurs && accident.isRepaired);
            System.out.println(
                    accident + ", " + product + ": of " + scene.acknowledged().size() + ", " + outcome);
            if (isOurs) {
                assertEquals(scene.acknowledged(), outcome.kept(), "the acknowledged records on the disks");
            }
            return outcome;
        }
    }
}
