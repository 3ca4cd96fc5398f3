package io.barnabas.registry.storage;

import java.util.ArrayList;
import java.util.List;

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
    static Store newStore(MemoryTopic[] created) {
        return new Store(
                listener -> {
                    created[0] = new MemoryTopic(listener);
                    return created[0];
                },
                1_000);
    }

    List<Change> records() {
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
