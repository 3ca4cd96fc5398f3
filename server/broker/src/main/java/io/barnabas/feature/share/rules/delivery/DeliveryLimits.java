package io.barnabas.feature.share.rules.delivery;

/**
 * The settings of a share group at one moment.
 *
 * @param maxDeliveries a record is given up when this delivery of it fails; 2 or more
 * @param maxInFlight new records are delivered only while fewer are in flight, see {@link InFlightRecords#size}
 * @param lockMs the time for which a delivered record belongs to its member
 * @param mayRenew whether a member may extend that time
 * @param hasDeadLetters whether a record that is given up waits for its dead letter
 */
public record DeliveryLimits(
        int maxDeliveries, int maxInFlight, int lockMs, boolean mayRenew, boolean hasDeadLetters) {}
