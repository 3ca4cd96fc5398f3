package io.barnabas.feature.tier.reads;

/** The urgency with which a reader wants something that is not cached. */
enum ReadPriority {
    /** Nothing may be started, because the fetch waits for enough bytes already. */
    NONE,
    /** A read-ahead, which takes only what no waiting reader needs. */
    AHEAD,
    NOW
}
