package io.barnabas.common.search;

import io.barnabas.common.FieldNames;
import io.barnabas.common.search.Message.Field;

/**
 * A key or value after decoding. Pages, filters, columns and downloads all begin with it.
 *
 * @param text null if there is no key or value, or if it cannot be decoded
 * @param isJson whether to parse the text. If that fails, it is a string
 * @param note its schema, or why it cannot be decoded; can be empty
 */
public record DecodedField(Field stored, String text, boolean isJson, String note, FieldNames names) {
    public DecodedField(Field stored, String text, boolean isJson, String note) {
        this(stored, text, isJson, note, FieldNames.NONE);
    }

    public static DecodedField undecoded(Field stored, String why) {
        return new DecodedField(stored, null, false, why);
    }

    public boolean isMissing() {
        return stored.size() < 0;
    }

    /** Whether it is decoded completely, or missing. */
    public boolean isKnown() {
        return isMissing() || (text != null && !stored.isCut());
    }

    /** Whether the value of one of its fields contains the part. The names of fields do not count, because every message has them. */
    boolean contains(String part) {
        return text != null && (isJson ? JsonFields.anyValueContains(text, part) : text.contains(part));
    }

    /** Returns valid JSON on one line, or null if there is no text. */
    public String json() {
        String json = isJson ? JsonFields.compact(text) : null;
        return json != null || text == null ? json : JsonFields.quote(text);
    }

    /** The same, but a string has no quotes. */
    public String plain() {
        return isJson ? JsonFields.unquote(json()) : text;
    }
}
