package io.barnabas.server.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.logging.LogLimit;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.server.handler.FakeContext;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.log4j.AppenderSkeleton;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.apache.log4j.spi.LoggingEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SlowRequestLoggerTest {
    private static final long LIMIT_MS = 1_000;

    private final Logger logger = Logger.getLogger(SlowRequestLogger.class);
    private final List<String> lines = new ArrayList<>();
    private final ManualTime time = new ManualTime();
    private final SlowRequestLogger observer = new SlowRequestLogger(LIMIT_MS, time);
    private final AppenderSkeleton appender = new AppenderSkeleton() {
        @Override
        protected void append(LoggingEvent event) {
            lines.add(event.getRenderedMessage());
        }

        @Override
        public void close() {}

        @Override
        public boolean requiresLayout() {
            return false;
        }
    };

    @BeforeEach
    void listen() {
        logger.setLevel(Level.WARN);
        logger.setAdditivity(false);
        logger.addAppender(appender);
    }

    @AfterEach
    void stopListening() {
        logger.removeAppender(appender);
        logger.setAdditivity(true);
        logger.setLevel(null);
    }

    @Test
    void shouldSayWhereTheTimeWasSpent() {
        observer.onEnd(new FakeRequest(new FakeContext(ApiKeys.PRODUCE, 11), null, null, 1_200, 70));

        assertEquals(
                List.of("Slow request Produce(apiVersion=11, correlationId=7, clientId=test) from connection"
                        + " a-connection: 1201 ms. Queued 0 ms, processing 1 ms, waiting for the log and its replicas"
                        + " 1200 ms, response queued 0 ms, sending 0 ms. A quota delays the client's next request by"
                        + " 70 ms"),
                lines);
        assertEquals(
                List.of(new SlowRequest(
                        time.milliseconds(),
                        "Produce",
                        "test",
                        1_201,
                        "Queued 0 ms, processing 1 ms, waiting for the log and its replicas 1200 ms, response queued 0 ms,"
                                + " sending 0 ms")),
                observer.latest());
    }

    @Test
    void shouldIgnoreFastRequestsAndThoseThatWaitByDesign() {
        observer.onEnd(new FakeRequest(ApiKeys.PRODUCE, LIMIT_MS - 1));
        observer.onEnd(new FakeRequest(ApiKeys.FETCH, 30_000));
        observer.onEnd(new FakeRequest(ApiKeys.JOIN_GROUP, 30_000));
        observer.onEnd(new FakeRequest(ApiKeys.SYNC_GROUP, 30_000));

        assertEquals(List.of(), lines);
    }

    @Test
    void shouldLimitTheNumberOfLines() {
        // When
        for (int i = 0; i < 1_000; i++) {
            observer.onEnd(new FakeRequest(ApiKeys.HEARTBEAT, 2 * LIMIT_MS));
        }
        time.pass(1, TimeUnit.MINUTES);
        observer.onEnd(new FakeRequest(ApiKeys.HEARTBEAT, 2 * LIMIT_MS));

        // Then
        assertEquals(LogLimit.MAX_LINES + 1, lines.size());
        assertTrue(lines.get(LogLimit.MAX_LINES).endsWith("(990 such lines were left out before this one)"));
    }
}
