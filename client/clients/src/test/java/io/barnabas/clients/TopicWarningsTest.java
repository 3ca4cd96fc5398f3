package io.barnabas.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponsePartition;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TopicWarningsTest {
    private static final Map<String, Errors> NO_LEADER = Map.of("t", Errors.LEADER_NOT_AVAILABLE);

    private final List<String> lines = new ArrayList<>();

    private TopicWarnings warnings(boolean terse) {
        return new TopicWarnings(terse, (logger, line) -> lines.add(line), (logger, line) -> lines.add(line));
    }

    /** Only broker 1 is alive. All replicas of the partition are in sync, and none leads. */
    private static ClusterMetadata cluster(List<Integer> replicas, List<Integer> offline) {
        MetadataResponsePartition partition = new MetadataResponsePartition()
                .setLeaderId(-1)
                .setReplicaNodes(replicas)
                .setIsrNodes(replicas)
                .setOfflineReplicas(offline);
        return ClusterMetadata.of(new MetadataResponseData()
                .setBrokers(List.of(new MetadataResponseBroker().setNodeId(1).setHost("localhost")))
                .setTopics(List.of(new MetadataResponseTopic().setName("t").setPartitions(List.of(partition)))));
    }

    @Test
    void shouldNameTheBrokersOncePerOutage() {
        TopicWarnings warnings = warnings(true);
        ClusterMetadata down = cluster(List.of(3, 1, 2), List.of(1));
        String line = "There is no leader for t-0, because brokers 2, 3 are down and broker 1 has offline replicas."
                + " Reads and writes there wait until a replica is back.";

        warnings.onResponse(down, NO_LEADER, 1, 0);
        warnings.onResponse(down, NO_LEADER, 2, 60_000);
        assertEquals(List.of(line), lines);

        warnings.onResponse(ClusterMetadata.empty(), Map.of(), 3, 61_000);
        warnings.onResponse(down, NO_LEADER, 4, 62_000);
        assertEquals(List.of(line, line), lines);
    }

    @Test
    void shouldBlameNoBrokerWhileAnInSyncReplicaCanBeElected() {
        warnings(false).onResponse(cluster(List.of(2, 1), List.of()), NO_LEADER, 1, 0);

        assertEquals(1, lines.size());
        assertTrue(lines.get(0).endsWith("{t=LEADER_NOT_AVAILABLE}"));
    }

    @Test
    void shouldWarnAPersonOfANewTopicOnlyIfItStaysWithoutALeader() {
        TopicWarnings warnings = warnings(true);
        ClusterMetadata created = cluster(List.of(1), List.of());

        warnings.onResponse(created, NO_LEADER, 1, 0);
        warnings.onResponse(created, NO_LEADER, 2, 500);
        assertEquals(List.of(), lines);

        warnings.onResponse(created, NO_LEADER, 3, 4000);
        warnings.onResponse(created, NO_LEADER, 4, 5000);
        assertEquals(1, lines.size());
    }
}
