package io.barnabas.tools;

import io.barnabas.cli.Spelling;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads options of the form {@code key=value}. */
public final class KeyValues {
    private KeyValues() {}

    /** Returns the pairs in order. The last pair of a key wins. A key without a value gets the empty string. */
    public static Map<String, String> parse(List<String> pairs) {
        Map<String, String> values = new LinkedHashMap<>();
        for (String pair : pairs) {
            if (pair.isEmpty()) {
                continue;
            }
            int equals = pair.indexOf('=');
            values.put(equals < 0 ? pair : pair.substring(0, equals), equals < 0 ? "" : pair.substring(equals + 1));
        }
        return values;
    }

    /** Returns a hint for each name that is unknown, but similar to a known one. Other names may be meant for a plugin. */
    public static List<String> misspelt(Collection<String> names, List<String> known) {
        List<String> hints = new ArrayList<>();
        for (String name : names) {
            String meant = known.contains(name) ? null : Spelling.nearest(name, known);
            if (meant != null) {
                hints.add("the property " + name + " has no effect. Did you mean " + meant + "?");
            }
        }
        return hints;
    }
}
