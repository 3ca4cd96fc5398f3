package io.barnabas.tests.contract;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.protocol.types.Schema;

/** Finds Kafka's class for each of our message classes, serializes its messages, and converts our messages to Kafka's. */
final class KafkaMessages {
    private static final List<String> PACKAGES = List.of(
            "org.apache.kafka.common.message.",
            "org.apache.kafka.coordinator.group.generated.",
            "org.apache.kafka.coordinator.share.generated.",
            "org.apache.kafka.coordinator.transaction.generated.");

    /** The fields of Kafka 4 that we have added to messages of 3.9. */
    private static final List<String> ADDED_FIELDS = List.of(
            "EndTxnResponseData.ProducerId",
            "EndTxnResponseData.ProducerEpoch",
            "WritableTxnMarker.TransactionVersion");

    private KafkaMessages() {}

    /** Kafka's class of the same name as one of ours, nested or not. */
    static Class<?> classFor(Class<?> ours) {
        String name = ours.getName().substring(ours.getPackageName().length() + 1);
        for (String candidate : PACKAGES) {
            try {
                return Class.forName(candidate + name);
            } catch (ClassNotFoundException e) {
                // The next package may have it.
            }
        }
        throw new AssertionError("Kafka has no class " + name);
    }

    static Message create(Class<?> ours) {
        return (Message) Reflection.create(classFor(ours));
    }

    /** The schema of one version, or null where Kafka has none. */
    static Schema schema(Class<?> ours, short version) {
        try {
            Schema[] schemas = (Schema[]) classFor(ours).getField("SCHEMAS").get(null);
            return version < schemas.length ? schemas[version] : null;
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    static byte[] write(Message message, short version) {
        ObjectSerializationCache cache = new ObjectSerializationCache();
        int size = message.size(cache, version);
        ByteBuffer buffer = ByteBuffer.allocate(size);
        message.write(new ByteBufferAccessor(buffer), cache, version);
        if (buffer.hasRemaining()) {
            throw new AssertionError("Kafka wrote less than it said");
        }
        return buffer.array();
    }

    static Message read(Class<?> ours, byte[] bytes, short version) {
        Message message = create(ours);
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        message.read(new ByteBufferAccessor(buffer), version);
        if (buffer.hasRemaining()) {
            throw new AssertionError("Kafka left " + buffer.remaining() + " bytes of " + ours.getSimpleName());
        }
        return message;
    }

    /** The JSON form in Kafka's request log. */
    static JsonNode json(Message message, short version) {
        Class<?> type = message.getClass();
        try {
            return (JsonNode) Class.forName(type.getName() + "JsonConverter")
                    .getMethod("write", type, short.class, boolean.class)
                    .invoke(null, message, version, false);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    /** Converts one of our messages to Kafka's class. */
    static Message mirror(io.barnabas.common.protocol.Message ours) {
        Class<?> type = classFor(ours.getClass());
        Message mirror = (Message) Reflection.create(type);
        for (Reflection.Property property : Reflection.properties(ours.getClass())) {
            String field = ours.getClass().getSimpleName() + "." + property.name();
            if (!Release.IS_KAFKA_4 && ADDED_FIELDS.contains(field)) {
                continue;
            }
            boolean renamed = Release.IS_KAFKA_4 && field.equals("TxnOffsetCommitRequestData.GenerationId");
            Method setter = Reflection.setter(type, renamed ? "GenerationIdOrMemberEpoch" : property.name());
            Object value = convert(property.get(ours), setter.getParameterTypes()[0]);
            Reflection.invoke(setter, mirror, value);
        }
        ours.unknownTaggedFields()
                .forEach(field -> mirror.unknownTaggedFields().add(new RawTaggedField(field.tag(), field.data())));
        return mirror;
    }

    private static Object convert(Object value, Class<?> wanted) {
        if (value instanceof io.barnabas.common.Uuid uuid) {
            return new org.apache.kafka.common.Uuid(uuid.mostSignificantBits(), uuid.leastSignificantBits());
        }
        if (value instanceof io.barnabas.common.record.MemoryRecords records) {
            return records(records.buffer());
        }
        if (value instanceof io.barnabas.common.protocol.Message message) {
            return mirror(message);
        }
        if (value instanceof List<?> list) {
            Collection<Object> collection = newCollection(wanted);
            list.forEach(element -> collection.add(convert(element, Object.class)));
            return collection;
        }
        return value;
    }

    /** Kafka 4 has moved the class. */
    private static Object records(ByteBuffer bytes) {
        String name = "org.apache.kafka.common.record." + (Release.IS_KAFKA_4 ? "internal." : "") + "MemoryRecords";
        try {
            return Class.forName(name)
                    .getMethod("readableRecords", ByteBuffer.class)
                    .invoke(null, bytes);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    @SuppressWarnings("unchecked")
    private static Collection<Object> newCollection(Class<?> wanted) {
        if (wanted == List.class) {
            return new ArrayList<>();
        }
        try {
            Constructor<?> constructor = wanted.getConstructor();
            return (Collection<Object>) constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }
}
