package io.barnabas.console.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SortingTest {
    private record Row(String name, Long size) {}

    private static final List<Row> ROWS =
            List.of(new Row("c", 9L), new Row("a", null), new Row("B", 10L), new Row("d", 9L));

    private static Sorting<Row> by(String value) {
        return new Sorting<Row>(value, sort -> "?sort=" + sort)
                .text("name", Row::name)
                .number("size", Row::size)
                .id("id", Row::size);
    }

    @ParameterizedTest
    @CsvSource({"name, aBcd", "-name, dcBa", "size, Bcda", "-size, cdBa", "id, cdBa", "other, caBd", "-, caBd"})
    void shouldSortWithUnknownValuesLastAndEqualOnesInTheirOrder(String value, String names) {
        assertEquals(names, by(value).sort(ROWS).stream().map(Row::name).collect(Collectors.joining()));
    }

    @ParameterizedTest
    @CsvSource({"name, ?sort=size,", "size, ?sort=-size, descending", "-size, ?sort=size, ascending"})
    void shouldReverseTheChosenColumn(String value, String address, String direction) {
        assertEquals(address, by(value).address("size"));
        assertEquals(direction, by(value).direction("size"));
    }
}
