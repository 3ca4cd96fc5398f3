package io.barnabas.common.search;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * A record that a search has found, or a note about records that are no data.
 *
 * @param timestamp the time in ms since 1970; -1 if there is none
 * @param key null for a note
 * @param value null for a note
 * @param note what is special about the record; empty if nothing is
 * @param isWhole whether key, value and headers are exactly the stored ones. False for a note
 * @param state {@code COMMITTED} for a note
 */
public record Message(
        int partition,
        long offset,
        long timestamp,
        Field key,
        Field value,
        List<MessageHeader> headers,
        String note,
        boolean isWhole,
        CommitState state) {
    /** The largest key or value that can be downloaded or sent again. It is twice a topic's default limit for a batch. */
    public static final int MAX_WHOLE_FIELD_BYTES = 2 << 20;

    /**
     * A key or value.
     *
     * @param bytes the first ones. None if there is no key or value
     * @param size the size of the whole field in bytes; -1 if there is no key or value
     */
    public record Field(byte[] bytes, int size) {
        /** @param bytes all of them; null if there is no key or value */
        public static Field of(byte[] bytes) {
            return bytes == null ? new Field(new byte[0], -1) : new Field(bytes, bytes.length);
        }

        public boolean isCut() {
            return bytes.length < size;
        }

        public Field cut(int maxBytes) {
            return bytes.length > maxBytes ? new Field(Arrays.copyOf(bytes, maxBytes), size) : this;
        }

        /** Returns null if it is not text. */
        public String text() {
            if (isPrintableAscii()) {
                return new String(bytes, StandardCharsets.ISO_8859_1);
            }
            CharBuffer text = CharBuffer.allocate(bytes.length);
            CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
            // The last character of a cut text may be incomplete.
            if (decoder.decode(ByteBuffer.wrap(bytes), text, !isCut()).isError()) {
                return null;
            }
            text.flip();
            for (int i = 0; i < text.length(); i++) {
                char c = text.charAt(i);
                if (Character.isISOControl(c) && c != '\n' && c != '\r' && c != '\t') {
                    return null;
                }
            }
            return text.toString();
        }

        /** Most fields are, and this test is much faster than a decoder. */
        private boolean isPrintableAscii() {
            for (byte each : bytes) {
                if (each < ' ' || each > '~') {
                    return false;
                }
            }
            return true;
        }
    }

    /** A header with its name. */
    public record MessageHeader(String name, Field value) {
        /** Whether the name is as stored. Brokers accept names that are not UTF-8, and decoding has replaced such bytes. */
        public boolean hasExactName() {
            return name.indexOf('\uFFFD') < 0;
        }
    }

    /** The value of the last header with this name; empty if there is none. */
    byte[] lastHeader(String name) {
        byte[] last = {};
        for (MessageHeader header : headers) {
            if (header.name().equals(name)) {
                last = header.value().bytes();
            }
        }
        return last;
    }
}
