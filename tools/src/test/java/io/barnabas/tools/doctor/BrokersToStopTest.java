package io.barnabas.tools.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokersToStopTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1-2 1-3                 | 2 | [1]
                    1-2 1-3                 | 1 | [1]
                    1-3                     | 3 | [1]
                    1-2                     | 3 | [2]
                    1-3 1-4 2-3 2-4         | 4 | [1, 2]
                    1-3 1-4 2-3 2-4         | 1 | [3, 4]
                    1-3 1-4 1-5 2-3 2-4 2-5 | 5 | [1, 2]
                    1-3 1-4 1-5 2-3         | 5 | [1, 2]
                    1-2 1-3 2-3             | 3 | [1, 2]
                    """)
    void shouldChooseTheSmallerSideOrElseTheSideWithoutTheController(String links, int controller, String expected) {
        Set<Set<Integer>> broken = Arrays.stream(links.split(" "))
                .map(link -> Set.of(Integer.valueOf(link.substring(0, 1)), Integer.valueOf(link.substring(2))))
                .collect(Collectors.toSet());

        assertEquals(
                expected,
                BrokersToStop.choose(broken, controller, Map.of(3, 1L)).toString());
    }
}
