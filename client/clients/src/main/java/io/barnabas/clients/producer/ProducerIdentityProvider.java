package io.barnabas.clients.producer;

import io.barnabas.clients.producer.transaction.ProducerIdentity;
import io.barnabas.common.protocol.ApiException;

/** Obtains and keeps the producer id and epoch. On the producer's thread. */
interface ProducerIdentityProvider {
    /**
     * Sends the requests that are due.
     *
     * @param nothingInFlight whether every produce request has its answer
     * @return the ms until more work is due
     */
    long work(boolean nothingInFlight);

    /** Whether there is an identity. Requests one if there is none and no other request will bring it. */
    boolean ensure();

    /** Null when there is none. */
    ProducerIdentity identity();

    /** The failure that prevents getting an identity; null while one is still possible. */
    ApiException refusal();

    /** How long to wait for an identity before asking again, in ms. */
    long retryDelayMs();

    /** Returns a new epoch or producer id to replace one with lost sequence numbers; null while there is none. */
    ProducerIdentity insteadOf(ProducerIdentity lost);

    /** Handles an error after which the producer cannot continue. */
    void onFatal(ApiException failure);

    /** Starts to abort an open transaction, because the producer is closing. Returns whether a transaction is still open. */
    boolean abortOpenTransaction();

    /** Called when the producer's thread stops. */
    void close();
}
