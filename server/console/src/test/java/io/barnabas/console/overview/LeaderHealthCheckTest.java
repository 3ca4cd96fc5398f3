package io.barnabas.console.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.diagnosis.LeaderProbe.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeaderHealthCheckTest {
    private final FakeCluster cluster = new FakeCluster(1, 2);
    private final LeaderHealthCheck check = new LeaderHealthCheck(cluster.brokers, cluster.time);

    @Test
    void shouldFindThePartitionsOfALeaderThatDoesNotAnswer() {
        cluster.topic("orders", List.of(1), List.of(2), List.of(3)).silent.add(2);

        assertEquals(
                List.of(new Failure(2, Errors.REQUEST_TIMED_OUT, List.of(new TopicPartition("orders", 1)))),
                check.failures(cluster.metadata.image(), 3));
    }

    @Test
    void shouldAskForManyPartitionsInFewRequestsAndNotForEachPage() {
        int count = 10_001;
        cluster.update(
                "orders",
                IntStream.range(0, count)
                        .mapToObj(index -> new UpdateMetadataPartitionState()
                                .setPartitionIndex(index)
                                .setLeader(1))
                        .toList());
        List<Integer> sizes = new ArrayList<>();
        cluster.sendResponse(ListOffsetsRequestData.class, request -> {
            sizes.add(request.topics().get(0).partitions().size());
            return new ListOffsetsResponseData();
        });

        check.failures(cluster.metadata.image(), count);
        check.failures(cluster.metadata.image(), count);
        assertEquals(List.of(10_000, 1), sizes);

        cluster.time.pass(1, TimeUnit.SECONDS);
        check.failures(cluster.metadata.image(), count);
        assertEquals(4, sizes.size());
    }
}
