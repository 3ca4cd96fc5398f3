package io.barnabas.coordination;

import io.barnabas.balancer.BalancerState;
import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.PartitionImage;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The balancer's election and state. It is independent of the controller's. Futures complete on the store's thread. */
public interface BalancerStore {
    /**
     * The result of an election.
     *
     * @param leader the broker that runs the balancer
     * @param term null if that is another broker
     */
    record Election(int leader, @Nullable Term term) {}

    /**
     * Finds the leader, and makes this broker the leader if there is none. A leader whose registration is gone is replaced, without
     * waiting for the end of its session. The future fails if another broker was faster, or if this one is not registered.
     *
     * @param current the term of this broker, if it has one. It is returned if it still holds
     */
    CompletableFuture<Election> elect(@Nullable Term current);

    /**
     * The term of office of one leader. After another election, all futures fail and nothing is written. Start a write only when the one
     * before it has ended.
     */
    interface Term {
        /** The state that was stored last. */
        BalancerState state();

        /** Stores a state, unless it is the same. After a failure it is unknown what is stored, and the term must not be used. */
        CompletableFuture<Void> store(BalancerState state);

        /** Reads the replicas and the state of partitions, which a broker's metadata may not have yet. Leaves out missing ones. */
        CompletableFuture<Map<TopicPartition, PartitionImage>> read(Set<TopicPartition> partitions);

        /** Whether a broker is registered, and would ignore demotions as the controller, because it is Apache's. */
        CompletableFuture<Boolean> ignoresDemotions(int brokerId);

        /**
         * Changes the overrides of an entity, as {@link ConfigStore#alter} does. It also fails if the entity is a topic that does not
         * exist.
         */
        CompletableFuture<?> alterConfig(ConfigEntity entity, UnaryOperator<Map<String, String>> change);
    }
}
