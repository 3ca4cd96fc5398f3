package io.barnabas.tier;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.config.ConfigException;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.BuiltInStore;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteStore;
import io.barnabas.storage.tier.SegmentFiles;
import io.barnabas.storage.tier.StoreSettings;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata.CustomMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;
import org.jspecify.annotations.Nullable;

/**
 * The {@link BuiltInStore} as a plugin for Apache's broker. Our broker only recognizes its name, and never loads it.
 *
 * <p>It never throws {@code RemoteResourceNotFoundException}. Apache would take a lost object for a segment without aborted transactions.
 */
public final class BuiltInStorageManager implements RemoteStorageManager {
    private volatile @Nullable BuiltInStore store;

    @Override
    public void configure(Map<String, ?> settings) {
        // Apache passes the broker's id to this plugin, but not the cluster's.
        String clusterId =
                Objects.toString(settings.get(StoreSettings.CLUSTER_ID), "").trim();
        try {
            if (clusterId.isEmpty()) {
                throw new ConfigException(
                        StoreSettings.CLUSTER_ID + " is missing. Copy it from meta.properties in a log directory.");
            }
            StoreSettings.throwIfUnknown(settings, "");
            store = BuiltInStore.open(StoreSettings.parse(settings, ""), clusterId);
        } catch (ConfigException | IOException e) {
            throw new ConfigException("The settings rsm.config.* cannot be used: " + e.getMessage());
        }
    }

    @Override
    public Optional<CustomMetadata> copyLogSegmentData(RemoteLogSegmentMetadata segment, LogSegmentData data)
            throws RemoteStorageException {
        SegmentFiles files = new SegmentFiles(
                data.logSegment(),
                data.offsetIndex(),
                data.timeIndex(),
                data.transactionIndex().orElse(null),
                data.producerSnapshotIndex(),
                data.leaderEpochIndex());
        try {
            store().copy(convert(segment, files.transactionIndex() == null ? true : null), files);
            return Optional.empty();
        } catch (IOException e) {
            throw new RemoteStorageException(e);
        }
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start) throws RemoteStorageException {
        return fetchLogSegment(segment, start, Integer.MAX_VALUE);
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start, int last)
            throws RemoteStorageException {
        try {
            return store().readLog(
                            convert(segment, null),
                            start,
                            Math.min(last, segment.segmentSizeInBytes() - 1) - start + 1);
        } catch (IOException e) {
            throw new RemoteStorageException(e);
        }
    }

    @Override
    public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) throws RemoteStorageException {
        try {
            return store().readIndex(convert(segment, null), RemoteStore.Index.valueOf(type.name()));
        } catch (IOException e) {
            throw new RemoteStorageException(e);
        }
    }

    @Override
    public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) throws RemoteStorageException {
        try {
            store().delete(convert(segment, null));
        } catch (IOException e) {
            throw new RemoteStorageException(e);
        }
    }

    @Override
    public void close() {
        if (store != null) {
            store().close();
        }
    }

    private BuiltInStore store() {
        return requireNonNull(store, "The plugin is not configured");
    }

    private static RemoteSegment convert(RemoteLogSegmentMetadata segment, @Nullable Boolean txnIndexEmpty) {
        TopicIdPartition partition = segment.topicIdPartition();
        return new RemoteSegment(
                convert(partition.topicId()),
                new TopicPartition(partition.topic(), partition.partition()),
                convert(segment.remoteLogSegmentId().id()),
                segment.startOffset(),
                segment.endOffset(),
                segment.maxTimestampMs(),
                segment.brokerId(),
                segment.eventTimestampMs(),
                segment.segmentLeaderEpochs().entrySet().stream()
                        .map(epoch -> new EpochEntry(epoch.getKey(), epoch.getValue()))
                        .toList(),
                segment.segmentSizeInBytes(),
                null,
                RemoteSegment.State.values()[segment.state().id()],
                txnIndexEmpty);
    }

    private static Uuid convert(org.apache.kafka.common.Uuid id) {
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }
}
