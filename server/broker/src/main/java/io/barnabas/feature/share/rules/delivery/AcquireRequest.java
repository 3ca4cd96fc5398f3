package io.barnabas.feature.share.rules.delivery;

/**
 * The records that a fetch wants to acquire.
 *
 * @param owner gets the locks
 * @param maxRecords 1 or more
 * @param isExact whether the limits apply within a batch, too ({@code record_limit}, KIP-1206). Otherwise a member gets all available
 *     records of the last batch
 * @param rangeSize the size at which a range of acquired records ends with its current batch, unless the limits are
 *     exact
 */
public record AcquireRequest(Object owner, int maxRecords, boolean isExact, int rangeSize) {}
