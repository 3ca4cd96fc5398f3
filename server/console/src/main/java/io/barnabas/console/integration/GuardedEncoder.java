package io.barnabas.console.integration;

import io.barnabas.common.SchemaEncoder;
import io.barnabas.common.record.SchemaId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;

/** An encoder that does not take the schema of a stored message if it {@linkplain SchemaOwners belongs to others}. */
record GuardedEncoder(SchemaEncoder encoder, SchemaOwners owners) implements SchemaEncoder {
    @Override
    public Encoded encode(String topic, boolean isKey, byte[] example, String json) {
        return encoder.encode(topic, isKey, checked(topic, isKey, example), json);
    }

    @Override
    public String suggest(String topic, boolean isKey, byte[] example) {
        return encoder.suggest(topic, isKey, checked(topic, isKey, example));
    }

    @Override
    public Editable edit(String topic, boolean isKey, byte[] data) {
        return encoder.edit(topic, isKey, checked(topic, isKey, data));
    }

    /** It shows no fields. */
    @Override
    public boolean checkUnencrypted(String topic, boolean isKey, List<byte[]> examples) {
        return encoder.checkUnencrypted(topic, isKey, examples);
    }

    /** It decodes only versions of the topic's own subject. */
    @Override
    public Function<byte[], Encoded> checker(String topic, boolean isKey) {
        return encoder.checker(topic, isKey);
    }

    private byte[] checked(String topic, boolean isKey, byte[] data) {
        SchemaId id = data == null ? null : SchemaId.read(ByteBuffer.wrap(data));
        try {
            if (id != null && owners.isForeign(id, topic + (isKey ? "-key" : "-value"))) {
                throw new IllegalArgumentException(
                        "The stored data has schema " + id + ", but " + SchemaOwners.FOREIGN + ".");
            }
            return data;
        } catch (IOException e) {
            throw new IllegalStateException("The schema registry does not answer, or has failed.", e);
        }
    }
}
