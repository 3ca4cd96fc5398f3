package io.barnabas.storage.log;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.Uuid;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.encryption.TopicKey;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.checkpoint.PartitionMetadataFile;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.log.segment.SegmentTail;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The stray directory for the records of a log from an offset on. */
final class StrayTail {
    private final LocalLog local;
    private final Optional<Uuid> topicId;
    private final long offset;
    private final Path directory;
    /** The log's key when this object was created, or null. A rotation does not wait for the log's lock. */
    private final @Nullable TopicKey key;

    /**
     * Chooses the directory without creating it. Its name follows from the records and their key, so that an attempt after a crash replaces
     * the copy of the one before.
     */
    StrayTail(LocalLog local, Optional<Uuid> topicId, long offset) throws IOException {
        this.local = local;
        this.topicId = topicId;
        this.offset = offset;
        this.key = local.key();
        RecordBatch last = local.segments().lastBatchBelow(local.logEndOffset());
        String records = topicId + " " + offset + " "
                + (last == null ? "" : last.lastOffset() + " " + last.partitionLeaderEpoch() + " " + last.crc())
                + (key == null ? "" : " " + key.wrapped().ciphertext());
        String id = UUID.nameUUIDFromBytes(records.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "");
        this.directory = local.directory().resolveSibling(LogFileNames.strayDirectoryName(local.topicPartition(), id));
    }

    Path directory() {
        return directory;
    }

    /** Creates the directory, with a copy from the one segment that stays in the log. The log does not change. */
    void create() throws IOException {
        assert local.holdsLock();
        LogDir dir = local.logDir();
        LogSegment segment = requireNonNull(local.segments().floor(offset));
        FileBatchCursor first = segment.translateOffset(offset);
        boolean isNew = !Files.exists(directory);
        // An old directory may have the partial copy of a killed broker, whose room the new copy reuses.
        if (isNew && first != null) {
            throwIfNoRoomFor(segment.size() - first.position());
        }
        try {
            Files.createDirectories(directory);
            if (topicId.isPresent()) {
                PartitionMetadataFile metadata = new PartitionMetadataFile(directory);
                metadata.write(topicId.get());
                metadata.flush();
            }
            // The file of an earlier attempt has this key, and perhaps a newer one that its segments need.
            if (key != null && !Files.exists(directory.resolve(TopicKeyFile.NAME))) {
                dir.keys().store(dir, directory, key);
            }
            SegmentTail.copy(
                    segment,
                    offset,
                    directory,
                    segment.isEncrypted() || local.config().encrypted() ? key : null,
                    this::throwIfNoRoomFor);
            PlatformFiles.flushDirectory(directory);
            PlatformFiles.flushDirectory(dir.path());
        } catch (IOException | DiskFullException e) {
            if (isNew) {
                PlatformFiles.deleteTree(directory);
            }
            throw e;
        }
    }

    /** Keeps the copy from filling the volume. A rename or an fsync that then finds no room would take the log directory offline. */
    private void throwIfNoRoomFor(long bytes) {
        if (!local.logDir().space().hasRoomFor(bytes)) {
            throw new DiskFullException("There is no room for " + bytes + " more bytes in " + directory, null);
        }
    }

    /** Takes the segments that have left the log, newest first. Each move is flushed, so that a crash leaves no hole in the log. */
    void take(List<LogSegment> segments) throws IOException {
        assert local.holdsLock();
        for (LogSegment segment : segments) {
            SegmentTail.move(segment, directory);
            PlatformFiles.flushDirectory(directory);
            PlatformFiles.flushDirectory(local.directory());
        }
    }
}
