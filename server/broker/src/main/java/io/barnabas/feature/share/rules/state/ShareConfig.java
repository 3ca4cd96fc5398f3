package io.barnabas.feature.share.rules.state;

/**
 * The settings of a share coordinator's shards.
 *
 * @param updatesPerSnapshot a key gets a snapshot after this many updates
 * @param coldSnapshotIntervalMs a snapshot of this age is written again if it keeps old records in the log
 * @param pruneIntervalMs the pause between two cleanups
 */
public record ShareConfig(int updatesPerSnapshot, long coldSnapshotIntervalMs, long pruneIntervalMs) {}
