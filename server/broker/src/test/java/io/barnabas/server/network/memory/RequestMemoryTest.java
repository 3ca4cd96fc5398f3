package io.barnabas.server.network.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.server.security.KafkaPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RequestMemoryTest {
    private final ManualTime time = new ManualTime();
    private final RequestMemory memory = new RequestMemory(100, time);
    private final List<String> woken = new ArrayList<>();

    @Test
    void shouldGrantUpToTheCapacity() {
        // Given
        MemoryLease first = lease("first");
        // When, Then
        assertTrue(first.reserve(60));
        assertTrue(first.reserve(40));
        assertFalse(memory.isExceeded());
        assertEquals(100, memory.usedBytes());
    }

    @Test
    void shouldLetOneExceedTheCapacitySoThatItCanFinish() {
        // Given
        MemoryLease first = lease("first");
        MemoryLease second = lease("second");
        first.reserve(50);
        second.reserve(50);
        // When
        boolean granted = first.reserve(500);
        boolean refused = second.reserve(10);
        // Then
        assertTrue(granted);
        assertFalse(refused);
        assertTrue(first.reserve(1000), "the one that may exceed it may do so until it is done");
    }

    @Test
    void shouldReserveWholeRequestsOnceHalfOfTheMemoryIsUsed() {
        // Given
        RequestMemory pool = new RequestMemory(80_000_000, time);
        pool.add(40_000_000 - 65_536);
        assertEquals(65_536, pool.reservationFor(65_536, 1_000_000));
        // When
        pool.add(1);
        // Then
        assertEquals(1_000_000, pool.reservationFor(65_536, 1_000_000));
        assertEquals(10_000_000, pool.reservationFor(65_536, 100_000_000), "an eighth at most");
        assertEquals(16_000_000, pool.reservationFor(16_000_000, 100_000_000));
    }

    @Test
    void shouldLetUsersTakeTurns() {
        // Given
        MemoryLease holder = lease("holder");
        holder.reserve(101);
        List.of("first", "second", "third").forEach(name -> lease(name).reserve(10));
        new MemoryLease(memory, KafkaPrincipal.ANONYMOUS, "another address", () -> woken.add("other")).reserve(10);

        // When
        holder.release(101);

        // Then
        assertEquals(List.of("first", "other", "second", "third"), woken);
    }

    @Test
    void shouldTellWhetherAnotherUserWaits() {
        // Given
        lease("holder").reserve(101);
        // When
        lease("second").reserve(1);
        // Then
        assertFalse(memory.hasWaitingExcept(KafkaPrincipal.ANONYMOUS));
        assertTrue(memory.hasWaitingExcept(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "alice")));
    }

    @Test
    void shouldGrantOnceToALeaseThatAsksAgainWhileItWaits() {
        // Given
        MemoryLease holder = lease("holder");
        holder.reserve(101);
        MemoryLease early = lease("early");
        assertFalse(early.reserve(30));
        // When
        assertFalse(early.reserve(30));
        holder.release(101);
        // Then
        assertTrue(early.reserve(30));
        assertEquals(30, memory.usedBytes());
    }

    @Test
    void shouldGrantInTheOrderOfAsking() {
        // Given
        MemoryLease holder = lease("holder");
        holder.reserve(100);
        holder.reserve(1);
        MemoryLease second = lease("second");
        MemoryLease third = lease("third");
        second.reserve(30);
        third.reserve(30);
        assertEquals(List.of(), woken);
        // When
        holder.release(101);
        // Then
        assertEquals(List.of("second", "third"), woken);
        assertTrue(second.reserve(30), "asking again takes what was granted");
        assertEquals(60, memory.usedBytes());
    }

    @Test
    void shouldMeasureTheTimeWithoutMemory() {
        // Given
        MemoryLease holder = lease("holder");
        holder.reserve(100);
        holder.reserve(1);

        // When two wait, for 5 and 3 ms
        lease("second").reserve(50);
        time.pass(2, TimeUnit.MILLISECONDS);
        lease("third").reserve(50);
        time.pass(3, TimeUnit.MILLISECONDS);
        holder.release(101);
        time.pass(10, TimeUnit.MILLISECONDS);

        // Then
        assertEquals(5, TimeUnit.NANOSECONDS.toMillis(memory.depletedNs().count()));
    }

    @Test
    void shouldPassOnWhatAClosedLeaseWaitedForOrHeld() {
        // Given
        MemoryLease holder = lease("holder");
        holder.reserve(100);
        holder.reserve(1);
        MemoryLease second = lease("second");
        MemoryLease third = lease("third");
        second.reserve(50);
        third.reserve(100);
        // When
        second.close();
        holder.release(101);
        // Then
        assertEquals(List.of("third"), woken);
        third.close();
        assertEquals(0, memory.usedBytes());
        assertFalse(memory.hasWaiting());
    }

    /** Many connections whose requests together exceed the memory by far: each gets its turn and nothing is lost. */
    @Test
    void shouldLetEveryRequestFinish() {
        long seed = Long.getLong("seed", 1);
        System.out.println("RequestMemoryTest seed " + seed);
        Random random = new Random(seed);
        // Given
        List<Upload> uploads = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            uploads.add(new Upload(10 + random.nextInt(300)));
        }
        // When
        int steps = 0;
        while (!uploads.isEmpty()) {
            Upload upload = uploads.get(random.nextInt(uploads.size()));
            if (upload.step(1 + random.nextInt(50))) {
                uploads.remove(upload);
            }
            steps++;
            // Then
            assertTrue(memory.usedBytes() <= 100 + 310 + 50, "seed " + seed);
            assertTrue(steps < 1_000_000, "nobody gets on, seed " + seed);
        }
        assertEquals(0, memory.usedBytes());
        assertFalse(memory.hasWaiting());
    }

    private MemoryLease lease(String name) {
        return new MemoryLease(memory, KafkaPrincipal.ANONYMOUS, "one address", () -> woken.add(name));
    }

    private final class Upload {
        private final int size;
        private final MemoryLease lease =
                new MemoryLease(memory, KafkaPrincipal.ANONYMOUS, "one address", this::onGranted);
        private int held;
        private int refused;
        private boolean granted;

        Upload(int size) {
            this.size = size;
        }

        private void onGranted() {
            granted = true;
        }

        /** Reserves more memory if it can. Returns true when the upload is complete. */
        boolean step(int bytes) {
            if (refused > 0 && !granted) {
                return false;
            }
            int wanted = refused > 0 ? refused : Math.min(bytes, size - held);
            granted = false;
            refused = 0;
            if (!lease.reserve(wanted)) {
                refused = wanted;
                return false;
            }
            held += wanted;
            if (held == size) {
                lease.release(held);
            }
            return held == size;
        }
    }
}
