package io.barnabas.tools.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponsePartition;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MetadataViewsTest {
    private int epoch;

    private static MetadataResponseData view(int epoch, Integer... isr) {
        var partition = new MetadataResponsePartition()
                .setLeaderId(1)
                .setLeaderEpoch(epoch)
                .setIsrNodes(List.of(isr));
        return new MetadataResponseData()
                .setControllerId(1)
                .setTopics(List.of(new MetadataResponseTopic().setName("t").setPartitions(List.of(partition))));
    }

    @Test
    void shouldNameWhatEachBrokerBelieves() {
        // Given
        var other = view(1, 1).setControllerId(3).setBrokers(List.of(new MetadataResponseBroker().setNodeId(4)));

        // When
        var differences = MetadataViews.lasting(() -> Map.of(1, view(0, 1, 2), 2, view(0, 2, 1), 3, other), () -> {});

        // Then
        assertEquals(
                Set.of(
                        "The controller: id 1 on brokers 1, 2; id 3 on broker 3.",
                        "Broker 4: unknown on brokers 1, 2; listed on broker 3.",
                        "t-0: leader 1, epoch 0, ISR [1, 2] on brokers 1, 2; leader 1, epoch 1, ISR [1] on broker 3."),
                differences);
    }

    @Test
    void shouldIgnoreABrokerThatIsAlwaysOneChangeBehind() {
        assertEquals(
                Set.of(), MetadataViews.lasting(() -> Map.of(1, view(epoch + 1, 1), 2, view(epoch, 1)), () -> epoch++));
    }

    @Test
    void shouldCompareOnlySomeTopicsOfALargeCluster() {
        // Given
        var topic =
                new MetadataResponseTopic().setPartitions(Collections.nCopies(100, new MetadataResponsePartition()));
        var cluster = new MetadataResponseData()
                .setBrokers(Collections.nCopies(200, new MetadataResponseBroker()))
                .setTopics(Collections.nCopies(50, topic));

        // Then
        assertEquals(5, MetadataViews.request(cluster).topics().size());
    }

    @Test
    void shouldWarnOfDifferencesAlsoIfNoBrokerReportsProblems() {
        // Given
        Examination examination = new Examination(List.of(), Map.of(), 1);

        // When
        Finding finding = BrokersStep.withDifferences(Finding.skipped("Apache"), Set.of("t-0"), examination);

        // Then
        assertEquals(Finding.Verdict.WARN, finding.verdict());
        assertTrue(examination.isMetadataInDoubt());
    }
}
