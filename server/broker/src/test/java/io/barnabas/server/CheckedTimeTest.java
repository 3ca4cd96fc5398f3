package io.barnabas.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.ManualTime;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckedTimeTest {
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    private final ManualTime machine = new ManualTime();
    private final ManualLoop timer = new ManualLoop();
    private final CheckedTime time = new CheckedTime(machine);
    private final Queue<CompletableFuture<Long>> requests = new ArrayDeque<>();

    @BeforeEach
    void start() {
        machine.pass(1_000, TimeUnit.DAYS);
        time.start(
                () -> {
                    CompletableFuture<Long> request = new CompletableFuture<>();
                    requests.add(request);
                    return request;
                },
                timer);
    }

    @Test
    void shouldLetNothingExpireUntilZooKeeperHasResponded() {
        nextCheck();
        assertEquals(1, requests.size());
        requests.remove().completeExceptionally(new IOException("no connection"));
        assertEquals(0, time.expiryTimeMs());

        nextCheck();
        respond(trueMs());

        assertEquals(trueMs(), time.expiryTimeMs());
    }

    @ParameterizedTest
    @CsvSource({"-300001, true, 1", "-300000, true, 0", "300000, true, 0", "300001, false, 1"})
    void shouldUseItsOwnClockUnlessItIsFarAheadAndAskAgainWhileTheyDiffer(long aheadMs, boolean own, int asked) {
        machine.setAhead(aheadMs, TimeUnit.MILLISECONDS);
        respond(trueMs());

        nextCheck();

        assertEquals(trueMs() + (own ? aheadMs : 0), time.expiryTimeMs());
        assertEquals(asked, requests.size());
    }

    @Test
    void shouldIgnoreAJumpAtOnceAndFollowItWhenZooKeeperAgrees() {
        respond(trueMs());

        // A machine that was suspended looks the same.
        machine.setAhead(1, TimeUnit.DAYS);
        assertEquals(trueMs(), time.expiryTimeMs());
        nextCheck();
        respond(trueMs() + DAY_MS);

        assertEquals(trueMs() + DAY_MS, time.expiryTimeMs());
    }

    @Test
    void shouldRecoverFromAResponseThatWasDelayedByAPause() {
        long sentMs = trueMs();
        machine.pass(1, TimeUnit.HOURS);
        respond(sentMs);
        assertEquals(sentMs, time.expiryTimeMs());

        nextCheck();
        respond(trueMs());

        assertEquals(trueMs(), time.expiryTimeMs());
    }

    private long trueMs() {
        return machine.expiryTimeMs();
    }

    private void respond(long zooKeeperMs) {
        requests.remove().complete(zooKeeperMs);
    }

    private void nextCheck() {
        machine.pass(CheckedTime.CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
        timer.periodic.forEach(Runnable::run);
    }
}
