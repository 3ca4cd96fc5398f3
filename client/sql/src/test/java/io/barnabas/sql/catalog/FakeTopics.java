package io.barnabas.sql.catalog;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Topics that exist only as samples. */
public final class FakeTopics implements Topics {
    final Map<String, List<byte[]>> values = new TreeMap<>();
    final List<String> sampled = new ArrayList<>();

    public void add(String topic, String value) {
        values.computeIfAbsent(topic, name -> new ArrayList<>()).add(value.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Set<String> names() {
        return values.keySet();
    }

    @Override
    public List<byte[]> sample(String topic) {
        sampled.add(topic);
        return List.copyOf(values.get(topic));
    }

    @Override
    public void create(String topic) {
        values.put(topic, new ArrayList<>());
    }

    @Override
    public void close() {
        values.clear();
    }
}
