package io.barnabas.feature.group.rules.classic;

/**
 * The state of a group.
 *
 * <pre>
 *            first member joins             all have joined, or time is up
 *   Empty ----------------------> Preparing -------------------------------> Completing
 *     ^                           Rebalance <------------------------------- Rebalance
 *     |                             |  ^        a member comes, goes,           |
 *     |    nobody has joined        |  |        or has new metadata             | the leader's assignment
 *     +-----------------------------+  +------------------------- Stable <------+ is committed
 *
 *   Empty -- deleted, or nothing is left --> Dead <-- the coordinator moves away -- any
 * </pre>
 *
 * How a group answers its members' requests. A request with a wrong member id or generation gets an error first.
 *
 * <pre>
 *                        JoinGroup                SyncGroup              Heartbeat              OffsetCommit
 *   Empty                starts a rebalance       UNKNOWN_MEMBER_ID      UNKNOWN_MEMBER_ID      accepted without generation
 *   PreparingRebalance   waits for the others     REBALANCE_IN_PROGRESS  REBALANCE_IN_PROGRESS  accepted
 *   CompletingRebalance  the generation again (1) waits for the leader   NONE                   REBALANCE_IN_PROGRESS
 *   Stable               the generation again (2) the assignment         NONE                   accepted
 *   Dead                 UNKNOWN_MEMBER_ID        COORDINATOR_NOT_AVAILABLE for the others
 * </pre>
 *
 * (1) New members and new metadata start another rebalance. (2) So does the leader.
 */
enum ClassicGroupState {
    EMPTY("Empty"),
    PREPARING_REBALANCE("PreparingRebalance"),
    COMPLETING_REBALANCE("CompletingRebalance"),
    STABLE("Stable"),
    DEAD("Dead");

    private final String text;

    ClassicGroupState(String text) {
        this.text = text;
    }

    boolean canRebalance() {
        return this == EMPTY || this == STABLE || this == COMPLETING_REBALANCE;
    }

    boolean canFollow(ClassicGroupState previous) {
        return switch (this) {
            case EMPTY, COMPLETING_REBALANCE -> previous == PREPARING_REBALANCE;
            case PREPARING_REBALANCE -> previous.canRebalance();
            case STABLE -> previous == COMPLETING_REBALANCE;
            case DEAD -> true;
        };
    }

    /** The name as Kafka's protocol and tools spell it. */
    @Override
    public String toString() {
        return text;
    }
}
