package io.barnabas.console.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.DescribeAuditLogRequestData;
import io.barnabas.common.message.DescribeAuditLogResponseData;
import io.barnabas.common.message.DescribeAuditLogResponseData.DescribedAuditFile;
import io.barnabas.common.message.DescribeEncryptionResponseData;
import io.barnabas.common.message.DescribeProblemsRequestData;
import io.barnabas.common.message.DescribeProblemsResponseData;
import io.barnabas.common.message.DescribeProblemsResponseData.ProblemExample;
import io.barnabas.common.message.DescribeTierResponseData;
import io.barnabas.common.message.DescribeTierResponseData.TieredReplica;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Problem;
import io.barnabas.diagnosis.ProblemKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportedProblemsTest {
    @Test
    void shouldMergeTheAnswersOfOurBrokersAndHideForbiddenTopics() {
        // Given: broker 3 is Apache's, and broker 4 does not answer
        FakeCluster cluster = new FakeCluster(1, 2, 3, 4);
        List.of(1, 2, 4).forEach(id -> cluster.encryption.put(id, new DescribeEncryptionResponseData()));
        cluster.silent.add(4);
        cluster.sendResponse(DescribeProblemsRequestData.class, request -> new DescribeProblemsResponseData()
                .setProblems(List.of(ProblemKind.STRAY_LOGS
                        .newProblem()
                        .setCount(2)
                        .setExamples(List.of(
                                new ProblemExample().setTopic("secret").setText("secret-0."),
                                new ProblemExample().setTopic("orders").setText("orders-0.")))
                        .setAdvice("Look:")
                        .setCommands(List.of("look --bootstrap-server HOST:PORT")))));

        // When
        List<Problem> problems = new ReportedProblems(cluster.brokers)
                .find(List.of(1, 2, 3, 4), true, new Commands("host:1", false), "orders"::equals);

        // Then
        assertEquals(
                List.of(new Problem(
                        false,
                        "Stray logs on brokers 1, 2: 4",
                        "On brokers 1, 2: orders-0. Look:",
                        "look --bootstrap-server host:1")),
                problems);
    }

    @Test
    void shouldReportStalledCopyingWithoutForbiddenTopics() {
        // Given
        FakeCluster cluster = new FakeCluster(1);
        cluster.encryption.put(1, new DescribeEncryptionResponseData());
        cluster.sendResponse(DescribeProblemsRequestData.class, request -> new DescribeProblemsResponseData());
        cluster.tier.put(
                1,
                new DescribeTierResponseData()
                        .setReplicas(List.of(
                                new TieredReplica().setTopic("secret").setStalledMs(1),
                                new TieredReplica().setTopic("orders").setStalledMs(1))));

        // When
        Problem problem = new ReportedProblems(cluster.brokers)
                .find(List.of(1), true, new Commands("host:1", false), "orders"::equals)
                .get(0);

        // Then
        assertEquals("Stalled copying to tiered storage on broker 1: 2", problem.title());
        assertTrue(
                problem.explanation().contains("orders-0")
                        && !problem.explanation().contains("secret"),
                problem.explanation());
    }

    @Test
    void shouldReportABrokerThatIsMissingInTheAuditLog() {
        // Given: broker 2 is Apache's.
        FakeCluster cluster = new FakeCluster(1, 2);
        cluster.encryption.put(1, new DescribeEncryptionResponseData());
        cluster.sendResponse(DescribeProblemsRequestData.class, request -> new DescribeProblemsResponseData());
        cluster.sendResponse(DescribeAuditLogRequestData.class, request -> new DescribeAuditLogResponseData()
                .setFiles(List.of(new DescribedAuditFile().setProblem(null))));

        // When
        List<Problem> problems = new ReportedProblems(cluster.brokers)
                .find(List.of(1, 2), true, new Commands("host:1", false), topic -> true);

        // Then
        assertEquals(
                "Broker 2 does not audit the requests that it serves. It runs Apache Kafka.",
                problems.get(0).explanation());
    }
}
