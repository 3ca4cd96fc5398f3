package io.barnabas.feature.transaction.rules;

import static io.barnabas.feature.transaction.rules.TransactionWorld.producer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.message.TransactionLogValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionRecordsTest {
    @Test
    void shouldWriteNullAsThePartitionsOfAnEmptyTransaction() {
        TransactionMetadata empty = TransactionMetadata.empty("a", producer(100, 0), 60_000, 5);

        TransactionLogValue value =
                (TransactionLogValue) TransactionRecords.of(empty).value();

        assertNull(value.transactionPartitions());
        assertEquals(empty, TransactionRecords.read("a", value));
    }

    @ParameterizedTest
    @ValueSource(bytes = {-1, 8})
    void shouldRefuseToLoadAnUnknownState(byte state) {
        TransactionLogValue value = new TransactionLogValue().setTransactionStatus(state);

        assertThrows(IllegalArgumentException.class, () -> TransactionRecords.read("a", value));
    }
}
