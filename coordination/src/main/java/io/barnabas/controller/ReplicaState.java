package io.barnabas.controller;

/**
 * The progress of deleting one replica. Replicas of other topics have none of these states.
 *
 * <pre>
 *   (none) -- StopReplica sent --> DELETION_STARTED -- broker says done --> DELETION_SUCCESSFUL
 *   DELETION_STARTED -- broker fails, or says it cannot --> DELETION_INELIGIBLE -- broker or disk is back --> (none)
 * </pre>
 */
public enum ReplicaState {
    DELETION_STARTED,
    DELETION_SUCCESSFUL,
    DELETION_INELIGIBLE
}
