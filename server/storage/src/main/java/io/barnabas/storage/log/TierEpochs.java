package io.barnabas.storage.log;

import io.barnabas.storage.log.checkpoint.AtomicFile;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpoint.Line;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpointFile;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.epoch.LeaderEpochFileCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A durable copy of the leader epochs of the records that are only in tiered storage. No local batch has those epochs, and a power cut can
 * empty {@code leader-epoch-checkpoint}. That would look like a higher log start, below which the tier is deleted.
 *
 * <p>The file has the same format. Its last line has the epoch -1, and the offset up to which it reaches.
 */
final class TierEpochs {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.UnifiedLog");
    static final String NAME = "tier-epoch-checkpoint";
    private static final int END = -1;

    private final LocalLog local;
    private final LogOffsets offsets;
    /** See {@link LogTier#wasTiered}. */
    private volatile boolean wasTiered;

    TierEpochs(LocalLog local, LogOffsets offsets, boolean wasTiered) {
        this.local = local;
        this.offsets = offsets;
        this.wasTiered = wasTiered;
    }

    boolean wasTiered() {
        return wasTiered;
    }

    /**
     * Forces the epochs below an offset to the device, unless the file has them already. A failure is only logged, because local retention
     * must be able to free a full disk.
     */
    void keep(long endOffset) {
        List<Line> lines = new ArrayList<>();
        for (EpochEntry entry : offsets.epochsFromLocalStart()) {
            if (entry.startOffset() < endOffset) {
                lines.add(new Line(entry.epoch(), entry.startOffset()));
            }
        }
        if (lines.isEmpty() || local.isClosed()) {
            return;
        }
        lines.add(new Line(END, endOffset));
        wasTiered = true;
        String text = LeaderEpochCheckpointFile.format(lines);
        AtomicFile file = new AtomicFile(local.directory().resolve(NAME));
        try {
            if (!text.equals(file.read())) {
                file.write(text, true);
            }
        } catch (IOException e) {
            LOG.warn("{} Could not write {}: {}", local.logIdent(), file.file(), e.toString());
        }
    }

    /** Deletes the copy, because the log may get another history. */
    void delete() throws IOException {
        wasTiered = false;
        Files.deleteIfExists(local.directory().resolve(NAME));
    }

    /**
     * Returns the epochs below the first local offset. There are none if the copy does not reach that offset: the log start has passed the
     * tier since, or Apache Kafka has deleted the local segments.
     */
    static List<EpochEntry> read(Path directory, long firstLocalOffset) throws IOException {
        AtomicFile file = new AtomicFile(directory.resolve(NAME));
        String text = file.read();
        List<Line> lines;
        try {
            lines = LeaderEpochCheckpointFile.parse(file.file(), text);
        } catch (IOException e) {
            LOG.warn("{}. The file is ignored", e.getMessage());
            return List.of();
        }
        if (lines.stream().noneMatch(line -> line.epoch() == END && line.startOffset() >= firstLocalOffset)) {
            return List.of();
        }
        return lines.stream()
                .filter(line -> line.startOffset() < firstLocalOffset)
                .map(line -> new EpochEntry(line.epoch(), line.startOffset()))
                .toList();
    }

    /** Returns the known epochs, after those of the older ones that precede them. All are ascending, and cut at the log start. */
    static List<EpochEntry> join(
            List<EpochEntry> older, List<EpochEntry> known, long logStartOffset, long logEndOffset) {
        EpochEntry first = known.isEmpty() ? new EpochEntry(Integer.MAX_VALUE, logEndOffset) : known.get(0);
        List<EpochEntry> all = new ArrayList<>(older);
        all.removeIf(entry -> entry.epoch() > first.epoch() || entry.startOffset() >= first.startOffset());
        int last = all.isEmpty() ? -1 : all.get(all.size() - 1).epoch();
        known.stream().filter(entry -> entry.epoch() > last).forEach(all::add);
        LeaderEpochFileCache.raiseStart(all, logStartOffset);
        return all;
    }
}
