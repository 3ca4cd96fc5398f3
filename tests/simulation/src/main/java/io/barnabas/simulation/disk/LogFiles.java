package io.barnabas.simulation.disk;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.files.Inode;
import io.barnabas.common.files.SimVolume;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.UnifiedLog;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * The batches in the segment files of a partition, for the checker. It reads the bytes itself, so it does not depend on the
 * log or its recovery, and also works while the broker is down. If the files are lost, it is empty.
 */
public final class LogFiles {
    private static final int OFFSET_DIGITS = 20;

    private final TopicPartition topicPartition;
    private final Map<String, SimVolume> volumes;
    private final boolean isTiered;
    private IdentityHashMap<Inode, Segment> segments = new IdentityHashMap<>();
    private List<StoredBatch> batches = List.of();
    private Uuid topicId = Uuid.ZERO_UUID;
    private long startOffset;
    private SimVolume volume;
    private String path;
    private long seenChanges;
    /** The first offset that a power failure has lost or damaged. It counts until the log is open again. */
    private long lostFrom = Long.MAX_VALUE;

    private boolean hasLoss;
    private long intactEnd;
    /** The first offset of the last records that a follower has tried to append. */
    private long copiedFrom = -1;

    /** The batches of one file, up to the first damaged one. Only appended bytes are parsed again. */
    private static final class Segment {
        private final List<StoredBatch> batches = new ArrayList<>();
        private int rewrites;
        private int position;
        private int fileSize;

        void parse(Inode file) {
            if (rewrites != file.rewrites()) {
                rewrites = file.rewrites();
                position = 0;
                batches.clear();
            } else if (fileSize == file.size()) {
                return;
            }
            fileSize = file.size();
            for (StoredBatch batch : SegmentBytes.batches(file, position)) {
                batches.add(batch);
                position += batch.bytes().length;
            }
        }
    }

    /** @param volumes the volumes by the path of their log directory */
    LogFiles(TopicPartition topicPartition, Map<String, SimVolume> volumes, boolean isTiered) {
        this.isTiered = isTiered;
        this.topicPartition = topicPartition;
        this.volumes = volumes;
    }

    /**
     * A broker has recovered or created the log. From now on the files count as they are.
     *
     * @return what is wrong with the log, or null
     */
    String onOpened(UnifiedLog log) {
        long lostOffset = hasLoss ? lostFrom : Long.MAX_VALUE;
        volume = volumes.get(log.logDir().path().toString());
        path = log.directory().toString();
        lostFrom = Long.MAX_VALUE;
        hasLoss = false;
        seenChanges = -1;
        return RecoveryCheck.whatIsWrong(log, this, intactEnd, lostOffset, copiedFrom);
    }

    /** A follower is about to append these records. */
    void onCopy(MemoryRecords records) {
        Iterator<RecordBatch> batches = records.batches().iterator();
        copiedFrom = batches.hasNext() ? batches.next().baseOffset() : copiedFrom;
    }

    /** A process is about to recover the log. */
    void beforeRecovery() {
        intactEnd = endOffset();
    }

    /** @param before the batches before the power failure */
    void onPowerLoss(List<StoredBatch> before) {
        // Batches whose truncation was undone are not a part of the log that anybody relies on.
        long end = before.isEmpty() ? 0 : before.get(before.size() - 1).lastOffset() + 1;
        for (StoredBatch batch : before) {
            int index = indexOf(batch.baseOffset());
            if (index == batches.size() || !batch.isSameOrCompacted(batches.get(index))) {
                end = batch.baseOffset();
                hasLoss = true;
                break;
            }
        }
        lostFrom = end;
        seenChanges = -1;
    }

    public TopicPartition topicPartition() {
        return topicPartition;
    }

    /** Whether the log deletes its oldest records, as those of the share coordinators do. */
    public boolean isPruned() {
        return isTiered
                || topicPartition.topic().equals(InternalTopics.SHARE_GROUP_STATE)
                || topicPartition.topic().equals(SimLogs.RECENT);
    }

    /** Whether its oldest records may be only in the remote store. */
    public boolean isTiered() {
        return isTiered;
    }

    /** Whether its folder exists, on a volume that works. */
    public boolean isReadable() {
        return !volume.isFailing() && exists();
    }

    /** Whether the directory is on its volume, even if that has failed. */
    public boolean exists() {
        return volume.find(path) != null;
    }

    /** The id that the log had when it was last open. */
    public Uuid topicId() {
        return topicId;
    }

    void topicId(Uuid id) {
        topicId = id;
    }

    /** The base offset of the first segment. */
    public long startOffset() {
        refresh();
        return startOffset;
    }

    public long endOffset() {
        refresh();
        return batches.isEmpty() ? startOffset : batches.get(batches.size() - 1).lastOffset() + 1;
    }

    /** Returns the batches, oldest first. The list does not follow later changes. */
    public List<StoredBatch> batches() {
        refresh();
        return batches;
    }

    /** Returns the index of the batch that contains this offset, or of the next batch. */
    public int indexOf(long offset) {
        refresh();
        int low = 0;
        int high = batches.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (batches.get(middle).lastOffset() < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private void refresh() {
        if (seenChanges == volume.changes()) {
            return;
        }
        seenChanges = volume.changes();
        IdentityHashMap<Inode, Segment> known = segments;
        segments = new IdentityHashMap<>(known.size());
        batches = new ArrayList<>(batches.size() + 8);
        startOffset = 0;
        Inode directory = volume.find(path);
        if (directory == null) {
            return;
        }
        directory.children().forEach((name, file) -> {
            // The replacement of segments may have been interrupted. Then old and new segments overlap.
            if (name.endsWith(".log") || name.endsWith(".log.swap")) {
                if (segments.isEmpty()) {
                    startOffset = Math.min(lostFrom, Long.parseLong(name, 0, OFFSET_DIGITS, 10));
                }
                Segment segment = known.containsKey(file) ? known.get(file) : new Segment();
                segments.put(file, segment);
                segment.parse(file);
                add(segment);
            }
        });
    }

    private void add(Segment segment) {
        long end = batches.isEmpty() ? 0 : batches.get(batches.size() - 1).lastOffset() + 1;
        for (StoredBatch batch : segment.batches) {
            if (batch.baseOffset() >= end && batch.lastOffset() < lostFrom) {
                batches.add(batch);
                end = batch.lastOffset() + 1;
            }
        }
    }
}
