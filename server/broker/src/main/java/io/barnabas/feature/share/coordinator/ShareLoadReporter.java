package io.barnabas.feature.share.coordinator;

import io.barnabas.common.TopicPartition;
import io.barnabas.feature.share.rules.state.ShareShard;
import io.barnabas.server.coordinator.runtime.LoadReporter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the loading of partitions of {@code __share_group_state}. */
final class ShareLoadReporter implements LoadReporter<ShareShard> {
    private static final Logger LOG = LoggerFactory.getLogger(ShareLoadReporter.class);

    @Override
    public void onScheduled(TopicPartition partition, int epoch) {
        LOG.debug("Loading {} at epoch {}", partition, epoch);
    }

    @Override
    public void onLoaded(ShareShard shard, Loaded how) {
        LOG.info(
                "Loaded {} share partitions from {} at epoch {} in {} ms",
                shard.size(),
                how.partition(),
                how.epoch(),
                how.totalMs());
    }

    @Override
    public void onFailed(TopicPartition partition, long retryMs, Exception why) {
        LOG.error("Could not load the share partitions of {}. Retrying in {} ms", partition, retryMs, why);
    }

    @Override
    public void onUnknownType(TopicPartition partition, short keyVersion, long offset) {
        LOG.warn("Ignoring records of the unknown type {} in {}, first at offset {}", keyVersion, partition, offset);
    }

    @Override
    public void onBug(TopicPartition partition, RuntimeException bug) {
        LOG.error("Unexpected error in the share partitions of {}", partition, bug);
    }
}
