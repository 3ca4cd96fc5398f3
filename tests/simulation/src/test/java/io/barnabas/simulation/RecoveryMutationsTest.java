package io.barnabas.simulation;

import io.barnabas.simulation.broker.Hooks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Misleads the recovery of logs on purpose and checks that the simulation detects it. */
class RecoveryMutationsTest {
    private static Hooks withoutFiles(String suffix) {
        return new Hooks() {
            @Override
            public void beforeRecovery(Path logDirectory) throws IOException {
                try (Stream<Path> files = Files.walk(logDirectory)) {
                    for (Path file : files.toList()) {
                        if (file.toString().endsWith(suffix)) {
                            Files.delete(file);
                        }
                    }
                }
            }
        };
    }

    @Test
    void shouldNoticeAHoleInALog() {
        // Every tenth segment, so rarely the last one.
        Mutations.expect("CommittedNeverChanges", withoutFiles("1.log"));
    }

    @Test
    void shouldNoticeAbortedTransactionsThatARestartForgets() {
        Mutations.expect("RecoveryIsExact", withoutFiles(".txnindex"));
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
