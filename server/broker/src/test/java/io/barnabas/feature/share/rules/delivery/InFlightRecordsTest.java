package io.barnabas.feature.share.rules.delivery;

import static io.barnabas.feature.share.rules.delivery.AcknowledgeType.ACCEPT;
import static io.barnabas.feature.share.rules.delivery.AcknowledgeType.REJECT;
import static io.barnabas.feature.share.rules.delivery.AcknowledgeType.RELEASE;
import static io.barnabas.feature.share.rules.delivery.AcknowledgeType.RENEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.share.rules.state.DeliveryState;
import io.barnabas.feature.share.rules.state.ShareState;
import io.barnabas.feature.share.rules.state.StateBatch;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Unless a test says otherwise, the log has six batches of ten records, and the results are those of Apache Kafka 4.4. */
class InFlightRecordsTest {
    private InFlightRecords records = new InFlightRecords(new ShareState(1, 0, 0, 0, List.of()));
    private DeliveryLimits limits = new DeliveryLimits(5, 2000, 1000, true, false);
    private long[][] batches = {{0, 10}, {10, 20}, {20, 30}, {30, 40}, {40, 50}, {50, 60}};

    private String acquire(AcquireRequest request) {
        Acquisition acquisition = new Acquisition(records, request, limits, 0);
        for (int i = 0; i < batches.length && acquisition.wantsMore(); i++) {
            acquisition.offer(batches[i][0], batches[i][1]);
        }
        return acquisition.acquired().stream()
                .map(range -> range.firstOffset() + "-" + range.lastOffset() + "x" + range.deliveryCount())
                .collect(Collectors.joining(" "));
    }

    private String acquire(String owner, int maxRecords) {
        return acquire(new AcquireRequest(owner, maxRecords, false, 500));
    }

    private String acquireExactly(String owner, int maxRecords) {
        return acquire(new AcquireRequest(owner, maxRecords, true, 1));
    }

    private void acknowledge(String owner, long first, long last, AcknowledgeType type) {
        records.acknowledge(owner, List.of(new Acknowledgement(first, last + 1, type)), limits, 500);
    }

    private Errors refusal(String owner, long first, long last, AcknowledgeType type) {
        return assertThrows(ApiException.class, () -> acknowledge(owner, first, last, type))
                .error();
    }

    @Test
    void shouldRoundUpToTheEndOfABatchUnlessTheLimitIsExact() {
        assertEquals("0-19x1", acquire("a", 15));
        acknowledge("a", 16, 16, RELEASE);
        assertEquals("16-16x2 20-21x1", acquireExactly("b", 3));
        assertEquals("22-29x1", acquire("b", 1));
        assertEquals("30-49x1 50-59x1", acquire(new AcquireRequest("b", 500, false, 15)));
    }

    @Test
    void shouldRefuseAllAcknowledgementsIfOneIsWrong() {
        acquire("a", 20);
        acknowledge("a", 0, 1, ACCEPT);
        acknowledge("a", 5, 5, REJECT);

        assertEquals(Errors.INVALID_RECORD_STATE, refusal("a", 4, 6, ACCEPT));
        assertEquals(Errors.INVALID_RECORD_STATE, refusal("b", 4, 4, ACCEPT));
        assertEquals(Errors.INVALID_REQUEST, refusal("a", 19, 21, ACCEPT));
        List<Acknowledgement> overlap = List.of(new Acknowledgement(6, 8, ACCEPT), new Acknowledgement(7, 9, ACCEPT));
        assertThrows(ApiException.class, () -> records.acknowledge("a", overlap, limits, 0));

        acknowledge("a", 1, 4, ACCEPT);
        acknowledge("a", 6, 8, ACCEPT);
        assertEquals(9, records.takeChanges(0).startOffset());
    }

    @Test
    void shouldIsolateRecordsBeforeItGivesThemUp() {
        for (String expected : List.of("0-59x1", "0-59x2", "0-59x3", "0-29x4", "0-0x5", "1-1x5")) {
            assertEquals(expected, acquire("a", 500));
            records.releaseAll("a", limits);
        }
        assertEquals(2, records.takeChanges(0).startOffset());
    }

    @Test
    void shouldNotAddASuspectRecordToOthers() {
        records = new InFlightRecords(
                new ShareState(1, 0, 0, 0, List.of(new StateBatch(3, 3, DeliveryState.AVAILABLE, (short) 4))));
        assertEquals("0-2x1", acquire("a", 500));
        assertEquals("3-3x5", acquire("a", 500));
        assertEquals("4-59x1", acquire("a", 500));
    }

    @Test
    void shouldCountFinishedRecordsAgainstTheLimit() {
        limits = new DeliveryLimits(5, 25, 1000, true, false);
        assertEquals("0-29x1", acquire("a", 500));
        acknowledge("a", 1, 29, ACCEPT);
        assertEquals("", acquire("b", 500));
        acknowledge("a", 0, 0, RELEASE);
        assertEquals("0-0x2", acquire("b", 500));
        acknowledge("b", 0, 0, ACCEPT);
        assertEquals("30-54x1", acquireExactly("b", 500));
    }

    @Test
    void shouldPassGapsAndSplitHugeBatches() {
        long far = 1L << 40;
        batches = new long[][] {{0, 1}, {far, far + 1}, {2 * far, 2 * far + 5_000_000}};
        assertEquals("0-0x1 " + far + "-" + far + "x1", acquire("a", 2));
        assertEquals(2, records.size());
        acquire("a", 1);
        assertEquals(3 + Acquisition.MAX_EXCESS, records.size());
    }

    @Test
    void shouldExpireLocksThatWereNotRenewed() {
        acquire("a", 10);
        acknowledge("a", 4, 9, RENEW);
        assertEquals(0, records.expireLocks(999, limits));
        assertEquals(4, records.expireLocks(1000, limits));
        assertEquals(1500, records.nextDeadlineMs());
        assertEquals(Errors.INVALID_RECORD_STATE, refusal("a", 0, 0, ACCEPT));
        assertEquals("0-3x2", acquire("b", 1));

        limits = new DeliveryLimits(5, 2000, 1000, false, false);
        assertEquals(Errors.INVALID_RECORD_STATE, refusal("a", 4, 9, RENEW));
    }

    @Test
    void shouldLeaveLockedRecordsWithTheirMemberWhenTheLogStartPasses() {
        acquire("a", 10);
        records.skip(0, 35);
        assertEquals("35-39x1", acquire("b", 1));
        acknowledge("a", 0, 9, ACCEPT);
        assertEquals(35, records.takeChanges(0).startOffset());
    }
}
