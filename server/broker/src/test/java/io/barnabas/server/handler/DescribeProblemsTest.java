package io.barnabas.server.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.DescribeProblemsRequestData;
import io.barnabas.common.message.DescribeProblemsResponseData;
import io.barnabas.common.message.DescribeProblemsResponseData.DescribedProblem;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.storage.log.DiskState;
import io.barnabas.storage.log.DiskWatch;
import io.barnabas.storage.log.checkpoint.PartitionMetadataFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DescribeProblemsTest {
    @TempDir
    Path logDir;

    private List<DescribedProblem> problemsWithTopic(String topic) throws IOException {
        try (TestBroker broker = new TestBroker(logDir, Map.of())) {
            broker.cluster.create(topic, 1);
            return problemsOf(broker);
        }
    }

    private static List<DescribedProblem> problemsOf(TestBroker broker) {
        FakeContext context = new FakeContext(ApiKeys.DESCRIBE_PROBLEMS, 0)
                .handledBy(broker.handlers.forId(ApiKeys.DESCRIBE_PROBLEMS.id), new DescribeProblemsRequestData())
                .awaited();
        return ((DescribeProblemsResponseData) context.response).problems();
    }

    @Test
    void shouldReportAnOutageWhileALeaderStaysOnAHangingDisk() throws IOException {
        try (TestBroker broker = new TestBroker(logDir, Map.of())) {
            // Given
            broker.cluster.create("t", 1);
            DiskWatch watch = broker.logManager.logDirs().iterator().next().watch();
            List<Runnable> probes = new ArrayList<>();
            while (probes.isEmpty() || watch.state() != DiskState.HANGING) {
                watch.tick(4_000, probes::add, () -> {});
            }

            // When
            DescribedProblem problem = problemsOf(broker).get(0);
            probes.forEach(Runnable::run);
            watch.tick(4_000, Runnable::run, () -> {});

            // Then
            assertEquals("Hanging log directories", problem.title());
            assertTrue(problem.outage());
            assertEquals(List.of(), problemsOf(broker));
        }
    }

    @Test
    void shouldReportNothingOnAHealthyBroker() throws IOException {
        assertEquals(List.of(), problemsWithTopic("t"));
    }

    @Test
    void shouldCountAllStrayLogsAndNameTheFirst() throws IOException {
        for (int partition = 0; partition < 7; partition++) {
            Files.createDirectory(logDir.resolve("old-" + partition + "." + "a".repeat(32) + "-stray"));
        }

        DescribedProblem problem = problemsWithTopic("t").get(0);

        assertEquals(List.of(7, 5), List.of(problem.count(), problem.examples().size()));
        assertEquals("old", problem.examples().get(0).topic());
        assertTrue(problem.commands().contains("rm -r DIR"), problem::toString);
        assertFalse(problem.outage());
    }

    @Test
    void shouldNameTheCureForALogWithAnotherTopicId() throws IOException {
        new PartitionMetadataFile(Files.createDirectory(logDir.resolve("t-0"))).write(new Uuid(47, 11));

        DescribedProblem problem = problemsWithTopic("t").get(0);

        assertEquals("Logs with another topic id", problem.title());
        assertTrue(problem.advice().contains("delete partition.metadata"), problem::advice);
    }
}
