package io.barnabas.feature.group.handler;

import io.barnabas.feature.group.rules.GroupCoordinatorShard;
import io.barnabas.server.handler.RequestContext;
import java.util.function.Consumer;

/**
 * Drops a heartbeat that TCP delivers on an abandoned connection, after later ones of its member. It would bring back an old
 * subscription, give up partitions that the member still consumes, or take an assignment that the member never gets.
 */
public final class LateHeartbeats {
    private LateHeartbeats() {}

    /**
     * Handles a heartbeat, or closes its connection if the heartbeat is late. Call it in an event of the group's shard.
     *
     * @param heartbeat handles the request, and passes the result to its argument
     */
    public static <R> void unlessLate(
            GroupCoordinatorShard shard,
            RequestContext context,
            String groupId,
            String memberId,
            Consumer<R> reply,
            Consumer<Consumer<R>> heartbeat) {
        if (shard.admitHeartbeat(groupId, memberId, context.connectionNumber())) {
            heartbeat.accept(result -> {
                // A member that joins exists only now.
                shard.admitHeartbeat(groupId, memberId, context.connectionNumber());
                reply.accept(result);
            });
        } else {
            // After an error, a client that still uses the connection could retry on it for ever.
            context.closeConnection("its member has sent a heartbeat on a newer one");
        }
    }
}
