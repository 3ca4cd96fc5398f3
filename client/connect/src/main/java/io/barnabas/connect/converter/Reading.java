package io.barnabas.connect.converter;

import io.barnabas.schema.serde.BinaryInput;
import io.barnabas.schema.serde.RecordFormatException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;

/** The conversion of one key or value: the field that it has reached, and what it has left out. */
public final class Reading {
    private final BinaryInput limit;
    private final String prefix;
    private final Deque<String> path = new ArrayDeque<>();
    private final Map<Loss, String> losses = new EnumMap<>(Loss.class);

    /**
     * @param data the bytes, whose number limits the size of the result
     * @param prefix the beginning of the converter's settings, such as {@code value.converter.}
     */
    public Reading(byte[] data, String prefix) {
        limit = new BinaryInput(data, 0);
        this.prefix = prefix;
    }

    /** Also counts the field, because the two bytes of an empty object can stand for thousands. */
    public void enter(String field) {
        limit.countValue();
        path.addLast(field);
    }

    public void leave() {
        path.removeLast();
    }

    /** Notes that the current field, or a part of it, does not reach the connector. */
    public void leaveOut(Loss loss) {
        losses.computeIfAbsent(loss, absent -> String.join(".", path));
    }

    /** The path of the first field with each kind of loss. */
    public Map<Loss, String> losses() {
        return losses;
    }

    /** The error for a value of the current field that its type cannot hold. */
    public RecordFormatException unfit(String expected) {
        boolean isWhole = path.isEmpty();
        return new RecordFormatException((isWhole ? "" : "in the field " + String.join(".", path) + ", ") + "expected "
                + expected + ". To get it unchanged as a string, add \""
                + (isWhole ? MappingOptions.WHOLE : path.getLast()) + "\" to " + prefix
                + MappingOptions.FIELDS_AS_TEXT);
    }
}
