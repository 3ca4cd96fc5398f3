package io.barnabas.console.messages;

import java.util.List;

/**
 * A record that a search has found, or a note about records that are no data.
 *
 * @param timestamp the time in ms since 1970; -1 if there is none
 * @param key null for a note
 * @param value null for a note
 * @param note what is special about the record; empty if nothing is
 * @param isWhole whether key, value and headers are exactly the stored ones. False for a note
 */
public record Message(
        int partition,
        long offset,
        long timestamp,
        Field key,
        Field value,
        List<MessageHeader> headers,
        String note,
        boolean isWhole) {
    /** The largest key or value that can be downloaded or sent again. It is twice a topic's default limit for a batch. */
    static final int MAX_WHOLE_FIELD_BYTES = 2 << 20;

    /**
     * A key or value.
     *
     * @param bytes the first ones. None if there is no key or value
     * @param size the size of the whole field in bytes; -1 if there is no key or value
     */
    public record Field(byte[] bytes, int size) {
        boolean isCut() {
            return bytes.length < size;
        }
    }

    /** A header with its name. */
    public record MessageHeader(String name, Field value) {}
}
