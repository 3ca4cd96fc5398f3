package io.barnabas.feature.share.rules.delivery;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.feature.share.rules.state.DeliveryState;
import io.barnabas.feature.share.rules.state.ShareState;
import io.barnabas.feature.share.rules.state.StateBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random members, leader changes and a store that loses requests and responses, checked against the promises for each offset. */
@Tag("slow")
class DeliveryModelTest {
    private static final int END = 120;
    private static final DeliveryLimits LIMITS = new DeliveryLimits(4, 30, 100, true, false);

    private final Random random = new Random();
    private final List<long[]> batches = new ArrayList<>();
    private final Set<Long> inLog = new HashSet<>();

    /** By offset, as the members see it. */
    private final TreeMap<Long, String> owners = new TreeMap<>();

    private final Map<Long, Integer> deliveries = new HashMap<>();

    /** The offsets that may become final: accepted, rejected, or delivered for the last time. */
    private final Set<Long> mayEnd = new HashSet<>();

    private final Set<Long> unconfirmed = new HashSet<>();
    private final Set<Long> inWrite = new HashSet<>();
    private final Set<Long> confirmed = new HashSet<>();
    private final TreeMap<Long, StateBatch> stored = new TreeMap<>();
    private long storedStart;
    private ShareState openWrite;
    private InFlightRecords records;

    @Test
    void shouldLoseNoRecordAndRepeatNoneThatWasConfirmed() {
        for (int seed = 0; seed < 300; seed++) {
            DeliveryModelTest run = new DeliveryModelTest();
            run.random.setSeed(seed);
            assertDoesNotThrow(run::run, "seed " + seed);
        }
    }

    private void run() {
        for (long offset = 0; offset < END; ) {
            long to = offset + 1 + random.nextInt(random.nextBoolean() ? 4 : 40);
            batches.add(new long[] {offset, to});
            LongStream.range(offset, to).forEach(inLog::add);
            offset = to + (random.nextInt(4) == 0 ? random.nextInt(20) : 0);
        }
        changeLeader();
        long logEnd = batches.get(batches.size() - 1)[1];
        for (int step = 0; storedStart < logEnd; step++) {
            assertTrue(step < 20_000, "no progress");
            String member = "m" + random.nextInt(3);
            int choice = random.nextInt(100);
            if (choice < 30) {
                acquire(member);
            } else if (choice < 65) {
                acknowledge(member);
            } else if (choice < 95) {
                write();
            } else if (choice < 97) {
                records.releaseAll(member, LIMITS);
                owners.values().removeIf(member::equals);
            } else if (choice < 98) {
                assertEquals(owners.size(), records.expireLocks(LIMITS.lockMs(), LIMITS));
                owners.clear();
            } else {
                changeLeader();
            }
        }
    }

    private void acquire(String member) {
        AcquireRequest request = new AcquireRequest(member, 1 + random.nextInt(20), random.nextBoolean(), 5);
        Acquisition acquisition = new Acquisition(records, request, LIMITS, 0);
        for (int i = 0; i < batches.size() && acquisition.wantsMore(); i++) {
            acquisition.offer(batches.get(i)[0], batches.get(i)[1]);
        }
        boolean isSent = random.nextInt(10) > 0;
        int count = 0;
        for (StateBatch range : acquisition.acquired()) {
            for (long offset = range.firstOffset(); isSent && offset <= range.lastOffset(); offset++, count++) {
                assertTrue(inLog.contains(offset));
                assertFalse(confirmed.contains(offset), "confirmed, and delivered again");
                assertNull(owners.put(offset, member), "two owners");
                assertEquals(deliveries.merge(offset, 1, Integer::sum), range.deliveryCount());
                assertTrue(range.deliveryCount() <= LIMITS.maxDeliveries());
                if (range.deliveryCount() == LIMITS.maxDeliveries()) {
                    assertEquals(0, count, "the last delivery is alone");
                    mayEnd.add(offset);
                }
            }
            if (!isSent) {
                records.unlock(range.firstOffset(), range.lastOffset() + 1, member);
            }
        }
        assertTrue(!request.isExact() || count <= request.maxRecords());
    }

    private void acknowledge(String member) {
        List<Acknowledgement> all = new ArrayList<>();
        owners.forEach((offset, owner) -> {
            if (owner.equals(member) && random.nextInt(3) > 0) {
                all.add(new Acknowledgement(offset, offset + 1, AcknowledgeType.values()[1 + random.nextInt(4)]));
            }
        });
        records.acknowledge(member, all, LIMITS, 0);
        for (Acknowledgement each : all) {
            if (each.type() != AcknowledgeType.RENEW) {
                owners.remove(each.from());
            }
            if (each.type() == AcknowledgeType.ACCEPT || each.type() == AcknowledgeType.REJECT) {
                mayEnd.add(each.from());
                unconfirmed.add(each.from());
            }
        }
    }

    private void write() {
        if (openWrite == null) {
            openWrite = records.hasChanges() ? records.takeChanges(0) : null;
            inWrite.addAll(unconfirmed);
            unconfirmed.clear();
            return;
        }
        boolean succeeds = random.nextInt(3) > 0;
        if (succeeds || random.nextBoolean()) {
            merge(openWrite);
        }
        openWrite = null;
        if (succeeds) {
            confirmed.addAll(inWrite);
            inWrite.clear();
        } else {
            records.onStoreFailure();
        }
    }

    private void merge(ShareState change) {
        assertTrue(change.startOffset() >= storedStart);
        LongStream.range(storedStart, change.startOffset()).forEach(this::assertMayEnd);
        storedStart = change.startOffset();
        for (StateBatch batch : change.batches()) {
            assertNotEquals(DeliveryState.ACQUIRED, batch.state());
            for (long offset = batch.firstOffset(); offset <= batch.lastOffset(); offset++) {
                stored.put(offset, new StateBatch(offset, offset, batch.state(), batch.deliveryCount()));
                if (batch.state().isFinal()) {
                    assertMayEnd(offset);
                }
            }
        }
        stored.headMap(storedStart).clear();
    }

    private void assertMayEnd(long offset) {
        assertTrue(mayEnd.contains(offset) || !inLog.contains(offset), "lost " + offset);
    }

    private void changeLeader() {
        if (openWrite != null && random.nextBoolean()) {
            merge(openWrite);
        }
        openWrite = null;
        owners.clear();
        unconfirmed.clear();
        inWrite.clear();
        deliveries.clear();
        stored.forEach((offset, batch) -> deliveries.put(offset, (int) batch.deliveryCount()));
        records = new InFlightRecords(new ShareState(1, 0, storedStart, 0, List.copyOf(stored.values())));
    }
}
