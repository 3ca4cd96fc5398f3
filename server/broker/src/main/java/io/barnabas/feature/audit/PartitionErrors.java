package io.barnabas.feature.audit;

import io.barnabas.common.protocol.Errors;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The errors of the partitions in a response. A request may name a partition several times, with different values. Each mention then gets
 * its own result, so that a client cannot hide a change behind a second one that fails.
 */
final class PartitionErrors {
    private final Map<String, Map<Integer, Queue<Short>>> byTopic = new HashMap<>();
    private final short ofRequest;

    PartitionErrors() {
        this(Errors.NONE.code());
    }

    /** @param ofRequest the error of the request as a whole */
    PartitionErrors(short ofRequest) {
        this.ofRequest = ofRequest;
    }

    void put(String topic, int partition, short error) {
        byTopic.computeIfAbsent(topic, name -> new HashMap<>())
                .computeIfAbsent(partition, index -> new ArrayDeque<>(1))
                .add(error);
    }

    /** Returns the error of the partition's next mention, or null if the response says nothing about it. The last error is repeated. */
    @Nullable
    Short next(String topic, int partition) {
        Queue<Short> errors = byTopic.getOrDefault(topic, Map.of()).get(partition);
        if (errors == null) {
            return ofRequest == Errors.NONE.code() ? null : ofRequest;
        }
        return errors.size() > 1 ? errors.remove() : errors.element();
    }
}
