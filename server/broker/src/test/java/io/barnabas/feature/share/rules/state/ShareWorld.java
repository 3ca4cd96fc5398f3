package io.barnabas.feature.share.rules.state;

import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorClock;
import io.barnabas.coordinator.common.CoordinatorLog;
import io.barnabas.coordinator.common.CoordinatorPartition;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.server.coordinator.runtime.RecordSerde;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A shard on the real runtime, with a log and a clock that the test moves. */
final class ShareWorld implements CoordinatorLog, CoordinatorClock {
    static final long ROUND_MS = 300_000;

    private static final RecordSerde SERDE = new RecordSerde(ShareRecords::newKey, ShareRecords::newValue);

    private record Stored(CoordinatorRecord record, long timestampMs) {}

    final Set<Uuid> unknownTopics = new HashSet<>();
    final List<RuntimeException> bugs = new ArrayList<>();

    /** Whether appends are committed at once. */
    boolean replicating = true;

    long startOffset;
    ShareShard shard;

    private final List<Stored> log = new ArrayList<>();
    private final CoordinatorPartition<ShareShard> partition;
    private long highWatermark;
    private long nowMs;
    private long alarmMs = Long.MAX_VALUE;
    private int epoch;

    ShareWorld(int updatesPerSnapshot) {
        ShareConfig config = new ShareConfig(updatesPerSnapshot, ROUND_MS, ROUND_MS);
        partition = new CoordinatorPartition<>(
                this,
                this,
                (term, timer) -> new ShareShard(
                        config, timer, unknownTopics::contains, offset -> startOffset = Math.max(startOffset, offset)),
                5_000,
                bugs::add);
        failOver();
    }

    /** The outcome; null if it waits for its commit. */
    ShareOutcome run(ShareOperation operation) {
        ShareOutcome[] outcome = {null};
        partition.run(
                current -> current.apply(operation, nowMs, answer -> outcome[0] = answer),
                error -> outcome[0] = new ShareOutcome(error));
        return outcome[0];
    }

    /** A new coordinator loads the log, without the records that are not committed. */
    void failOver() {
        log.subList((int) highWatermark, log.size()).clear();
        replicating = true;
        shard = partition.beginLoad(++epoch);
        for (int offset = (int) startOffset; offset < log.size(); offset++) {
            shard.replay(offset, log.get(offset).timestampMs(), log.get(offset).record());
        }
        partition.onLoaded(epoch);
    }

    void cleanups(long rounds) {
        long endMs = nowMs + rounds * ROUND_MS;
        while (alarmMs <= endMs) {
            nowMs = Math.max(nowMs, alarmMs);
            alarmMs = Long.MAX_VALUE;
            partition.onAlarm();
        }
        nowMs = endMs;
    }

    @Override
    public long append(List<CoordinatorRecord> records, long timestampMs) {
        long first = log.size();
        for (CoordinatorRecord record : records) {
            log.add(new Stored(SERDE.read(SERDE.writeKey(record), SERDE.writeValue(record)), timestampMs));
        }
        highWatermark = replicating ? log.size() : highWatermark;
        return first;
    }

    @Override
    public Errors acknowledgement(long endOffset) {
        return highWatermark >= endOffset ? Errors.NONE : null;
    }

    @Override
    public long highWatermark() {
        return highWatermark;
    }

    @Override
    public long endOffset() {
        return log.size();
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public long elapsedMs() {
        return nowMs;
    }

    @Override
    public void setAlarm(long atMs) {
        alarmMs = atMs;
    }
}
