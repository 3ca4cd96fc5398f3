package io.barnabas.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            2027-01-04T09:00:00.000+0530             | 2027-01-04T03:30:00Z     | true
            2027-01-04T09:00:00+05:30                | 2027-01-04T03:30:00Z     | true
            2027-01-04T09:00-0330                    | 2027-01-04T12:30:00Z     | true
            2027-01-04T09:00:00.000+05               | 2027-01-04T04:00:00Z     | true
            2027-01-04t09:00:00z                     | 2027-01-04T09:00:00Z     | true
            2027-01-04T09:00:00.5Z                   | 2027-01-04T09:00:00.500Z | true
            2027-01-04T09:00:00,000123456+00:00      | 2027-01-04T09:00:00Z     | true
            2027-01-04 09:00:00 +0100                | 2027-01-04T08:00:00Z     | true
            2027-01-04T09:00:00.000+01:00[Europe/Rome] | 2027-01-04T08:00:00Z   | true
            20270104T090001Z                         | 2027-01-04T09:00:01Z     | true
            1969-12-31T23:59:59.999Z                 | 1970-01-01T00:00:00Z     | true
            2027-1-4T9:0:0.000                       | 2027-01-04T09:00:00Z     | false
            2027-01-04T09:00                         | 2027-01-04T09:00:00Z     | false
            2027-01-04                               | 2027-01-04T00:00:00Z     | false
            """)
    void shouldReadIso8601(String text, Instant expected, boolean hasZone) {
        Optional<Long> ms = Optional.of(expected.toEpochMilli());

        assertEquals(ms, Times.utcUnlessZoned(text));
        assertEquals(ms, Times.numberOrTime(text));
        assertEquals(hasZone ? ms : Optional.empty(), Times.zoned(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2027-02-30T09:00:00.000",
                "2027-01-04T25:00:00Z",
                "2027-01-04T09:00:00.000+053",
                "2027-01-04T09:00:00.000+25:00",
                "2027-01-04T09:00:00.000Z+02:00",
                "2027-01-04T09:00:00.000 CET",
                "2027-01-04T09:00:00[Europe/Rome]",
                "2027-01-04 09:00 PM",
                "27-01-04T09:00:00.000",
                "04/01/2027",
                "18446744073709551615",
                ""
            })
    void shouldRefuseWhatItWouldMisread(String text) {
        assertEquals(Optional.empty(), Times.numberOrTime(text));
    }

    @ParameterizedTest
    @CsvSource({"90s, 999910000", "2h, 992800000", "P1DT1M, 913540000", "99d, 0", "0, 0", "2,", "-2h,", "-PT2H,", "2y,"
    })
    void shouldCountAnAgeBackFromNow(String text, Long expectedMs) {
        assertEquals(Optional.ofNullable(expectedMs), Times.ageOrTime(text, 1_000_000_000));
    }

    @Test
    void shouldKeepANumber() {
        assertEquals(Optional.of(-2L), Times.numberOrTime("-2"));
    }
}
