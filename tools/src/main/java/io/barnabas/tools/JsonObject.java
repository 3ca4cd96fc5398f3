package io.barnabas.tools;

import io.barnabas.common.Json;
import java.io.PrintStream;
import java.util.HexFormat;
import java.util.LinkedHashMap;

/** Builds a compact JSON object. The fields stay in the order in which they are added. */
public final class JsonObject extends LinkedHashMap<String, Object> {
    private static final long serialVersionUID = 1L;

    /** Adds any value that {@link Json} writes, or null. NaN and infinity are quoted, because JSON has neither. */
    public JsonObject with(String name, Object value) {
        put(name, value instanceof Double number && !Double.isFinite(number) ? number.toString() : value);
        return this;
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
