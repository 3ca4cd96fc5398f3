package io.barnabas.coordinator.common;

import io.barnabas.common.protocol.ApiMessage;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One record of a coordinator's topic. On disk, key and value start with their version in two bytes, like in Kafka. The
 * key's version identifies the type of the record.
 *
 * @param key what the record is about
 * @param keyVersion the type of the record, 0 to 32767
 * @param value the new state of the key; null for a tombstone, which deletes the key
 * @param valueVersion the value's version; 0 for a tombstone
 */
public record CoordinatorRecord(ApiMessage key, short keyVersion, @Nullable ApiMessage value, short valueVersion) {
    public CoordinatorRecord {
        Objects.requireNonNull(key);
    }

    /** The tombstone of a key. */
    public static CoordinatorRecord tombstone(ApiMessage key, short keyVersion) {
        return new CoordinatorRecord(key, keyVersion, null, (short) 0);
    }

    public boolean isTombstone() {
        return value == null;
    }
}
