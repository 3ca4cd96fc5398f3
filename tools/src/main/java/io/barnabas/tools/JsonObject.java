package io.barnabas.tools;

import io.barnabas.common.Json;
import java.util.LinkedHashMap;

/** Builds a compact JSON object. The fields stay in the order in which they are added. */
public final class JsonObject extends LinkedHashMap<String, Object> {
    private static final long serialVersionUID = 1L;

    /** Adds any value that {@link Json} writes, or null. NaN and infinity are quoted, because JSON has neither. */
    public JsonObject with(String name, Object value) {
        put(name, value instanceof Double number && !Double.isFinite(number) ? number.toString() : value);
        return this;
    }

    /** The JSON text. */
    @Override
    public String toString() {
        return Json.text(this);
    }
}
