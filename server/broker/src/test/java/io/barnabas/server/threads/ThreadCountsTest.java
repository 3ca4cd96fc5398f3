package io.barnabas.server.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.server.config.KafkaConfig;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThreadCountsTest {
    @ParameterizedTest
    @CsvSource({"1, 1, 1, 1", "2, 1, 2, 1", "3, 2, 3, 2", "8, 7, 8, 7", "16, 11, 11, 15", "64, 11, 11, 63"})
    void shouldFollowTheMachineUpToTheSettings(int processors, int network, int validators, int fetchers) {
        ThreadCounts counts = new ThreadCounts(processors, 11);

        assertEquals(
                List.of(network, validators, fetchers),
                List.of(counts.network(), counts.validators(), counts.eventLoops()));
    }

    @Test
    void shouldAddTheNetworkThreadsOfAllListenersAndTheIoThreads() {
        KafkaConfig config = KafkaConfig.of(Map.of(
                "zookeeper.connect", "zk:2181",
                "listeners", "PLAINTEXT://:1,SSL://:2",
                "num.network.threads", "5",
                "num.io.threads", "7"));

        assertEquals(17, ThreadCounts.of(config).configured());
    }
}
