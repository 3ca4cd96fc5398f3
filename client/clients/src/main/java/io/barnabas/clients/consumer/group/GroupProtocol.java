package io.barnabas.clients.consumer.group;

import java.util.List;
import java.util.Map;

/** The protocol type and the assignors that the members of a group agree on. */
public interface GroupProtocol {
    /** An assignor, with the data that this member sends to the leader for it. */
    record Offer(String name, byte[] metadata) {}

    /** A member as the leader sees it. */
    record Member(String memberId, String groupInstanceId, byte[] metadata) {}

    /** The protocol type of the group. A coordinator refuses members of another type. */
    String type();

    /** The assignors that this member supports, the preferred one first. */
    List<Offer> offers();

    /**
     * Prepares to rejoin, on the polling thread. It is called again until it is complete.
     *
     * @param generation the last one, or {@link Generation#NONE} when the group has removed this member
     * @return whether it is done
     */
    boolean onJoinPrepare(Generation generation);

    /**
     * Computes the assignment on the group leader. Any thread may call it.
     *
     * @param skipAssignment whether the coordinator keeps the old assignment, because a static leader has rejoined
     * @return the assignment by member id; null if more metadata is necessary, and then it is called again
     */
    Map<String, byte[]> performAssignment(Generation generation, List<Member> members, boolean skipAssignment);

    /** Receives this member's assignment, on the polling thread. */
    void onJoinComplete(Generation generation, byte[] assignment);
}
