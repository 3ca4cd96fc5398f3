package io.barnabas.feature.search;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Json;
import io.barnabas.common.Quantities;
import io.barnabas.common.message.TransactionLogValue;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.common.search.DecodedField;
import io.barnabas.common.search.Message.Field;
import io.barnabas.common.search.MessageDecoder;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.group.rules.common.GroupRecords;
import io.barnabas.feature.transaction.rules.TransactionRecords;
import io.barnabas.feature.transaction.rules.TransactionState;
import io.barnabas.server.coordinator.runtime.RecordSerde;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Converts a key or value of the coordinators' topics to JSON, with the field names of Kafka's specifications. */
public final class CoordinatorJson {
    /** A value can take one byte in a record, and a hundred in the heap. */
    private static final int MAX_VALUES = 100_000;

    private static final Map<String, RecordSerde> SERDES = Map.of(
            InternalTopics.GROUP_METADATA, new RecordSerde(GroupRecords::newKey, GroupRecords::newValue),
            InternalTopics.TRANSACTION_STATE,
                    new RecordSerde(TransactionRecords::newKey, TransactionRecords::newValue));

    private int values;

    private CoordinatorJson() {}

    /** The decoder of a topic for a {@link MessageDecoder}; null if the topic is not a coordinator's. */
    public static BiFunction<Field, Field, DecodedField> of(String topic) {
        return SERDES.containsKey(topic) ? (key, value) -> decode(topic, key, value) : null;
    }

    /** @param value null to decode the key. A value needs its key, which has the type of the record */
    private static DecodedField decode(String topic, Field key, Field value) {
        Field field = value == null ? key : value;
        if (field.size() < 0 || field.isCut()) {
            return DecodedField.undecoded(field, "");
        }
        try {
            CoordinatorRecord record = SERDES.get(topic)
                    .read(ByteBuffer.wrap(key.bytes()), value == null ? null : ByteBuffer.wrap(value.bytes()));
            if (record == null) {
                return DecodedField.undecoded(field, "unknown type of record");
            }
            Map<String, Object> json = new CoordinatorJson().fields(value == null ? record.key() : record.value());
            if (value == null) {
                json.put("type", record.key().getClass().getSimpleName().replaceFirst("Key$", ""));
            } else if (record.value() instanceof TransactionLogValue transaction) {
                TransactionState state = TransactionState.forId(transaction.transactionStatus());
                if (state != null) {
                    json.put("transactionStatus", state.displayName());
                }
            }
            return new DecodedField(field, Json.text(json), true, "");
        } catch (SchemaException e) {
            return DecodedField.undecoded(field, e.getMessage());
        }
    }

    /** A generated class has a package-private field and an accessor for each field of its specification. */
    private Map<String, Object> fields(Object struct) {
        Map<String, Object> json = new LinkedHashMap<>();
        for (var field : struct.getClass().getDeclaredFields()) {
            if (field.getModifiers() == 0) {
                try {
                    json.put(
                            field.getName(),
                            convert(struct.getClass().getMethod(field.getName()).invoke(struct)));
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException("Cannot read " + field, e);
                }
            }
        }
        return json;
    }

    private Object convert(Object value) {
        if (++values > MAX_VALUES) {
            throw new SchemaException("more than " + Quantities.count(MAX_VALUES, "value"));
        } else if (value instanceof List<?> list) {
            return list.stream().map(this::convert).toList();
        }
        return value instanceof io.barnabas.common.protocol.Message ? fields(value) : value;
    }
}
