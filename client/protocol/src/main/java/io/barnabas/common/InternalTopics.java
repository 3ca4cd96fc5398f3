package io.barnabas.common;

/** The names of the topics in which coordinators keep their state. */
public final class InternalTopics {
    /** State of the group coordinator: groups and committed offsets. */
    public static final String GROUP_METADATA = "__consumer_offsets";

    /** State of the transaction coordinator. */
    public static final String TRANSACTION_STATE = "__transaction_state";

    /** State of the share coordinator. Apache's ZooKeeper brokers take it for an ordinary topic. */
    public static final String SHARE_GROUP_STATE = "__share_group_state";

    private InternalTopics() {}

    /** Whether the topic is one of them. */
    public static boolean contains(String topic) {
        return GROUP_METADATA.equals(topic) || TRANSACTION_STATE.equals(topic) || SHARE_GROUP_STATE.equals(topic);
    }
}
