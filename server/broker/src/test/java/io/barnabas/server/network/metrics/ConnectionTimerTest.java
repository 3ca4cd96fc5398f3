package io.barnabas.server.network.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.ManualTime;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.server.handler.ObservedRequest;
import io.barnabas.server.handler.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ConnectionTimerTest {
    private final ManualTime time = new ManualTime();
    private final List<ObservedRequest> ended = new ArrayList<>();
    private final ConnectionTimer timer = new ConnectionTimer(ended::add, time);

    private TimedRequest begin() {
        TimedRequest request = new TimedRequest(time) {
            @Override
            public RequestContext context() {
                return null;
            }

            @Override
            public ApiMessage request() {
                return null;
            }

            @Override
            public int bodyBytes() {
                return 0;
            }

            @Override
            public ApiMessage response() {
                return null;
            }
        };
        timer.begin(request);
        return request;
    }

    private void pass(int milliseconds) {
        time.pass(milliseconds, TimeUnit.MILLISECONDS);
    }

    /** Queued, processing, waiting, response queued, sending, in milliseconds. */
    private static List<Long> times(ObservedRequest request) {
        return List.of(
                        request.queuedNs(),
                        request.processingNs(),
                        request.waitingNs(),
                        request.responseQueuedNs(),
                        request.sendingNs())
                .stream()
                .map(TimeUnit.NANOSECONDS::toMillis)
                .toList();
    }

    @Test
    void shouldTimeEachPhase() {
        // Given two requests that arrive together
        timer.onReady(time.nanoseconds());
        TimedRequest first = begin();
        pass(1);
        timer.onHandled(first);
        TimedRequest second = begin();
        pass(2);
        second.onResponded();
        timer.onEnded(second, false);

        // When the first one is answered by another thread, and its response lets the other one leave
        pass(4);
        first.onResponded();
        pass(8);
        first.onHandedOver();
        timer.onEnded(first, false);
        timer.onWritten(first, 10);
        timer.onWritten(second, 10);
        pass(16);
        timer.onFlushed();

        // Then
        assertEquals(List.of(first, second), ended);
        assertEquals(List.of(0L, 1L, 6L, 8L, 16L), times(first));
        assertEquals(List.of(1L, 2L, 0L, 12L, 16L), times(second));
        assertEquals(31, TimeUnit.NANOSECONDS.toMillis(second.totalNs()));
    }

    @Test
    void shouldNotCountTheTimeBehindARequestThatIsServedAlone() {
        // Given
        timer.onReady(time.nanoseconds());
        TimedRequest alone = begin();

        // When
        pass(100);
        alone.onResponded();
        timer.onEnded(alone, true);
        timer.onNotWritten(alone);
        TimedRequest next = begin();

        // Then
        assertEquals(0, next.queuedNs());
        assertEquals(List.of(0L, 100L, 0L, 0L, 0L), times(alone));
    }

    @Test
    void shouldCountAnAppendAfterTheHandlerAsProcessing() {
        // Given
        timer.onReady(time.nanoseconds());
        TimedRequest produce = begin();
        timer.onHandled(produce);

        // When the records are in the log, and later on the replicas
        pass(1);
        produce.onProcessed();
        pass(2);
        produce.onResponded();

        // Then
        assertEquals(List.of(0L, 1L, 2L), times(produce).subList(0, 3));
    }
}
