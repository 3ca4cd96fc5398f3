package io.barnabas.server.handler;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Message;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.protocol.UnsupportedVersionException;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.record.Records;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds requests of any API from the classes that are generated from its specification. */
final class FilledRequests {
    /** The name of every topic, group and other resource in a request. */
    static final String NAME = "t";

    private static final String LONGEST_NAME = "n".repeat(Short.MAX_VALUE);

    /** In the APIs for settings. Unlike topics, groups have settings under any name. */
    private static final Byte GROUP = 32;

    private static final List<String> PARTITION_FIELDS = List.of("partition", "partitionIndex", "index");

    static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = Stream.of(type.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .filter(field -> !field.getName().equals("unknownTaggedFields"))
                    .toList();
            fields.forEach(field -> field.setAccessible(true));
            return fields;
        }
    };

    /** The ways to fill an array. */
    enum Shape {
        /** The same existing resource again and again. */
        REPEATED,
        /** The same with null for the element's arrays, which often means all. */
        REPEATED_FOR_ALL,
        DISTINCT,
        /** Distinct elements, and the longest text in all fields around them. */
        UNDER_LONG_NAMES,
        /** Few elements with the longest text. */
        LONG_ELEMENTS
    }

    /** A field of one struct of the request. */
    record Slot(Object struct, Field field) {
        Object get() {
            return unchecked(() -> field.get(struct));
        }

        void set(Object value) {
            unchecked(() -> {
                field.set(struct, value);
                return value;
            });
        }

        boolean is(Class<?> type) {
            return field.getType() == type;
        }

        @Override
        public String toString() {
            return struct.getClass().getSimpleName() + "." + field.getName();
        }
    }

    private final ApiMessage request;
    private final short version;
    private final Uuid topicId;
    private final List<Slot> arrays = new ArrayList<>();
    private final List<Slot> texts = new ArrayList<>();

    /** A request with one element in each array that this version has. */
    FilledRequests(ApiKeys api, short version, Uuid topicId) {
        this.request = ApiMessages.newRequest(api);
        this.version = version;
        this.topicId = topicId;
        fill(request);
    }

    List<Slot> arrays() {
        return arrays;
    }

    byte[] encode() {
        return MessageWriter.toBytes(writer -> request.write(writer, version));
    }

    /** Makes every text as long as possible. */
    FilledRequests withLongNames() {
        texts.forEach(text -> text.set(LONGEST_NAME));
        return this;
    }

    /** Fills one of the {@link #arrays}. */
    FilledRequests with(Slot array, Shape shape, int count) {
        Object sample = ((List<?>) array.get()).get(0);
        if (shape == Shape.REPEATED_FOR_ALL) {
            slots(sample).filter(slot -> slot.is(List.class)).forEach(slot -> trySet(slot, null));
        }
        if (shape == Shape.UNDER_LONG_NAMES) {
            texts.removeAll(descendants(sample).toList());
            withLongNames();
        }
        String prefix = shape == Shape.LONG_ELEMENTS ? LONGEST_NAME.substring(10) : NAME;
        array.set(
                shape == Shape.REPEATED || shape == Shape.REPEATED_FOR_ALL
                        ? Collections.nCopies(count, sample)
                        : IntStream.range(0, count)
                                .mapToObj(i -> distinct(sample, i, prefix))
                                .toList());
        return this;
    }

    private void fill(Object struct) {
        for (Slot slot : slots(struct).toList()) {
            if (slot.is(List.class)) {
                ParameterizedType list = (ParameterizedType) slot.field().getGenericType();
                Object element = sample((Class<?>) list.getActualTypeArguments()[0], "");
                if (trySet(slot, List.of(element))) {
                    arrays.add(slot);
                    fill(element);
                }
            } else if (slot.get() instanceof Message nested) {
                fill(nested);
            } else {
                Object value = sample(slot.field().getType(), slot.field().getName());
                if (value != null && trySet(slot, value) && value instanceof String) {
                    texts.add(slot);
                }
            }
        }
    }

    /** Returns null for a field that keeps its default. */
    private Object sample(Class<?> type, String name) {
        if (type == Records.class) {
            RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE);
            batch.append(0, null, ByteBuffer.allocate(1));
            return batch.build();
        }
        if (Message.class.isAssignableFrom(type)) {
            return unchecked(() -> type.getConstructor().newInstance());
        }
        return switch (type.getSimpleName()) {
            case "String" -> NAME;
            case "Uuid" -> topicId;
            case "Integer" -> 0;
            case "Long" -> 0L;
            case "Byte" -> (byte) 2;
            // A topic, in the APIs for settings and ACLs.
            case "byte" -> name.startsWith("resourceType") ? (Object) (byte) 2 : null;
            case "short" -> name.equals("acks") ? (Object) (short) 1 : null;
            default -> null;
        };
    }

    /** Returns whether this version has the field, and allows the value. */
    private boolean trySet(Slot slot, Object value) {
        Object before = slot.get();
        int sizeBefore = encode().length;
        slot.set(value);
        try {
            if (encode().length != sizeBefore || !(slot.is(List.class) || slot.is(String.class))) {
                return true;
            }
        } catch (UnsupportedVersionException | NullPointerException e) {
            // The value is taken back below, like one that this version ignores.
        }
        slot.set(before);
        return false;
    }

    private Object distinct(Object sample, int index, String prefix) {
        if (!(sample instanceof Message)) {
            return switch (sample.getClass().getSimpleName()) {
                case "String" -> prefix + index;
                case "Integer" -> index;
                case "Long" -> (long) index;
                case "Uuid" -> new Uuid(1, index);
                default -> sample;
            };
        }
        Object copy = unchecked(() -> sample.getClass().getConstructor().newInstance());
        slots(sample).forEach(slot -> {
            Object value = slot.get();
            boolean isName = (value instanceof String text && text.startsWith(NAME))
                    || (value instanceof Uuid id && !id.equals(Uuid.ZERO_UUID))
                    || (slot.is(int.class)
                            && PARTITION_FIELDS.contains(slot.field().getName()));
            Object other = slot.field().getName().equals("resourceType") ? GROUP : value;
            new Slot(copy, slot.field()).set(isName ? distinct(value, index, prefix) : other);
        });
        return copy;
    }

    /** The number of filled arrays in a sample. */
    static int nestedElements(Object sample) {
        return (int) descendants(sample)
                .filter(slot -> slot.get() instanceof List<?> list && !list.isEmpty())
                .count();
    }

    private static Stream<Slot> descendants(Object value) {
        return value instanceof List<?> list
                ? list.stream().flatMap(FilledRequests::descendants)
                : slots(value).flatMap(slot -> Stream.concat(Stream.of(slot), descendants(slot.get())));
    }

    /** The fields of a struct; none for any other value. */
    static Stream<Slot> slots(Object value) {
        return value instanceof Message
                ? FIELDS.get(value.getClass()).stream().map(field -> new Slot(value, field))
                : Stream.empty();
    }

    private interface Reflective {
        Object call() throws ReflectiveOperationException;
    }

    private static Object unchecked(Reflective call) {
        try {
            return call.call();
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }
}
