package io.barnabas.feature.group.coordinator;

import io.barnabas.common.TopicPartition;
import io.barnabas.feature.group.rules.GroupCoordinatorShard;
import io.barnabas.server.coordinator.runtime.LoadReporter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the loading of partitions of {@code __consumer_offsets}. */
public final class GroupLoadReporter implements LoadReporter<GroupCoordinatorShard> {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.coordinator.group.GroupMetadataManager");

    private final String prefix;

    public GroupLoadReporter(int brokerId) {
        this.prefix = "[GroupMetadataManager brokerId=" + brokerId + "] ";
    }

    @Override
    public void onScheduled(TopicPartition partition, int epoch) {
        LOG.debug("{}Scheduling loading of offsets and group metadata from {} for epoch {}", prefix, partition, epoch);
    }

    /** Logs a finished load, unless the partition is empty, as most are. */
    @Override
    public void onLoaded(GroupCoordinatorShard shard, Loaded how) {
        if (how.records() > 0) {
            LOG.info(
                    "{}Finished loading offsets and group metadata from {} in {} milliseconds for epoch {}, of which {}"
                            + " milliseconds was spent in the scheduler. {} records, {} bytes.",
                    prefix,
                    how.partition(),
                    how.totalMs(),
                    how.epoch(),
                    how.schedulerMs(),
                    how.records(),
                    how.bytes());
        }
    }

    @Override
    public void onFailed(TopicPartition partition, long retryMs, Exception why) {
        LOG.error(
                "{}Error loading offsets from {}. Its groups are not available. Retrying in {} ms",
                prefix,
                partition,
                retryMs,
                why);
    }

    @Override
    public void onUnknownType(TopicPartition partition, short keyVersion, long offset) {
        LOG.warn(
                "{}Unknown message key with version {} while loading offsets and group metadata from {} at offset {}."
                        + " Ignoring it and all others of that version. A newer broker may have written them.",
                prefix,
                keyVersion,
                partition,
                offset);
    }

    @Override
    public void onBug(TopicPartition partition, RuntimeException bug) {
        LOG.error("{}Unexpected error in the groups of {}", prefix, partition, bug);
    }
}
