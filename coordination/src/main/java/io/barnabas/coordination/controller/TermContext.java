package io.barnabas.coordination.controller;

import io.barnabas.controller.ControllerEvent;
import io.barnabas.controller.KafkaController;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The services that a controller's term offers to its parts. An instance belongs to one reading of the cluster's state.
 * After the next reading or the end of the term, it ignores everything that was started before.
 */
interface TermContext {
    /** The current state. On the controller's thread only. */
    KafkaController kafka();

    /** Runs work later, on the controller's thread. */
    void execute(Runnable work);

    /** Runs work after a delay in milliseconds, on the controller's thread. */
    void executeLater(Runnable work, long delayMs);

    /**
     * Continues with the result of a read on the controller's thread. After a failed read, everything is read again.
     */
    <T> void read(CompletableFuture<T> read, Consumer<T> then);

    /** Queues an event, which is decided after those before it. Call on the controller's thread only. */
    void submit(ControllerEvent event);

    /** Lets the term continue with work that waits for a condition; on the controller's thread only. */
    void wake();
}
