package io.barnabas.coordination.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.controller.ReportedLog;
import io.barnabas.metadata.LogEnd;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LateReportsTest {
    private static final TopicPartition T0 = new TopicPartition("t", 0);
    private static final int BROKER = 1;
    private static final long BROKER_EPOCH = 40;
    private static final int LEADER_EPOCH = 7;
    private static final Map<TopicPartition, Integer> ASKED = Map.of(T0, LEADER_EPOCH);
    private static final Map<TopicPartition, ReportedLog> LOGS =
            Map.of(T0, new ReportedLog(new LogEnd(BROKER, 6, 1_000), BROKER_EPOCH, LEADER_EPOCH));

    private final LateReports reports = new LateReports();

    @Test
    void shouldCountEachResponseOnlyForSomeRounds() {
        for (int response = 0; response < 2; response++) {
            reports.put(BROKER, LOGS);

            for (int round = 0; round < LateReports.MAX_ROUNDS; round++) {
                assertEquals(LOGS, reports.useInRound(BROKER, BROKER_EPOCH, ASKED));
            }
            assertEquals(Map.of(), reports.useInRound(BROKER, BROKER_EPOCH, ASKED));
        }
    }

    @Test
    void shouldIgnoreAReportAfterARestartOrAnElection() {
        reports.put(BROKER, LOGS);

        assertEquals(Map.of(), reports.useInRound(BROKER, BROKER_EPOCH + 1, ASKED));
        assertEquals(Map.of(), reports.useInRound(BROKER, BROKER_EPOCH, Map.of(T0, LEADER_EPOCH + 1)));
        assertEquals(Map.of(), reports.useInRound(BROKER, BROKER_EPOCH, Map.of()));
    }
}
