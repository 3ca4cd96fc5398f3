package io.barnabas.tests.integration;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a shell")
class ProcessLogsTest {
    @TempDir
    Path work;

    @Test
    void shouldFailATestOnceWhoseBrokerHasFailedAnAssertion() {
        printAssertionErrorOf("io.barnabas.storage.log.LogAppender");

        String message = assertThrows(AssertionError.class, ProcessLogs::assertNoAssertionHasFailed)
                .getMessage();

        assertTrue(
                message.contains("--- broker\njava.lang.AssertionError: no lock\n\tat io.barnabas.storage"), message);
        ProcessLogs.assertNoAssertionHasFailed();
    }

    @Test
    void shouldLeaveTheAssertionsOfPluginsAndTestProgramsToTheTest() {
        printAssertionErrorOf("com.example.Plugin");
        printAssertionErrorOf("io.barnabas.tests.integration.exactlyonce.TransactionalApp");

        ProcessLogs.assertNoAssertionHasFailed();
    }

    private void printAssertionErrorOf(String type) {
        String output = "started\njava.lang.AssertionError: no lock\n\tat " + type + ".run(Unknown Source)";
        RunningProcess.start("broker", work, Map.of(), List.of("echo", output)).awaitExit(Duration.ofMinutes(1));
    }
}
