package io.barnabas.clients.consumer;

import java.util.Optional;

/**
 * The position and the timestamp of a record that was looked up by time.
 *
 * @param timestamp ms since the epoch
 * @param leaderEpoch the epoch of the leader that wrote the record; empty if the broker does not know it
 */
public record OffsetAndTimestamp(long offset, long timestamp, Optional<Integer> leaderEpoch) {}
