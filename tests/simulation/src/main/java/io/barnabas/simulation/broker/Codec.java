package io.barnabas.simulation.broker;

import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.Records;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/** Encodes and decodes messages with the production codec. */
public final class Codec {
    private static final int MAX_ELEMENTS = 10_000_000;

    private Codec() {}

    /** Copies records from files, where a broker would use sendfile. */
    private static final class CopyingWriter extends MessageWriter {
        CopyingWriter(ByteBuf buffer) {
            super(buffer);
        }

        @Override
        protected void appendRecords(Records records) {
            try {
                super.appendRecords(records instanceof FileRecords file ? file.toMemory() : records);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** @throws UncheckedIOException if the message has records in a file that cannot be read any more */
    public static byte[] encode(ApiMessage message, short version) {
        ByteBuf bytes = Unpooled.buffer();
        message.write(new CopyingWriter(bytes), version);
        return ByteBufUtil.getBytes(bytes);
    }

    public static ApiMessage decodeRequest(short apiKey, short version, byte[] bytes) {
        return decode(ApiMessages.newRequest(ApiKeys.forId(apiKey)), version, bytes);
    }

    public static ApiMessage decodeResponse(short apiKey, short version, byte[] bytes) {
        return decode(ApiMessages.newResponse(ApiKeys.forId(apiKey)), version, bytes);
    }

    private static ApiMessage decode(ApiMessage message, short version, byte[] bytes) {
        ByteBuf buffer = Unpooled.wrappedBuffer(ByteBuffer.wrap(bytes));
        message.read(new MessageReader(buffer, MAX_ELEMENTS), version);
        return message;
    }
}
