package io.barnabas.console.topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.page.Commands;
import io.barnabas.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultToleranceTest {
    private static final Commands COMMANDS = new Commands("localhost:9092", false);

    private static FaultTolerance tolerance(List<Integer> replicas, List<List<Integer>> inSync, int minInSync) {
        List<UpdateMetadataPartitionState> partitions = new ArrayList<>();
        for (List<Integer> isr : inSync) {
            partitions.add(new UpdateMetadataPartitionState()
                    .setPartitionIndex(partitions.size())
                    .setReplicas(replicas)
                    .setIsr(isr)
                    .setLeader(isr.isEmpty() ? -1 : isr.get(0)));
        }
        MetadataImage metadata =
                new FakeCluster(1, 2, 3).update("orders", partitions).metadata.image();
        return new FaultTolerance(metadata.topic("orders"), metadata, minInSync, COMMANDS);
    }

    private static List<Integer> numbers(String text) {
        return text == null
                ? List.of()
                : Arrays.stream(text.split(" ")).map(Integer::valueOf).toList();
    }

    /** Brokers 1 to 3 are alive. */
    @ParameterizedTest
    @CsvSource({
        "1 2 3, 1 2 3, 1, 2, 2, several brokers can lose",
        "1 2 3, 1 2 3, 3, 0, 2, add-config min.insync.replicas=2",
        "1 2 3, 1 2,   2, 0, 1, broker 3 have caught up",
        "1 2 3, 1,     2, 0, 0, acks=all cannot write",
        "1 2 4, 1 2,   1, 1, 1, broker 4 have caught up",
        "4 2 3, 4,     1, 0, 0, have no leader",
        "4 2 3, 4,     2, 0, 0, 'Start broker 4. '",
        "4,     ,      1, 0, 0, Start broker 4",
        "1,     1,     1, 0, 0, only one replica",
        "1 2,   1 2,   2, 0, 1, add-config min.insync.replicas=1",
    })
    void shouldNameWhatLimitsIt(
            String replicas, String inSync, int minInSync, int forWriting, int forReading, String expected) {
        FaultTolerance tolerance = tolerance(numbers(replicas), List.of(numbers(inSync)), minInSync);
        assertEquals(forWriting, tolerance.forWriting());
        assertEquals(forReading, tolerance.forReading());
        assertTrue(
                tolerance.problem().toString().contains(expected),
                tolerance.problem().toString());
    }

    @Test
    void shouldHaveNothingToSayAboutUsualTopics() {
        assertNull(tolerance(List.of(1, 2, 3), List.of(List.of(1, 2, 3)), 2).problem());
        assertNull(tolerance(List.of(1, 2), List.of(List.of(1, 2)), 1).problem());
    }

    @Test
    void shouldNameTheCommandThatAddsReplicas() {
        assertEquals(
                "bin/kafka-balance.sh --bootstrap-server localhost:9092 --replication-factor 3 --topic orders",
                tolerance(List.of(2), List.of(List.of(2), List.of(2)), 1)
                        .problem()
                        .command());
    }
}
