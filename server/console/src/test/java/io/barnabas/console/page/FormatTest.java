package io.barnabas.console.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormatTest {
    @Test
    void shouldCountThings() {
        assertEquals("1 message", Format.count(1, "message"));
        assertEquals("1,234 messages", Format.count(1_234, "message"));
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0 B",
        "999, 999 B",
        "1000, 1 kB",
        "1234, 1.2 kB",
        "12345, 12 kB",
        "999499, 999 kB",
        "999500, 1.0 MB",
        "1200000000, 1.2 GB",
        "-1500, -1.5 kB",
        "9223372036854775807, 9.2 EB",
    })
    void shouldWriteSizesWithTheirUnit(long bytes, String expected) {
        assertEquals(expected, Format.bytes(bytes));
    }

    @ParameterizedTest
    @CsvSource({"0, 0/s", "0.254, 0.25/s", "1.5, 1.5/s", "9.97, 10/s", "1234.4, '1,234/s'"})
    void shouldWriteRatesWithTheDigitsThatMatter(double perSecond, String expected) {
        assertEquals(expected, Format.rate(perSecond));
    }

    @ParameterizedTest
    @CsvSource({
        "-5, now",
        "999, now",
        "12999, 12 s ago",
        "180000, 3 min ago",
        "18000000, 5 h ago",
        "172800000, 2 days ago"
    })
    void shouldWriteHowLongAgoSomethingHappened(long ms, String expected) {
        assertEquals(expected, Format.ago(ms));
    }

    @Test
    void shouldWriteTimesInUtc() {
        assertEquals("1970-01-02 00:00:00.001", Format.time(86_400_001));
        assertEquals("1970-01-02T00:00:00.001Z", Format.iso(86_400_001));
    }

    @Test
    void shouldSeparateThousands() {
        assertEquals("1,234,567", Format.count(1_234_567));
    }

    @Test
    void shouldNotCutWithinACharacter() {
        assertEquals("a...", Format.cut("a\ud83d\ude00", 2));
    }
}
