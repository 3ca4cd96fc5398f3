package io.barnabas.feature.audit;

import io.barnabas.common.protocol.Errors;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The errors of the partitions in a response. */
final class PartitionErrors {
    private final Map<String, Map<Integer, Short>> byTopic = new HashMap<>();
    private final short ofRequest;

    PartitionErrors() {
        this(Errors.NONE.code());
    }

    /** @param ofRequest the error of the request as a whole */
    PartitionErrors(short ofRequest) {
        this.ofRequest = ofRequest;
    }

    void put(String topic, int partition, short error) {
        byTopic.computeIfAbsent(topic, name -> new HashMap<>()).merge(partition, error, Changes::successFirst);
    }

    /** Returns null if the response says nothing about the partition. */
    @Nullable
    Short of(String topic, int partition) {
        Short error = byTopic.getOrDefault(topic, Map.of()).get(partition);
        return error != null || ofRequest == Errors.NONE.code() ? error : Short.valueOf(ofRequest);
    }
}
