package io.barnabas.console.metrics;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;

/** Reads what a scrape would get. */
final class Samples {
    private Samples() {}

    /** The complete text. */
    static String text(Collection<? extends MetricFamily<?>> families) throws IOException {
        MetricsText text = new MetricsText(List.copyOf(families));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        while (text.writePart(out)) {
            // Until the end.
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    /** The lines with values, in order. */
    static List<String> of(Collection<? extends MetricFamily<?>> families) throws IOException {
        return text(families)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .sorted()
                .toList();
    }
}
