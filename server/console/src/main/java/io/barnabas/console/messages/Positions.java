package io.barnabas.console.messages;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Encodes the offsets of partitions as a URL parameter: {@code 0-1234.1-987}. */
final class Positions {
    private Positions() {}

    static String text(Map<Integer, Long> positions) {
        return positions.entrySet().stream()
                .map(position -> position.getKey() + "-" + position.getValue())
                .collect(Collectors.joining("."));
    }

    /** @throws IllegalArgumentException if it is not such a text */
    static Map<Integer, Long> parse(String text) {
        Map<Integer, Long> positions = new TreeMap<>();
        for (String position : text.split("[.]")) {
            int middle = position.indexOf('-');
            if (middle < 0) {
                throw new IllegalArgumentException("No position: " + position);
            }
            positions.put(Integer.valueOf(position.substring(0, middle)), Long.valueOf(position.substring(middle + 1)));
        }
        return positions;
    }
}
