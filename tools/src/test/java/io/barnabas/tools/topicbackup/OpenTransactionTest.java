package io.barnabas.tools.topicbackup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenTransactionTest {
    @ParameterizedTest
    @CsvSource({
        // Only the transaction's own batches were there when the run began.
        "2, 0, true, 999999, HARMLESS",
        "3, 0, false, 60000, SHORT",
        "3, 0, false, 60001, HOLDING_BACK",
        "3, 0, true, 0, HOLDING_BACK",
        // It has ended during the run.
        "3, 3, true, 999999, SHORT"
    })
    void shouldHoldBackOnlyIfCommittedRecordsStayBehindIt(
            long highWatermark, long stableNow, boolean isStuck, long nowMs, OpenTransaction expected)
            throws InterruptedException {
        FakeLog log = new FakeLog().open(0).open(0).write(0);
        log.lastStableOffset = stableNow;

        assertEquals(expected, OpenTransaction.at(log, 0, highWatermark, isStuck, nowMs));
    }
}
