package io.barnabas.tests.conformance;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the installed third-party clients against Barnabas, each in its own process. kafka-clients is always installed.
 * {@code scripts/conformance} installs the others.
 */
@Tag("thorough")
class ConformanceIT {
    /** A certificate, a login with a password and each refusal. {@code scripts/conformance --secure} tries all logins. */
    private static final Set<String> CONNECTIONS =
            Set.of("SSL", "TLS-SCRAM-SHA-512", "password", "authority", "permission");

    @TempDir
    Path work;

    @TestFactory
    Stream<DynamicTest> shouldServeThirdPartyClients() {
        return tests(Conformance.run(Server.Broker.BARNABAS, work, programs(), ConformanceIT::tellIfMissing));
    }

    @TestFactory
    Stream<DynamicTest> shouldServeThemSecurely() {
        return tests(SecuredConformance.run(
                Server.Broker.BARNABAS, work, programs(), CONNECTIONS::contains, ConformanceIT::tellIfMissing));
    }

    /** The integration tests use kafka-clients 3.9 throughout, so only {@code scripts/conformance} runs it here. */
    private static List<Program> programs() {
        return Program.all().stream()
                .filter(program -> !program.client().startsWith("kafka-clients 3.9"))
                .toList();
    }

    private static void tellIfMissing(Outcome outcome) {
        if (!outcome.program().missing().isEmpty()) {
            System.out.println(outcome.program().client() + ": skipped, not installed: "
                    + outcome.program().missing());
        }
    }

    private static Stream<DynamicTest> tests(List<Outcome> outcomes) {
        Table.lines(outcomes).forEach(System.out::println);
        return outcomes.stream()
                .map(outcome -> DynamicTest.dynamicTest(outcome.program().client(), () -> {
                    assumeTrue(
                            outcome.program().missing().isEmpty(),
                            "not installed: " + outcome.program().missing());
                    assertTrue(outcome.good(), () -> outcome.failure() + "\n" + outcome.transcript());
                }));
    }
}
