package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DiskWatchTest {
    private static final long TIMEOUT_MS = 30_000;

    private final DiskWatch watch = new DiskWatch();
    private final Queue<Runnable> probes = new ArrayDeque<>();

    /** Lets time pass, and returns the states meanwhile. */
    private Set<DiskState> pass(long ms, Runnable beforeEachTick) {
        Set<DiskState> states = new HashSet<>();
        for (long passed = 0; passed < ms; passed += DiskWatch.TICK_MS) {
            beforeEachTick.run();
            watch.tick(TIMEOUT_MS, probes::add, () -> {});
            states.add(watch.state());
        }
        return states;
    }

    private DiskState after(long ms) {
        pass(ms, () -> {});
        return watch.state();
    }

    private void completeProbe() {
        Optional.ofNullable(probes.poll()).ifPresent(Runnable::run);
    }

    @Test
    void shouldStallAndThenHangWhileAnOperationAndTheProbeWait() {
        // When
        watch.begin();

        // Then
        assertEquals(DiskState.RESPONSIVE, after(1_000));
        assertTrue(watch.mayBlock());
        assertEquals(DiskState.STALLED, after(3_000));
        assertEquals(DiskState.STALLED, after(26_500));
        assertEquals(DiskState.HANGING, after(500));
        assertEquals(1, probes.size());
    }

    @Test
    void shouldStallOnlyWhileNoAppendCompletes() {
        // When: an operation and the probe wait for a slow fsync
        watch.begin();

        // Then
        assertEquals(Set.of(DiskState.RESPONSIVE), pass(20_000, watch::onProgress));
        assertTrue(watch.mayBlock());
        assertEquals(DiskState.RESPONSIVE, after(2_500));
        assertEquals(DiskState.STALLED, after(500));
        assertEquals(Set.of(DiskState.RESPONSIVE), pass(500, watch::onProgress));
    }

    @Test
    void shouldHangAlthoughOtherLogsStillWriteToThePageCache() {
        // When
        watch.begin();
        pass(31_000, watch::onProgress);

        // Then
        assertEquals(DiskState.HANGING, watch.state());
    }

    @Test
    void shouldLeaveAppendsAloneDuringASlowReadButHangIfItNeverEnds() {
        // When
        watch.beginRead();
        pass(10_000, watch::onProgress);

        // Then
        assertFalse(watch.mayBlock());
        assertEquals(0, probes.size());
        pass(31_000, watch::onProgress);
        assertEquals(DiskState.HANGING, watch.state());
    }

    @Test
    void shouldEndAHangOnlyWhenTheProbeReturns() {
        // Given
        watch.begin();
        after(31_000);

        // When
        watch.end();

        // Then
        assertEquals(Set.of(DiskState.HANGING), pass(5_000, watch::onProgress));
        completeProbe();
        assertEquals(DiskState.RESPONSIVE, after(500));
        assertFalse(watch.mayBlock());
    }

    @Test
    void shouldAcceptALongOperationWhileProbesReturn() {
        // When
        watch.begin();

        // Then
        assertEquals(Set.of(DiskState.RESPONSIVE), pass(300_000, this::completeProbe));
    }

    @Test
    void shouldAcceptASlowProbeWhileAppendsSucceed() {
        // Given
        after(10_000);
        assertEquals(1, probes.size());

        // When
        watch.begin();
        Set<DiskState> states = pass(300_000, () -> {
            watch.onProgress();
            watch.end();
            watch.begin();
        });

        // Then
        assertEquals(Set.of(DiskState.RESPONSIVE), states);
        assertFalse(watch.mayBlock());
    }

    @Test
    void shouldProbeOnlyADirectoryWithoutAppends() {
        // When
        pass(300_000, watch::onProgress);

        // Then
        assertEquals(0, probes.size());
        assertEquals(DiskState.RESPONSIVE, after(39_500));
        assertTrue(watch.mayBlock());
        assertEquals(DiskState.HANGING, after(500));
    }
}
