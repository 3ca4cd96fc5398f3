package io.barnabas.clients.admin;

import java.util.List;

/**
 * A partition whose replicas are being changed.
 *
 * @param replicas the current broker ids
 * @param addingReplicas the replicas that are being added
 * @param removingReplicas the replicas that are being removed
 */
public record PartitionReassignment(
        List<Integer> replicas, List<Integer> addingReplicas, List<Integer> removingReplicas) {}
