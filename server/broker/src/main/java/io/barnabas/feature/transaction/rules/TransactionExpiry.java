package io.barnabas.feature.transaction.rules;

import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.coordinator.common.CoordinatorTimer;
import java.util.ArrayList;
import java.util.List;

/** Removes transactional ids that were not used for transactional.id.expiration.ms. */
final class TransactionExpiry {
    /** The most ids in one batch. */
    private static final int MAX_IDS = 1_000;
    /** The number of characters of ids from which a batch takes no further id. It keeps the batch below the size that it may have. */
    private static final int MAX_CHARACTERS = 100_000;

    private static final String JOB = "expire";

    private final TransactionConfig config;
    private final Transactions transactions;
    private final CoordinatorTimer timer;
    private final TransactionLogger log;

    TransactionExpiry(
            TransactionConfig config, Transactions transactions, CoordinatorTimer timer, TransactionLogger log) {
        this.config = config;
        this.transactions = transactions;
        this.timer = timer;
        this.log = log;
    }

    /** Expires one batch of ids. The next batch follows when this one is committed. */
    CoordinatorResult expire(long nowMs) {
        List<CoordinatorRecord> tombstones = new ArrayList<>();
        int characters = 0;
        for (TransactionEntry entry : transactions.all()) {
            if (tombstones.size() == MAX_IDS || characters >= MAX_CHARACTERS) {
                break;
            }
            TransactionMetadata metadata = entry.metadata();
            if (isExpired(entry, nowMs)) {
                tombstones.add(TransactionRecords.tombstone(metadata.transactionalId()));
                characters += metadata.transactionalId().length();
            }
        }
        if (tombstones.isEmpty()) {
            return CoordinatorResult.nothing();
        }
        return CoordinatorResult.write(
                tombstones,
                () -> {
                    log.info("Removed {} expired transactional ids", tombstones.size());
                    // The timer's time comes from a clock that may be ahead.
                    timer.schedule(JOB, 0, timerMs -> expire(nowMs));
                },
                this::onFailed);
    }

    private boolean isExpired(TransactionEntry entry, long nowMs) {
        return entry.state().isIdle()
                && !entry.isUncommitted()
                && entry.metadata().lastUpdateMs() <= nowMs - config.expirationMs();
    }

    private void onFailed(Errors error) {
        log.info("Could not remove expired transactional ids, retrying later: {}", error);
    }
}
