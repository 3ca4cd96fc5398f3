package io.barnabas.clients.producer;

/** Keeps the batches of a partition in order when some of them are retried. */
enum BatchOrder {
    /** The sequence numbers of an idempotent producer keep the order. */
    NUMBERED,
    /**
     * A partition has at most one batch in flight. The limit of requests per connection is not enough for this: the next batch may go to
     * another broker when the leader has moved.
     */
    ONE_AT_A_TIME,
    /** The order is not protected. */
    NONE;

    static BatchOrder of(ProducerConfig config) {
        if (config.isIdempotent()) {
            return NUMBERED;
        }
        return config.maxInFlight() == 1 ? ONE_AT_A_TIME : NONE;
    }
}
