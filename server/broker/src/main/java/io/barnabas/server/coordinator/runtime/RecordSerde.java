package io.barnabas.server.coordinator.runtime;

import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.common.protocol.UnsupportedVersionException;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;

/** Serializes and deserializes a coordinator's records. Key and value are each two bytes of version, then the message. */
public final class RecordSerde {
    /** The message to read a key or a value into. */
    @FunctionalInterface
    public interface Schema {
        /** Returns an empty message, or null if the key's version is unknown. */
        ApiMessage newMessage(short keyVersion);
    }

    private static final int INITIAL_BYTES = 256;

    private final Schema keys;
    private final Schema values;

    /**
     * @param keys the schemas of the keys, by key version
     * @param values the schemas of the values, also by key version, because that identifies the type of a record
     */
    public RecordSerde(Schema keys, Schema values) {
        this.keys = keys;
        this.values = values;
    }

    /** The key's bytes. */
    public ByteBuffer writeKey(CoordinatorRecord record) {
        return write(record.keyVersion(), record.key(), fieldsVersion(record.key(), record.keyVersion()));
    }

    /** The value's bytes, null for a tombstone. */
    public ByteBuffer writeValue(CoordinatorRecord record) {
        return record.isTombstone() ? null : write(record.valueVersion(), record.value(), record.valueVersion());
    }

    /**
     * Returns the version of a key's fields. In the specifications of Kafka 4, the number in front of a key is only its type, and the
     * fields have version 0.
     */
    private static short fieldsVersion(ApiMessage key, short type) {
        return key.apiKey() == type ? 0 : type;
    }

    private static ByteBuffer write(short prefix, ApiMessage message, short version) {
        ByteBuf out = Unpooled.buffer(INITIAL_BYTES);
        out.writeShort(prefix);
        message.write(new MessageWriter(out), version);
        return out.nioBuffer();
    }

    /**
     * The version of a key, which is its type.
     *
     * @throws SchemaException if the key is null or shorter than two bytes
     */
    public static short keyVersion(ByteBuffer key) {
        if (key == null || key.remaining() < Short.BYTES) {
            throw new SchemaException("A record without a key, or with one too short to have a version");
        }
        return key.getShort(key.position());
    }

    /**
     * Reads a record. The buffers' positions are left alone.
     *
     * @return null if the type is unknown
     * @throws SchemaException if key or value do not match their version
     */
    public CoordinatorRecord read(ByteBuffer key, ByteBuffer value) {
        short keyVersion = keyVersion(key);
        ApiMessage keyMessage = keys.newMessage(keyVersion);
        if (keyMessage == null) {
            return null;
        }
        readInto(keyMessage, key, true);
        if (value == null) {
            return CoordinatorRecord.tombstone(keyMessage, keyVersion);
        }
        ApiMessage valueMessage = values.newMessage(keyVersion);
        short valueVersion = readInto(valueMessage, value, false);
        return new CoordinatorRecord(keyMessage, keyVersion, valueMessage, valueVersion);
    }

    private static short readInto(ApiMessage message, ByteBuffer bytes, boolean isKey) {
        String what = isKey ? "key" : "value";
        if (bytes.remaining() < Short.BYTES) {
            throw new SchemaException("A record's " + what + " of " + bytes.remaining() + " bytes has no version");
        }
        MessageReader reader = new MessageReader(bytes);
        short version = reader.readShort("version");
        try {
            message.read(reader, isKey ? fieldsVersion(message, version) : version);
        } catch (UnsupportedVersionException e) {
            throw new SchemaException("A record's " + what + " has version " + version + ", which is not known");
        }
        return version;
    }
}
