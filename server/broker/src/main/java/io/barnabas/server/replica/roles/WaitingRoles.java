package io.barnabas.server.replica.roles;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrPartitionState;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The latest roles of partitions whose disks are stalled. The controller already has its response. Clients get retriable errors until the
 * role starts. Thread-safe.
 */
public final class WaitingRoles {
    private static final Logger LOG = LoggerFactory.getLogger("state.change.logger");

    /** The controller that sent a request. */
    record Controller(int id, int epoch) {}

    /**
     * A role that waits to be applied.
     *
     * @param topicId the topic's id, {@link Uuid#ZERO_UUID} when unknown
     */
    public record Role(Controller controller, Uuid topicId, LeaderAndIsrPartitionState state) {}

    private final int brokerId;
    private final Map<TopicPartition, Role> roles = new ConcurrentHashMap<>();

    WaitingRoles(int brokerId) {
        this.brokerId = brokerId;
    }

    void put(TopicPartition tp, Role role) {
        LOG.info(
                "[Broker id={}] Partition {} starts in leader epoch {} (leader {}) when its disk responds",
                brokerId,
                tp,
                role.state().leaderEpoch(),
                role.state().leader());
        roles.put(tp, role);
    }

    public boolean contains(TopicPartition tp) {
        return roles.containsKey(tp);
    }

    /** The leader epoch of the role that waits, -1 when none does. */
    int leaderEpoch(TopicPartition tp) {
        Role role = roles.get(tp);
        return role == null ? -1 : role.state().leaderEpoch();
    }

    /** Takes the role that waits; null when none does. */
    @Nullable
    public Role take(TopicPartition tp) {
        return roles.remove(tp);
    }

    /** Drops all roles. The controller sends them again for the broker's next registration. */
    public void clear() {
        roles.clear();
    }
}
