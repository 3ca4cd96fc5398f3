package io.barnabas.clients.consumer.group;

/**
 * A member's view of one generation of its group.
 *
 * @param id the generation's number from the coordinator; -1 for none
 * @param memberId the id from the coordinator; empty for none
 * @param protocolName the assignor the group has agreed on, null before that
 */
public record Generation(int id, String memberId, String protocolName) {
    /** The generation of a consumer that is not a member. */
    public static final Generation NONE = new Generation(-1, "", null);

    public boolean hasMemberId() {
        return !memberId.isEmpty();
    }

    /** Whether it belongs to a generation, not only to a group. */
    public boolean isMember() {
        return id >= 0;
    }
}
