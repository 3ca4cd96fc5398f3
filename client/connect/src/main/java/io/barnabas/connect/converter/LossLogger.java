package io.barnabas.connect.converter;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Counts the records of each topic that have lost a part. It warns of the first at once, and then of the total after a
 * delay.
 */
final class LossLogger {
    private static final int MAX_PLACE_CHARS = 200;

    private final String prefix;
    private final Consumer<String> log;
    private final Executor later;
    private final Map<Kind, Count> counts = new HashMap<>();

    private record Kind(String topic, Loss loss) {}

    private static final class Count {
        long records;
        String place;
        boolean isScheduled;
    }

    /**
     * @param prefix the beginning of the converter's settings, such as {@code value.converter.}
     * @param later runs a task after the delay. Without it, the last records before a pause would never be reported
     */
    LossLogger(String prefix, Consumer<String> log, Executor later) {
        this.prefix = prefix;
        this.log = log;
        this.later = later;
    }

    /** @param place the path of a field that is affected; empty for the whole key or value */
    synchronized void add(String topic, Loss loss, String place) {
        Kind kind = new Kind(topic, loss);
        Count count = counts.computeIfAbsent(kind, absent -> new Count());
        count.records++;
        count.place = place;
        if (count.records == 1) {
            report(kind, count);
        } else if (!count.isScheduled) {
            count.isScheduled = true;
            later.execute(() -> report(kind, count));
        }
    }

    private synchronized void report(Kind kind, Count count) {
        count.isScheduled = false;
        // A record can choose the name, so it is shortened, and its line breaks are escaped.
        TextNode place = new TextNode(count.place.substring(0, Math.min(count.place.length(), MAX_PLACE_CHARS)));
        log.accept("Records of topic " + kind.topic() + " reach the connector without " + kind.loss().parts
                + (count.place.isEmpty() ? "" : ", for example at " + place) + ". Records so far: " + count.records
                + (kind.loss().setting == null
                        ? ". Check that their producer names the schema that it writes with"
                        : ". To keep these parts, set " + prefix + kind.loss().setting));
    }
}
