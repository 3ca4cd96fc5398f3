package io.barnabas.controller;

import io.barnabas.metadata.LogEnd;

/**
 * A replica's report of where its log ends. It counts only while both epochs are current: later, the replica may have lost or truncated
 * records.
 *
 * @param brokerEpoch the broker epoch of the registration that was asked
 * @param leaderEpoch the leader epoch in which the partition had no leader
 */
public record ReportedLog(LogEnd end, long brokerEpoch, int leaderEpoch) {}
