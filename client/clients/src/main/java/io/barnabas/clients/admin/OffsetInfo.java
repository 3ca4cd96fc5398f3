package io.barnabas.clients.admin;

/**
 * An offset that was found.
 *
 * @param offset -1 when there is none for the time asked
 * @param timestamp the timestamp of the record at that offset, or -1
 * @param leaderEpoch the leader epoch of the record at that offset, or -1
 */
public record OffsetInfo(long offset, long timestamp, int leaderEpoch) {}
