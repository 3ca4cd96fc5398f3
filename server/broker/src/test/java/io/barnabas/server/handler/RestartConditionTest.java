package io.barnabas.server.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.message.DescribeRestartsRequestData;
import io.barnabas.common.message.DescribeRestartsResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.coordination.LinkFailure;
import io.barnabas.storage.log.LogDir;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The problems that a broker reports before another one is stopped. RollingRestartIT covers log recovery. */
class RestartConditionTest {
    private static String problemOf(TestBroker broker) {
        FakeContext context = new FakeContext(ApiKeys.DESCRIBE_RESTARTS, 0)
                .handledBy(
                        broker.handlers.forId(ApiKeys.DESCRIBE_RESTARTS.id),
                        new DescribeRestartsRequestData().setOnlyCondition(true))
                .awaited();
        return ((DescribeRestartsResponseData) context.response).problem();
    }

    @Test
    void shouldReportWhatTheIsrDoesNotShowYet(@TempDir Path logDir) throws IOException {
        try (TestBroker broker = new TestBroker(logDir, Map.of())) {
            LogDir dir = broker.logManager.logDirs().iterator().next();
            assertNull(problemOf(broker));

            int id = broker.metadataCache.image().brokers().keySet().iterator().next();
            broker.silentLinks = List.of(new LinkFailure(id, "host:9092", 0, "no answer"));
            assertEquals("cannot connect to broker " + id, problemOf(broker));

            List<Runnable> probes = new ArrayList<>();
            while (probes.isEmpty() || !dir.watch().state().isStalled()) {
                dir.watch().tick(4_000, probes::add, () -> {});
            }
            String stalled = problemOf(broker);
            probes.forEach(Runnable::run);
            dir.watch().tick(4_000, Runnable::run, () -> {});
            assertEquals("has a disk that does not respond", stalled);

            dir.space().onNoSpace();
            assertEquals("has a full disk", problemOf(broker));

            broker.replicaManager.beginHandover();
            assertEquals("is shutting down", problemOf(broker));
        }
    }
}
