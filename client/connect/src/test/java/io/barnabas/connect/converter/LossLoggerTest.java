package io.barnabas.connect.converter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LossLoggerTest {
    @Test
    void shouldReportTheFirstRecordAtOnceAndTheTotalLater() {
        // Given
        List<String> lines = new ArrayList<>();
        List<Runnable> delayed = new ArrayList<>();
        LossLogger logger = new LossLogger("value.converter.", lines::add, delayed::add);

        // When
        for (int i = 0; i < 5; i++) {
            logger.add("orders", Loss.UNDECLARED, "customer.line\nbreak");
        }
        delayed.forEach(Runnable::run);

        // Then
        assertEquals(2, lines.size());
        assertEquals(
                "Records of topic orders reach the connector without fields that their schema does not declare, for"
                        + " example at \"customer.line\\nbreak\". Records so far: 1. To keep these parts, set"
                        + " value.converter.undeclared.field=NAME",
                lines.get(0));
        assertTrue(lines.get(1).contains("Records so far: 5."), lines::toString);
    }
}
