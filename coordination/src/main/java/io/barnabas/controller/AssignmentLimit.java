package io.barnabas.controller;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.metadata.ReplicaAssignment;
import java.util.Map;
import java.util.Optional;

/** The store's limit for the size of a topic's assignment, which grows while replicas move. */
@FunctionalInterface
public interface AssignmentLimit {
    /** Returns the error for the client if the store cannot hold these partitions of a topic. */
    Optional<ApiException> refusal(String topic, Map<Integer, ReplicaAssignment> partitions);
}
