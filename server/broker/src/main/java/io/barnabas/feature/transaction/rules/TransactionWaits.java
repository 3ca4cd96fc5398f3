package io.barnabas.feature.transaction.rules;

import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.coordinator.common.CoordinatorTimer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The requests that wait until a transactional id accepts changes again. In transaction version 2, the first write of a transaction
 * usually arrives while the markers of the previous one are written. A refusal would cost the producer its whole retry.backoff.ms.
 */
final class TransactionWaits {
    private final CoordinatorTimer timer;

    /** Each belongs to a request of a broker that is in flight, which limits their number. */
    private final Map<String, List<Runnable>> byId = new LinkedHashMap<>();

    TransactionWaits(CoordinatorTimer timer) {
        this.timer = timer;
    }

    /** See {@link TransactionShard#waitIfBusy}. */
    boolean waitIfBusy(long nowMs, @Nullable TransactionEntry entry, Runnable retry) {
        // Brokers ask for many producers in one request. So a change that is stuck must not delay them again and again.
        if (entry == null
                || !entry.isBusy()
                || nowMs - entry.metadata().lastUpdateMs() >= TransactionShard.MAX_WAIT_MS) {
            return false;
        }
        String transactionalId = entry.metadata().transactionalId();
        List<Runnable> waiting = byId.computeIfAbsent(transactionalId, id -> new ArrayList<>(1));
        if (waiting.isEmpty()) {
            timer.schedule(
                    timerOf(transactionalId),
                    TransactionShard.MAX_WAIT_MS,
                    timerMs -> CoordinatorResult.respond(() -> wake(transactionalId)));
        }
        waiting.add(retry);
        return true;
    }

    void wake(String transactionalId) {
        List<Runnable> waiting = byId.remove(transactionalId);
        if (waiting != null) {
            timer.cancel(timerOf(transactionalId));
            waiting.forEach(Runnable::run);
        }
    }

    void wakeAll() {
        List.copyOf(byId.keySet()).forEach(this::wake);
    }

    private static String timerOf(String transactionalId) {
        return "wait " + transactionalId;
    }
}
