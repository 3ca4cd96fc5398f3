package io.barnabas.schema.filter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.re2j.Pattern;
import io.barnabas.common.FieldFilter;
import io.barnabas.common.FieldFilter.Content;
import io.barnabas.common.FieldFilter.Outcome;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class CelFilterTest {
    private static final String ORDER =
            """
            {"amount": 120, "price": 19.99, "whole": 5.0, "id": 9007199254740993, "unsigned": 18446744073709551615,
             "huge": 100000000000000000000, "address": {"city": "Lisbon"}, "note": null, "paid": true, "zero": -0.0,
             "items": [{"count": 1}, {"count": 3}]}""";

    private record Sample(
            Content key, Content value, Map<String, String> headers, int partition, long offset, long timestampMs)
            implements FieldFilter.Fields {
        Sample(Content value) {
            this(new Content("42", false), value, Map.of("trace-id", "abc"), 2, 7, 86_400_000);
        }
    }

    private static Outcome test(String expression, Content value) throws ParseException {
        return new CelFilter(expression, Pattern::compile).test(new Sample(value));
    }

    private static Outcome test(String expression, String json) throws ParseException {
        return test(expression, new Content(json, true));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            textBlock =
                    """
            value.amount > 100 && value.address.city == "Lisbon"; MATCH
            value.amount > 100 && value.address.city == "Porto"; NO_MATCH
            value.amount > 119.5 && value.amount == 120.0 && value.amount in [1.5, 120.0]; MATCH
            value.price > 19 && value.price == 19.99 && value.whole == 5 && value.price < value.amount; MATCH
            value.id == 9007199254740993 && value.id != 9007199254740992; MATCH
            value.unsigned == 18446744073709551615u && value.unsigned > 1 && value.huge > 1; MATCH
            value.zero == 0 && value.zero >= 0; MATCH
            value.note == null && value.paid && has(value.note) && !has(value.other); MATCH
            value.items.exists(item, item.count > 2) && value.items[0].count == 1 && size(value.items) == 2; MATCH
            value.address.city.contains("sb") && value.address.city.matches("(?i)^lis") && matches(key, "2$"); MATCH
            value.address.city.contains("x") || value.address.city.matches("^is"); NO_MATCH
            key == "42" && int(key) == 42 && headers["trace-id"] == "abc" && partition == 2 && offset > 6.5; MATCH
            timestamp == timestamp("1970-01-01T00:00:00Z") + duration("24h") && timestamp.getDayOfWeek("UTC") == 5; MATCH
            type(value.amount) == int && type(value.address) == map; MATCH
            value.paid && size(value) == 11 && value.exists(name, name.startsWith("hu")); MATCH
            value["paid"] && value["who" + "le"] == 5; MATCH
            value.other > 1 || partition == 2; MATCH
            value.other > 1; MISSING_FIELD
            !(value.other > 1); MISSING_FIELD
            value.note.text == "a"; MISSING_FIELD
            value.amount.cents == 1; MISSING_FIELD
            value.items[2].count == 1; MISSING_FIELD
            headers["other"] == "a"; MISSING_FIELD
            value.address.city > 1; UNFIT_VALUE
            value.amount; UNFIT_VALUE
            value.amount / 0 == 1; UNFIT_VALUE
            """)
    void shouldEvaluate(String expression, Outcome expected) throws ParseException {
        assertEquals(expected, test(expression, ORDER));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            textBlock =
                    """
            12.50; value == 12.5 && value > 12 && value <= 1.25e1 && value * 2.0 == 25.0 && -value == -12.5; MATCH
            100.000000000000000001; value > 100 && value != 100.0 && !(value in [100]) && double(value) == 100.0; MATCH
            92233720368547758.07; value == decimal("92233720368547758.070") && value < decimal("92233720368547758.08"); MATCH
            9007199254740993; value > 9007199254740992.0 && value != 9007199254740992.0; MATCH
            [100000000000000000001, 100000000000000000002]; value[0] < value[1]; MATCH
            [{"a": [1]}, {"a": [1.0]}]; value[0] == value[1] && "a" in value[0] && b"a" < b"é" && double("1") == 1.0; MATCH
            1e999999999; value > 1 && value > decimal("1e400"); MATCH
            1e99999999999; value > 1; OVER_LIMIT
            "2027-01-01T08:00:00.500Z"; value > timestamp("2027-01-01T08:00:00Z") && timestamp < value; MATCH
            "2027-01-01T09:00:00+01:00"; value == timestamp("2027-01-01T08:00:00Z"); MATCH
            "2027-01-01T08:00:00"; value == timestamp("2027-01-01T08:00:00Z"); MATCH
            "2027-01-01"; value == "2027-01-01" && value < "2027-02-01" && value == timestamp("2027-01-01T00:00:00Z"); MATCH
            "90.500s"; value > duration("1m") && value < duration("2m"); MATCH
            "soon"; value > timestamp; UNFIT_VALUE
            null; value >= value; UNFIT_VALUE
            {"$raw": -1}; value["$raw"] == -1; MATCH
            """)
    void shouldCompareNumbersExactlyAndTimesAsTimes(String json, String expression, Outcome expected)
            throws ParseException {
        assertEquals(expected, test(expression, json));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            textBlock =
                    """
            50.25; value * 2 > 100 && 2 * value == 100.5 && value * 2 * 1.5 == 150.75 && value - 50 == 0.25; MATCH
            50.00; value * 2 > 100; NO_MATCH
            0.1; value + 0.2 == 0.3 && value * 3 == 0.3 && 0.3 / value == 3 && value % 0.03 == 0.01; MATCH
            92233720368547758.07; value + 0.01 == decimal("92233720368547758.08") && -value < 0; MATCH
            9223372036854775807; value + 1 == 9223372036854775808u && value * value > value; MATCH
            7; value / 2 == 3 && value / 2.0 == 3.5 && value % 2 == 1 && int(value / 3.0) == 2 && [1, 2][value - 6] == 2; MATCH
            "a"; value + "b" == "ab" && b"a" + b"b" == b"ab" && [value] + [1] == ["a", 1]; MATCH
            1; timestamp - duration("24h") == timestamp(0) && timestamp - timestamp(0) == duration("25h") - duration("1h"); MATCH
            1; duration("1s") + timestamp(0) + (duration("1s") + duration("1s")) == timestamp(3) && int(timestamp) == 86400; MATCH
            "2"; value * 2 == 4; UNFIT_VALUE
            "2"; value + 2 == "22"; UNFIT_VALUE
            1.5; value / 0.0 > 1; UNFIT_VALUE
            1e999999999; value + 1 > 1; OVER_LIMIT
            1e999999999; int(value) > 1; OVER_LIMIT
            """)
    void shouldCalculateExactlyWithNumbersOfAllTypes(String json, String expression, Outcome expected)
            throws ParseException {
        assertEquals(expected, test(expression, json));
    }

    @Test
    void shouldTellTombstonesTextsAndUndecodableValuesApart() throws ParseException {
        assertEquals(Outcome.MATCH, test("value == null", new Content(null, false)));
        assertEquals(Outcome.MISSING_FIELD, test("value.a == 1", new Content(null, false)));
        assertEquals(Outcome.MATCH, test("value.startsWith('[INFO')", "[INFO] started"));
        assertEquals(Outcome.MATCH, test("value == '[1] a'", "[1] a"));
        assertEquals(Outcome.UNDECODABLE, test("value != 1", (Content) null));
        assertEquals(Outcome.MATCH, test("value.a == 1 || key == '42'", (Content) null));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            textBlock =
                    """
            value.amount >; ``; Syntax error
            value.city = "Lisbon"; = "Lisbon"; Compare with ==
            key == "😀" && amount > 1; amount > 1; 'amount' is unknown
            offset == "7"; == "7"; == does not take (int, string).
            key == "😀" && value == 92233720368547758.07; 92233720368547758.07; decimal("92233720368547758.07")
            offset + 1; ``; true or false
            value.amount * 2; ``; true or false
            key.matches("("); ("("); missing closing
            key.matches(value); (value); in quotes
            key.matches("(a{99}){99}"); ("(a{99}){99}"); too large
            [1].map(x, {x: x}) == []; {x: x}) == []; cannot create maps
            [1].map(x, @result) == []; @result) == []; Syntax error
            """)
    void shouldPointAtTheMistake(String expression, String rest, String message) {
        ParseException error = assertThrows(ParseException.class, () -> test(expression, ORDER));

        assertTrue(error.getMessage().contains(message), error.getMessage());
        assertEquals(rest, expression.substring(error.getErrorOffset()));
    }

    @Test
    void shouldRefuseLongAndDeepExpressions() {
        assertThrows(ParseException.class, () -> test("key == '" + "ä".repeat(400) + "'", ORDER));
        assertThrows(ParseException.class, () -> test("[".repeat(40) + "]".repeat(40) + " == []", ORDER));
    }

    @Test
    void shouldRefuseAnExpressionWhoseTypesDouble() throws ParseException {
        String doubling = ".map(x,[].filter(m,m[x]==x))";

        assertEquals(Outcome.NO_MATCH, test("[[1]]" + doubling.repeat(6) + " == []", ORDER));
        ParseException error =
                assertThrows(ParseException.class, () -> test("[[1]]" + doubling.repeat(27) + " == []", ORDER));
        assertTrue(error.getMessage().contains("indexes"), error.getMessage());
    }

    static List<String> attacks() {
        return List.of(
                "value.list.all(a, value.list.all(b, value.list.all(c, true)))",
                "value.list.exists(a, value.list.exists(b, a.x || a.y || 1 / 0 == 1))",
                "[value.text]" + ".map(x, x + x + x + x)".repeat(12) + " == []",
                "[bytes(value.text)]" + ".map(x, x + x + x + x)".repeat(12) + " == []",
                "[value.list]" + ".map(x, x + x + x + x)".repeat(12) + " == []",
                "[1]" + ".map(x, [x, x, x, x, x, x, x, x])".repeat(12) + ".all(x, x == x)",
                "value.list.map(x, value.text + 'b') == []",
                "(value.text + value.text).contains(value.text + 'b')",
                "duration(['1s']" + ".map(x, x + x + x + x)".repeat(8) + "[0]) == duration('1s')",
                "value.text.matches('(a?){500}b')");
    }

    @ParameterizedTest
    @MethodSource("attacks")
    void shouldStopAnExpressionThatNeedsTooMuchAndGoOnWithTheNextRecord(String expression) throws ParseException {
        // Given
        CelFilter filter = new CelFilter("value == null || " + expression, Pattern::compile);
        String json = "{\"text\": \"" + "a".repeat(500_000) + "\", \"list\": [" + "1,".repeat(2_000) + "1]}";

        // When, then
        assertEquals(Outcome.OVER_LIMIT, filter.test(new Sample(new Content(json, true))));
        assertEquals(Outcome.MATCH, filter.test(new Sample(new Content(null, false))));
    }

    @Test
    void shouldSearchALargeValueButNoDeepOrHugeOne() throws ParseException {
        String large = "{\"n\": 1, \"items\": [" + ("{\"n\": 1, \"text\": \"" + "a".repeat(4_000) + "\"},").repeat(200)
                + "{\"n\": 2}]}";
        assertEquals(Outcome.MATCH, test("size(value.items.filter(item, item.n == value.n)) == 200", large));
        assertEquals(Outcome.OVER_LIMIT, test("value != 1", "[".repeat(10_000) + "]".repeat(10_000)));
        assertEquals(Outcome.OVER_LIMIT, test("value != 1", "[" + "{},".repeat(100_000) + "1]"));
    }
}
