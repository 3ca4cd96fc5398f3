package io.barnabas.metadata;

import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.protocol.RawTaggedField;
import io.barnabas.common.protocol.UnsupportedVersionException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * An UpdateMetadata request that is encoded once for many brokers. Their requests differ only in the broker epoch, which
 * ends a short head, and share all bytes after it. Nobody may change the arrays.
 */
public final class EncodedUpdateMetadata implements ApiMessage {
    /** The first version with the flag {@code IsKRaftController}, which precedes the broker epoch. */
    private static final short KRAFT_FLAG_VERSION = 8;

    private final short version;
    private final byte[] head;
    private final byte[] shared;

    private EncodedUpdateMetadata(short version, byte[] head, byte[] shared) {
        this.version = version;
        this.head = head;
        this.shared = shared;
    }

    /**
     * Encodes a request.
     *
     * @param version 5 or later, because older ones have no broker epoch
     */
    static EncodedUpdateMetadata of(UpdateMetadataRequestData request, short version) {
        byte[] body = MessageWriter.toBytes(writer -> request.write(writer, version));
        int headBytes = 2 * Integer.BYTES + (version >= KRAFT_FLAG_VERSION ? 1 : 0) + Long.BYTES;
        return new EncodedUpdateMetadata(
                version, Arrays.copyOf(body, headBytes), Arrays.copyOfRange(body, headBytes, body.length));
    }

    /** The same request for the broker with this epoch. */
    public EncodedUpdateMetadata withBrokerEpoch(long brokerEpoch) {
        byte[] own = head.clone();
        ByteBuffer.wrap(own).putLong(own.length - Long.BYTES, brokerEpoch);
        return new EncodedUpdateMetadata(version, own, shared);
    }

    public byte[] head() {
        return head;
    }

    public byte[] shared() {
        return shared;
    }

    /** Returns the request as its receiver reads it. */
    public UpdateMetadataRequestData decode() {
        ByteBuffer body = ByteBuffer.allocate(head.length + shared.length)
                .put(head)
                .put(shared)
                .flip();
        UpdateMetadataRequestData request = new UpdateMetadataRequestData();
        request.read(new MessageReader(body), version);
        return request;
    }

    @Override
    public short apiKey() {
        return ApiKeys.UPDATE_METADATA.id;
    }

    @Override
    public short lowestSupportedVersion() {
        return version;
    }

    @Override
    public short highestSupportedVersion() {
        return version;
    }

    @Override
    public void read(MessageReader reader, short readVersion) {
        throw new UnsupportedOperationException("An encoded request is immutable");
    }

    @Override
    public void write(MessageWriter writer, short writeVersion) {
        if (writeVersion != version) {
            throw UnsupportedVersionException.onWrite("EncodedUpdateMetadata", writeVersion);
        }
        writer.writeEncoded(head);
        writer.writeEncoded(shared);
    }

    @Override
    public List<RawTaggedField> unknownTaggedFields() {
        return List.of();
    }
}
