package io.barnabas.server.network.response;

import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.ResponseHeader;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;

/**
 * Turns responses into what a channel writes: length, header and body in one pass into one pooled buffer, and between
 * its pieces the parts of files that go out by sendfile. Shared by all connections.
 */
public final class ResponseEncoder {
    private static final int LENGTH_BYTES = 4;
    private static final int MIN_GUESS_BYTES = 128;
    private static final int MAX_GUESS_BYTES = 64 * 1024;

    /** An estimate for an element of a response's arrays, with its error message. */
    private static final int HEAP_PER_ELEMENT = 256;

    private final int maxBytes;

    /** The size of the last response of each API, as a guess for the next. Races only make a guess worse. */
    private final int[] guesses = new int[ApiKeys.values().length];

    /** @param maxBytes the limit for a response, without the records that stay in their files */
    public ResponseEncoder(long maxBytes) {
        this.maxBytes = (int) Math.min(maxBytes, Integer.MAX_VALUE);
    }

    /**
     * Writes a response, without flushing. Nothing has been written when this throws.
     *
     * @return the size of the response without its length, bytes
     * @throws RuntimeException when the response is too large, cannot be written in this version, which is a bug of its
     *     handler, or when its records have left their file
     */
    public int write(Channel channel, ResponseHeader header, ApiMessage body, short version, UnsentResponses unsent) {
        int api = ApiKeys.forId(body.apiKey()).ordinal();
        ByteBuf buffer = channel.alloc().ioBuffer(Math.max(guesses[api], MIN_GUESS_BYTES), maxBytes);
        ResponseWriter writer = new ResponseWriter(buffer);
        boolean written = false;
        try {
            buffer.writeInt(0);
            header.write(writer);
            body.write(writer, version);
            written = true;
        } finally {
            if (!written) {
                buffer.release();
            }
        }
        int bytes = buffer.readableBytes();
        guesses[api] = Math.min(bytes, MAX_GUESS_BYTES);
        if (writer.fileBytes() > 0) {
            // The buffer stays until the client has read the files, and the guess may have been far too large.
            buffer.capacity(buffer.writerIndex());
        }
        int frameBytes = Math.addExact(bytes - LENGTH_BYTES, writer.fileBytes());
        buffer.setInt(buffer.readerIndex(), frameBytes);
        unsent.add(writer.elements() * HEAP_PER_ELEMENT, buffer.capacity());
        writer.writeTo(channel);
        return frameBytes;
    }
}
