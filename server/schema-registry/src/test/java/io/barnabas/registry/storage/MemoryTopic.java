package io.barnabas.registry.storage;

import io.barnabas.registry.model.Subject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A topic without brokers. Another registry can write to it. */
public final class MemoryTopic implements Topic {
    private final List<Change> records = new ArrayList<>();
    private final Listener listener;
    private Runnable otherRegistry = () -> {};
    private int sequence;

    private MemoryTopic(Listener listener) {
        this.listener = listener;
        listener.onBeginning();
        listener.onEnd();
    }

    /** A store without brokers. */
    public static Store newStore() {
        return new Store(MemoryTopic::new, 1_000);
    }

    /** A store, and its topic as the first element of an array. */
    public static Store newStore(MemoryTopic[] created) {
        return new Store(
                listener -> {
                    created[0] = new MemoryTopic(listener);
                    return created[0];
                },
                1_000);
    }

    /** Compacts the topic, drops its tombstones, and reads it again as after a restart. */
    public void compactAndReload() {
        Map<String, Change> newest = new LinkedHashMap<>();
        for (Change record : records) {
            String key = new String(record.key(), StandardCharsets.UTF_8);
            newest.remove(key);
            newest.put(key, record);
        }
        records.clear();
        newest.values().stream().filter(record -> record.value() != null).forEach(records::add);
        listener.onBeginning();
        listener.onRecords(records);
        listener.onEnd();
    }

    /**
     * Appends a record as another registry would. A backtick is a quote inside a schema, and an apostrophe any other.
     */
    public void writeSchema(String subject, int id, String fields) {
        String value = "{'id':" + id + "," + fields + "}";
        write(List.of(new Change(
                Change.schemaKey(Subject.parse(subject), 1),
                fields == null
                        ? null
                        : value.replace('\'', '"').replace("`", "\\\"").getBytes(StandardCharsets.UTF_8))));
    }

    public List<Change> records() {
        return records;
    }

    /** Runs once, before the next append. */
    void beforeNextAppend(Runnable action) {
        otherRegistry = action;
    }

    void write(List<Change> changes) {
        records.addAll(changes);
        sequence += changes.size();
        listener.onRecords(changes);
    }

    @Override
    public void catchUp(long timeoutMs) {}

    @Override
    public ProducerSequence position() {
        return new ProducerSequence((short) 0, sequence);
    }

    @Override
    public boolean append(ProducerSequence position, List<Change> changes, long timeoutMs) {
        Runnable other = otherRegistry;
        otherRegistry = () -> {};
        other.run();
        if (position.sequence() != sequence) {
            return false;
        }
        write(changes);
        return true;
    }

    @Override
    public void close() {}
}
