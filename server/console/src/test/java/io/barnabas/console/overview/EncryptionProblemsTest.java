package io.barnabas.console.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.DescribeEncryptionResponseData;
import io.barnabas.common.message.DescribeEncryptionResponseData.EncryptedReplica;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.console.cluster.EncryptionClient;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.cluster.PartitionSurvey;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Problem;
import io.barnabas.storage.encryption.Keyring;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class EncryptionProblemsTest {
    private final FakeCluster cluster = new FakeCluster(1, 2);
    private final Metrics metrics = new Metrics();

    private List<Problem> find(Predicate<String> isVisible) {
        return new EncryptionProblems(new EncryptionClient(cluster.brokers, cluster.metadata::image), metrics)
                .find(PartitionSurvey.of(cluster.metadata.image()), new Commands("host:9092", false), isVisible);
    }

    private void count(long exposed, long oldestErasureMs) {
        metrics.gauge(MetricName.of("kafka.server", "Encryption", "ExposedReplicas"), () -> exposed);
        metrics.gauge(MetricName.of("kafka.server", "Erasure", "OldestOpenErasureMs"), () -> oldestErasureMs);
    }

    @Test
    void shouldFindNothingInAMixedClusterWithoutAMasterKeyAndWithAYoungErasure() {
        // Given
        cluster.encryption.put(1, new DescribeEncryptionResponseData().setMasterKeyProblem(Keyring.NO_MASTER_KEY));
        count(0, 299_000);

        // Then
        assertEquals(List.of(), find(topic -> true));
    }

    @Test
    void shouldReportOfflineLogsAndNameOnlyVisibleTopics() {
        // Given
        cluster.update(
                "salaries",
                List.of(new UpdateMetadataPartitionState().setLeader(-1).setReplicas(List.of(1))));
        cluster.update(
                "orders",
                List.of(new UpdateMetadataPartitionState()
                        .setLeader(2)
                        .setReplicas(List.of(1, 2))
                        .setIsr(List.of(2))));
        cluster.encryption.put(
                1,
                new DescribeEncryptionResponseData()
                        .setMasterKeyProblem("Vault is sealed.")
                        .setReplicas(List.of(
                                new EncryptedReplica()
                                        .setTopic("salaries")
                                        .setOffline(true)
                                        .setProblem("No key for salaries."),
                                new EncryptedReplica()
                                        .setTopic("orders")
                                        .setOffline(true)
                                        .setProblem("No key."))));

        // When
        List<Problem> problems = find("orders"::equals);

        // Then
        assertEquals(
                List.of("Broker 1 cannot open 2 logs", "Broker 1 cannot use its master key"),
                problems.stream().map(Problem::title).toList());
        assertTrue(problems.get(0).explanation().startsWith("orders-0: No key."));
        assertTrue(problems.get(1).explanation().startsWith("Vault is sealed."));
        assertFalse(problems.toString().contains("salaries"));
    }

    @Test
    void shouldReportExposedReplicasAndAnOldErasure() {
        // Given
        cluster.encryption.put(1, new DescribeEncryptionResponseData());
        count(3, 300_000);

        // When
        List<Problem> problems = find(topic -> true);

        // Then
        assertEquals(
                List.of(
                        "Brokers that cannot encrypt have 3 replicas of encrypted topics",
                        "An erasure has been open for 5 min"),
                problems.stream().map(Problem::title).toList());
        assertTrue(problems.get(0).explanation().startsWith("Apache Kafka (broker 2) stores"));
    }
}
