package io.barnabas.tools;

import io.barnabas.common.Json;
import io.barnabas.common.TopicPartition;
import java.io.PrintStream;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Builds a compact JSON object. The fields stay in the order in which they are added. */
public final class JsonObject extends LinkedHashMap<String, Object> {
    private static final long serialVersionUID = 1L;

    /** Adds any value that {@link Json} writes, or null. NaN and infinity are quoted, because JSON has neither. */
    public JsonObject with(String name, Object value) {
        put(name, value instanceof Double number && !Double.isFinite(number) ? number.toString() : value);
        return this;
    }

    /** Adds a number of the protocol, where a negative one means that it is unknown. That becomes null. */
    public JsonObject withKnown(String name, long number) {
        return with(name, number < 0 ? null : number);
    }

    /** Adds an array with the JSON form of each element. */
    public <T> JsonObject withEach(String name, Collection<T> elements, Function<? super T, ?> form) {
        return with(name, elements.stream().map(form).toList());
    }

    /** Adds an array with the JSON form of each entry. */
    public <K, V> JsonObject withEach(String name, Map<K, V> entries, BiFunction<? super K, ? super V, ?> form) {
        return withEach(name, entries.entrySet(), each -> form.apply(each.getKey(), each.getValue()));
    }

    /** Turns a state such as "being encrypted" into BEING_ENCRYPTED. */
    public static String constant(String state) {
        return state.toUpperCase(Locale.ROOT).replace(' ', '_');
    }

    /** Starts an object with the fields {@code topic} and {@code partition}. */
    public static JsonObject ofPartition(TopicPartition partition) {
        return new JsonObject().with("topic", partition.topic()).with("partition", partition.partition());
    }

    /** Prints one line. It escapes more than JSON requires, because terminals also obey DEL and the C1 controls. */
    public void println(PrintStream out) {
        String json = toString();
        StringBuilder text = new StringBuilder(json.length());
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (c <= '~') {
                text.append(c);
            } else {
                text.append("\\u").append(HexFormat.of().toHexDigits(c));
            }
        }
        out.println(text);
    }

    /** The JSON text. */
    @Override
    public String toString() {
        return Json.text(this);
    }
}
