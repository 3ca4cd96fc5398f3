package io.barnabas.server.network.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.ManualTime;
import io.barnabas.common.metrics.Metrics;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoRegistration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class IdleTimeTest {
    private final ManualTime time = new ManualTime();
    private final Metrics metrics = new Metrics();
    private final AtomicLong handshakesBusyNs = new AtomicLong();
    private final IdleTime idleTime = new IdleTime(thread -> new FakeIo(), handshakesBusyNs::get, time);
    private final IoHandler first = idleTime.newHandler(null);
    private final IoHandler second = idleTime.newHandler(null);

    /** Waits for a second, and works for another one. */
    private final class FakeIo implements IoHandler {
        @Override
        public int run(IoHandlerContext context) {
            time.pass(2, TimeUnit.SECONDS);
            if (context != null && context.shouldReportActiveIoTime()) {
                context.reportActiveIoTime(TimeUnit.SECONDS.toNanos(1));
            }
            return 1;
        }

        @Override
        public IoRegistration register(IoHandle handle) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void wakeup() {}

        @Override
        public boolean isCompatible(Class<? extends IoHandle> type) {
            return true;
        }
    }

    @Test
    void shouldShowTheBusiestPoolWhileTheNetworkThreadsAreIdle() {
        // Given a pool that has worked before the measurement
        AtomicLong validatorsBusyNs = new AtomicLong(TimeUnit.SECONDS.toNanos(100));
        idleTime.start(metrics, List.of(() -> 0, validatorsBusyNs::get));
        metrics.attribute(idleTime.ofHandlers());

        // When
        time.pass(5, TimeUnit.SECONDS);
        validatorsBusyNs.addAndGet(TimeUnit.SECONDS.toNanos(4));
        handshakesBusyNs.addAndGet(TimeUnit.SECONDS.toNanos(2));
        idleTime.update();
        metrics.tick();

        // Then
        assertEquals(0.2, idleTime.ofHandlers().rate(1), 0.001);
        assertEquals(0.6, idleTime.ofNetwork(), 0.001);
    }

    @Test
    void shouldTellWaitingFromWorking() {
        // Given
        first.run(null);
        idleTime.start(metrics, List.of());
        metrics.attribute(idleTime.ofHandlers());

        // When one thread waits and works, and then runs tasks for two seconds, while the other one waits
        first.run(null);
        time.pass(2, TimeUnit.SECONDS);
        idleTime.update();
        metrics.tick();

        // Then
        assertEquals(0.25, idleTime.ofThread(0), 0.001);
        assertEquals(1, idleTime.ofThread(1), 0.001);
        assertEquals(0.625, idleTime.ofHandlers().rate(1), 0.001);
        assertEquals(0.625, idleTime.ofNetwork(), 0.001);
        assertEquals(TimeUnit.SECONDS.toNanos(1), idleTime.waitedNs(0));
        assertEquals(TimeUnit.SECONDS.toNanos(3), idleTime.workedNs(0));

        // When the other one gets work, too
        second.run(null);

        // Then
        assertEquals(TimeUnit.SECONDS.toNanos(1), idleTime.workedNs(1));
    }
}
