package io.barnabas.simulation;

import io.barnabas.simulation.broker.Hooks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Misleads the recovery of logs on purpose and checks that the simulation detects it. */
@Tag("slow")
class RecoveryMutationsTest {
    private static Hooks withoutFiles(String... suffixes) {
        return new Hooks() {
            @Override
            public void beforeRecovery(Path logDirectory) throws IOException {
                try (Stream<Path> files = Files.walk(logDirectory)) {
                    for (Path file : files.toList()) {
                        if (Stream.of(suffixes).anyMatch(file.toString()::endsWith)) {
                            Files.delete(file);
                        }
                    }
                }
            }
        };
    }

    @Test
    void shouldNoticeAHoleInALog() {
        // Every tenth segment, so rarely the last one. Its index would show the loss.
        Mutations.expect("CommittedNeverChanges", withoutFiles("1.log", "1.index"));
    }

    @Test
    void shouldNoticeAbortedTransactionsThatARestartForgets() {
        Mutations.expect("RecoveryIsExact", withoutFiles(".txnindex", "txnindex-checkpoint"));
    }

    @Test
    void shouldNoticeARecoveryThatIsSkipped() {
        Mutations.expect("RecoveryIsExact", new Hooks() {
            @Override
            public void beforeRecovery(Path logDirectory) throws IOException {
                Files.writeString(logDirectory.resolve(".kafka_cleanshutdown"), "");
            }
        });
    }
}
