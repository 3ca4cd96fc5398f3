package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The data of {@code /barnabas/failure_detection/links-BROKER-EPOCH}: what a broker knows of its broken links. A znode for each link would
 * exceed the size of a listing when a large cluster splits.
 *
 * @param silent by broker, since when there is no connection to it, in milliseconds since 1970
 * @param cut those of them that have confirmed this, and are still not reached
 * @param confirmed by broker, the time in its entry about this broker, which thereby proves that it runs
 */
public record LinkReport(Map<Integer, Long> silent, Set<Integer> cut, Map<Integer, Long> confirmed) {
    /** The report of a broker without the znode. */
    public static final LinkReport EMPTY = new LinkReport(Map.of(), Set.of(), Map.of());

    public boolean isEmpty() {
        return silent.isEmpty() && confirmed.isEmpty();
    }

    public byte[] encode() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", 1);
        json.put("silent", texts(silent));
        json.put("cut", List.copyOf(cut));
        json.put("confirmed", texts(confirmed));
        return Json.bytes(json);
    }

    /**
     * Decodes a report.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static LinkReport decode(String path, byte @Nullable [] data) {
        Fields fields = Fields.of(path, data);
        return new LinkReport(
                times(fields.textMap("silent")),
                new TreeSet<>(fields.integers("cut")),
                times(fields.textMap("confirmed")));
    }

    private static Map<String, String> texts(Map<Integer, Long> times) {
        Map<String, String> texts = new LinkedHashMap<>();
        times.forEach((broker, time) -> texts.put(broker.toString(), time.toString()));
        return texts;
    }

    private static Map<Integer, Long> times(Map<String, String> texts) {
        Map<Integer, Long> times = new TreeMap<>();
        texts.forEach((broker, time) -> times.put(Integer.valueOf(broker), Long.valueOf(time)));
        return times;
    }
}
