package io.barnabas.feature.balancer;

import io.barnabas.balancer.BalancerState;
import io.barnabas.balancer.BalancerState.Orders;
import io.barnabas.balancer.Demotions;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.BalancerStore;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.PartitionImage;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A {@link BalancerStore.Term} whose futures complete on the loop. It ends with the first write of the state that fails. */
final class StoredState {
    private final BalancerStore.Term term;
    private final Loop loop;
    private final Runnable onFailure;
    private BalancerState state;
    private boolean ended;

    /**
     * Wraps a term.
     *
     * @param onFailure called when the term ends, and when it may have ended
     */
    StoredState(BalancerStore.Term term, Loop loop, Runnable onFailure) {
        this.term = term;
        this.loop = loop;
        this.onFailure = onFailure;
        this.state = term.state();
    }

    /** The term; null if it has ended. */
    BalancerStore.@Nullable Term term() {
        return ended ? null : term;
    }

    boolean isOf(BalancerStore.@Nullable Term other) {
        return term.equals(other);
    }

    BalancerState get() {
        return state;
    }

    Orders orders() {
        return state.orders();
    }

    Demotions demotions() {
        return state.demotions();
    }

    void end() {
        ended = true;
    }

    CompletableFuture<Void> change(UnaryOperator<BalancerState> change) {
        BalancerState next = change.apply(state);
        if (next.equals(state) && !ended) {
            return CompletableFuture.completedFuture(null);
        }
        return call(() -> term.store(next), true).thenRun(() -> state = next);
    }

    CompletableFuture<Map<TopicPartition, PartitionImage>> read(Set<TopicPartition> partitions) {
        return call(() -> term.read(partitions), false);
    }

    CompletableFuture<Boolean> ignoresDemotions(int brokerId) {
        return call(() -> term.ignoresDemotions(brokerId), false);
    }

    CompletableFuture<?> alterConfig(ConfigEntity entity, UnaryOperator<Map<String, String>> change) {
        return call(() -> term.alterConfig(entity, change), false);
    }

    private <T> CompletableFuture<T> call(Supplier<CompletableFuture<T>> call, boolean failureEnds) {
        assert loop.inLoop();
        if (ended) {
            return CompletableFuture.failedFuture(
                    new ApiException(Errors.NOT_CONTROLLER, "This broker no longer runs the balancer"));
        }
        return loop.adopt(call.get()).whenComplete((value, thrown) -> {
            if (thrown != null) {
                ended |= failureEnds;
                onFailure.run();
            }
        });
    }
}
