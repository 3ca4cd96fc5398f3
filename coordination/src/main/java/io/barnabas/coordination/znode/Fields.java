package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.common.NewerFormatException;
import io.barnabas.common.TopicPartition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads the fields of a znode's JSON object. Its errors name the znode and the missing or invalid field. */
final class Fields {
    private final String path;
    private final Map<String, Object> object;

    private Fields(String path, Map<String, Object> object) {
        this.path = path;
        this.object = object;
    }

    static Fields of(String path, byte @Nullable [] data) {
        return new Fields(path, Json.object(data, path));
    }

    /**
     * Reads a znode below {@link BarnabasZNode#PATH}. All their formats have version 1.
     *
     * @throws NewerFormatException if the znode has a higher version
     */
    static Fields ofBarnabas(String path, byte @Nullable [] data) {
        Fields fields = of(path, data);
        int version = fields.integer("version", 1);
        if (version > 1) {
            throw new NewerFormatException(path, version);
        }
        return fields;
    }

    boolean has(String name) {
        return object.get(name) != null;
    }

    /** A number, also one written as text, as Kafka writes time stamps. */
    long number(String name) {
        return number(object.get(name), name);
    }

    int integer(String name) {
        return integer(object.get(name), name);
    }

    int integer(String name, int absent) {
        return has(name) ? integer(name) : absent;
    }

    boolean flag(String name) {
        if (object.get(name) instanceof Boolean flag) {
            return flag;
        }
        throw unreadable(name);
    }

    String text(String name) {
        if (object.get(name) instanceof String text) {
            return text;
        }
        throw unreadable(name);
    }

    List<Integer> integers(String name) {
        return integers(object.get(name), name);
    }

    List<String> texts(String name) {
        if (!(object.get(name) instanceof List<?> list)) {
            throw unreadable(name);
        }
        return list.stream().map(Object::toString).toList();
    }

    /** A list of objects; empty when it is not there. */
    List<Fields> objects(String name) {
        List<Fields> objects = new ArrayList<>();
        if (object.get(name) instanceof List<?> list) {
            for (Object element : list) {
                objects.add(element(name, element));
            }
        } else if (has(name)) {
            throw unreadable(name);
        }
        return objects;
    }

    private Fields element(String name, Object element) {
        if (!(element instanceof Map<?, ?> map)) {
            throw unreadable(name);
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        map.forEach((key, value) -> fields.put(key.toString(), value));
        return new Fields(path, fields);
    }

    /** An object whose values are texts. */
    Map<String, String> textMap(String name) {
        if (!(object.get(name) instanceof Map<?, ?> map)) {
            throw unreadable(name);
        }
        Map<String, String> texts = new LinkedHashMap<>();
        map.forEach((key, value) -> texts.put(key.toString(), value == null ? null : value.toString()));
        return texts;
    }

    /** An object whose keys are numbers and whose values are lists of numbers; empty when it is not there. */
    Map<Integer, List<Integer>> integerLists(String name) {
        Map<Integer, List<Integer>> lists = new LinkedHashMap<>();
        namedIntegerLists(name).forEach((key, list) -> lists.put(Integer.valueOf(key), list));
        return lists;
    }

    /** An object whose values are lists of numbers; empty when it is not there. */
    Map<String, List<Integer>> namedIntegerLists(String name) {
        Map<String, List<Integer>> lists = new LinkedHashMap<>();
        if (object.get(name) instanceof Map<?, ?> map) {
            map.forEach((key, value) -> lists.put(key.toString(), integers(value, name)));
        } else if (has(name)) {
            throw unreadable(name);
        }
        return lists;
    }

    /** An object that {@link #byTopic} has made; empty when it is not there. */
    Set<TopicPartition> partitions(String name) {
        Set<TopicPartition> partitions = new HashSet<>();
        namedIntegerLists(name)
                .forEach(
                        (topic, indexes) -> indexes.forEach(index -> partitions.add(new TopicPartition(topic, index))));
        return partitions;
    }

    static Map<String, List<Integer>> byTopic(Set<TopicPartition> partitions) {
        Map<String, List<Integer>> byTopic = new TreeMap<>();
        new TreeSet<>(partitions)
                .forEach(partition -> byTopic.computeIfAbsent(partition.topic(), topic -> new ArrayList<>())
                        .add(partition.partition()));
        return byTopic;
    }

    private List<Integer> integers(@Nullable Object value, String name) {
        if (!(value instanceof List<?> list)) {
            throw unreadable(name);
        }
        List<Integer> integers = new ArrayList<>(list.size());
        list.forEach(element -> integers.add(integer(element, name)));
        return integers;
    }

    private int integer(@Nullable Object value, String name) {
        long number = number(value, name);
        if (number != (int) number) {
            throw unreadable(name);
        }
        return (int) number;
    }

    private long number(@Nullable Object value, String name) {
        if (value instanceof Number number) {
            return number.longValue();
        }
        try {
            if (value instanceof String text) {
                return Long.parseLong(text);
            }
        } catch (NumberFormatException e) {
            throw unreadable(name);
        }
        throw unreadable(name);
    }

    private IllegalArgumentException unreadable(String name) {
        return new IllegalArgumentException(path + ": field " + name + " is missing or unreadable in " + object);
    }
}
