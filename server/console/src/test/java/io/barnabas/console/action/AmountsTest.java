package io.barnabas.console.action;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AmountsTest {
    @ParameterizedTest
    @CsvSource({
        "retention.ms, 7d, 604800000",
        "retention.ms, 1 day 12 hours, 129600000",
        "retention.ms, 1h30m, 5400000",
        "retention.ms, '86,400,000', 86400000",
        "retention.ms, for ever, -1",
        "local.retention.ms, -2, -2",
        "retention.ms, '', ''",
        "retention.bytes, 1.5 GB, 1500000000",
        "segment.bytes, 1MiB, 1048576",
        "cleanup.policy, 7d, 7d"
    })
    void shouldReadWhatThePagesWrite(String setting, String text, String expected) {
        assertEquals(expected, Amounts.ofSetting(setting, text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1,5 d", "1 000", "1 000 ms", "1d 12", "7M", "10 MB", "-1d", "d", "1.2.3s", "soon"})
    void shouldRefuseWhatItWouldHaveToGuess(String text) {
        assertThrows(ActionException.class, () -> Amounts.ofSetting("retention.ms", text));
    }

    @Test
    void shouldExplainANumberThatTheBrokerRejects() {
        String rejection = "Invalid value 10000000000 for configuration segment.bytes: ";

        assertEquals(
                rejection + "Enter a whole number up to 2,147,483,647.",
                Checks.reason(
                        Errors.INVALID_CONFIG.code(),
                        "Invalid config value for resource ConfigResource(type=TOPIC, name='orders'): " + rejection
                                + "Not a number of type INT"));
    }
}
