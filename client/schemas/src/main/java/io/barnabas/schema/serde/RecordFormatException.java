package io.barnabas.schema.serde;

import com.fasterxml.jackson.databind.JsonNode;

/** A record does not have the form that its schema describes. The message says where. */
public final class RecordFormatException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final int MAX_SHOWN_CHARS = 100;

    public RecordFormatException(String message) {
        super(message);
    }

    public RecordFormatException(String message, Throwable cause) {
        super(message, cause);
    }

    /** @param path the place of the value in the record, with a dot before each name */
    static RecordFormatException mismatch(String expected, JsonNode value, String path) {
        String shown = value.toString();
        return new RecordFormatException((path.isEmpty() ? "Expected " : "Field " + path.substring(1) + ": expected ")
                + expected + ", but found "
                + (shown.length() > MAX_SHOWN_CHARS ? shown.substring(0, MAX_SHOWN_CHARS) + "..." : shown));
    }

    static void require(boolean condition, String expected, JsonNode value, String path) {
        if (!condition) {
            throw mismatch(expected, value, path);
        }
    }
}
