package io.barnabas.server.network.response;

import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.Records;
import io.barnabas.storage.encryption.EncryptedChannel;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Writes a response into one buffer and notes where in it the parts of files belong. For one response. */
final class ResponseWriter extends MessageWriter {
    /**
     * The most bytes of files that one response copies into its buffer. For a reader at the end of the log that costs less than sendfile
     * and two more writes. What is copied takes memory until the reader has read it.
     */
    static final int MAX_COPIED_BYTES = 64 * 1024;

    private record FilePart(int index, FileRecords records) {}

    private List<FilePart> parts = List.of();
    private int fileBytes;
    private int copiedBytes;

    ResponseWriter(ByteBuf buffer) {
        super(buffer);
    }

    /** Bytes that are not in the buffer but in files. */
    int fileBytes() {
        return fileBytes;
    }

    /** Hands the buffer and the parts of files to the channel, in order, without flushing. */
    void writeTo(Channel channel) {
        ByteBuf buffer = buffer();
        for (FilePart part : parts) {
            int bytes = part.index - buffer.readerIndex();
            if (bytes > 0) {
                channel.write(buffer.readRetainedSlice(bytes), channel.voidPromise());
            }
            FileRecords records = part.records;
            if (records.channel() instanceof EncryptedChannel
                    && channel.pipeline().get(FileChunker.class) == null) {
                channel.pipeline().addBefore("kafka", "files", new FileChunker(false));
            }
            channel.write(new SharedFileRegion(records), channel.voidPromise());
        }
        if (buffer.isReadable()) {
            channel.write(buffer, channel.voidPromise());
        } else {
            buffer.release();
        }
    }

    @Override
    protected void appendRecords(Records records) {
        if (!(records instanceof FileRecords file)) {
            super.appendRecords(records);
        } else if (file.sizeInBytes() <= MAX_COPIED_BYTES - copiedBytes) {
            copiedBytes += file.sizeInBytes();
            copy(file);
        } else {
            if (parts.isEmpty()) {
                parts = new ArrayList<>(4);
            }
            parts.add(new FilePart(buffer().writerIndex(), file));
            fileBytes = Math.addExact(fileBytes, file.sizeInBytes());
        }
    }

    private void copy(FileRecords file) {
        long position = file.position();
        int remaining = file.sizeInBytes();
        try {
            while (remaining > 0) {
                int read = buffer().writeBytes(file.channel(), position, remaining);
                if (read < 0) {
                    // The log was closed or truncated after the read, as during a shutdown. The client retries.
                    throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
                }
                position += read;
                remaining -= read;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
