package io.barnabas.schema;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Remembers values up to a limited number or weight. The least recently used one is forgotten first. Thread-safe. */
public final class BoundedCache<K, V> {
    private static final int INITIAL_CAPACITY = 16;
    private static final float LOAD_FACTOR = 0.75f;

    @GuardedBy("this")
    private final Map<K, V> values = new LinkedHashMap<>(INITIAL_CAPACITY, LOAD_FACTOR, true);

    private final int maxSize;
    private final long maxWeight;
    private final ToLongFunction<V> weigher;

    @GuardedBy("this")
    private long weight;

    public BoundedCache(int maxSize) {
        this(maxSize, 0, value -> 0);
    }

    /**
     * @param maxWeight the limit for all values together, in the unit of the weigher. The newest value stays even if it
     *     is heavier
     */
    public BoundedCache(int maxSize, long maxWeight, ToLongFunction<V> weigher) {
        this.maxSize = maxSize;
        this.maxWeight = maxWeight;
        this.weigher = weigher;
    }

    /** The value, or null. */
    public synchronized V get(K key) {
        return values.get(key);
    }

    public synchronized void put(K key, V value) {
        V replaced = values.put(key, value);
        weight += weigher.applyAsLong(value) - (replaced == null ? 0 : weigher.applyAsLong(replaced));
        Iterator<V> eldest = values.values().iterator();
        while (values.size() > maxSize || (weight > maxWeight && values.size() > 1)) {
            weight -= weigher.applyAsLong(eldest.next());
            eldest.remove();
        }
    }
}
