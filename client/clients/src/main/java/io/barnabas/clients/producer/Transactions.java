package io.barnabas.clients.producer;

import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.producer.transaction.ProducerIdentity;
import io.barnabas.clients.producer.transaction.TransactionDriver;
import io.barnabas.clients.producer.transaction.TransactionManager;
import io.barnabas.common.protocol.ApiException;
import java.util.List;

/** Keeps the identity of a transactional producer, and drives its transactions between produce requests. */
final class Transactions implements ProducerIdentityProvider {
    private static final String LOGGER = "org.apache.kafka.clients.producer.internals.Sender";

    private final TransactionManager manager;
    private final TransactionDriver driver;
    private final RecordAccumulator accumulator;
    private final ProduceOutcomes outcomes;
    private final ClientLogger log;

    Transactions(
            TransactionManager manager,
            TransactionDriver driver,
            RecordAccumulator accumulator,
            ProduceOutcomes outcomes,
            ClientLogger log) {
        this.manager = manager;
        this.driver = driver;
        this.accumulator = accumulator;
        this.outcomes = outcomes;
        this.log = log;
    }

    @Override
    public long work(boolean nothingInFlight) {
        RuntimeException fatal = manager.fatalError();
        if (fatal != null) {
            List.copyOf(accumulator.incomplete()).forEach(batch -> outcomes.fail(batch, fatal));
        }
        RuntimeException spoilt = manager.failureOfUnsentRecords();
        if (spoilt != null && accumulator.hasIncomplete()) {
            // Batches that a broker may have are retried until their outcome is known.
            // They must not be written after the end of the transaction.
            accumulator.removeUnwritten(partition -> true).forEach(batch -> outcomes.fail(batch, spoilt));
        }
        return driver.drive(manager.isCompleting() && nothingInFlight && isQuiet());
    }

    /** Whether every record has an outcome, including records that were being appended when the commit or abort began. */
    private boolean isQuiet() {
        if (accumulator.hasIncomplete()) {
            return false;
        }
        accumulator.awaitAppends();
        return !accumulator.hasIncomplete();
    }

    @Override
    public boolean ensure() {
        return identity() != null;
    }

    @Override
    public ProducerIdentity identity() {
        return manager.identity();
    }

    /** Returns the fatal error with which all records and calls fail, or null. */
    @Override
    public ApiException refusal() {
        return manager.fatalError() instanceof ApiException refusal ? refusal : null;
    }

    @Override
    public long retryDelayMs() {
        return Long.MAX_VALUE;
    }

    @Override
    public ProducerIdentity insteadOf(ProducerIdentity lost) {
        ProducerIdentity present = identity();
        return lost.equals(present) ? null : present;
    }

    @Override
    public void onFatal(ApiException failure) {
        manager.onFatalError(failure);
    }

    @Override
    public boolean abortOpenTransaction() {
        if (!manager.hasOngoingTransaction()) {
            return false;
        }
        if (manager.isCompleting()) {
            return true;
        }
        log.info(LOGGER, "Aborting incomplete transaction due to shutdown");
        try {
            manager.beginAbort();
            return true;
        } catch (IllegalStateException | ApiException e) {
            log.error(
                    LOGGER,
                    "Error in kafka producer I/O thread while aborting transaction when during closing: "
                            + e.getMessage());
            return false;
        }
    }

    @Override
    public void close() {
        manager.close();
    }
}
