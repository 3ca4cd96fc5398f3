package io.barnabas.tools.tier;

import static io.barnabas.common.Quantities.bytes;

import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import io.barnabas.tools.Problem;
import io.barnabas.tools.Report;
import io.barnabas.tools.tier.SurveyedPartition.Log;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Offsets of a stored segment whose records the leader's log lacks, for example after the loss of a disk.
 *
 * @param to the last offset, inclusive
 */
record LostRange(RemoteSegment segment, long from, long to) {
    /** The part of a segment with one leader epoch. An epoch and an offset identify a record, whichever segment has it. */
    private record Piece(int epoch, RemoteSegment segment, long from, long to) {}

    /**
     * Returns each lost record of these segments once, in the order in which they were written.
     *
     * @param log null if the topic no longer exists
     */
    static List<LostRange> of(Log log, Stream<RemoteSegment> segments) {
        List<Piece> pieces = new ArrayList<>();
        segments.filter(segment -> log == null || !log.contains(segment)).forEach(segment -> {
            long first = log == null ? segment.startOffset() : log.sharedEnd(segment);
            for (EpochEntry entry : segment.epochs()) {
                long from = Math.max(first, entry.startOffset());
                pieces.add(new Piece(entry.epoch(), segment, from, Log.endWithin(segment, entry) - 1));
            }
        });
        pieces.sort(Comparator.comparingInt(Piece::epoch).thenComparingLong(Piece::from));
        List<LostRange> ranges = new ArrayList<>();
        Piece last = null;
        for (Piece piece : pieces) {
            boolean hasSameEpoch = last != null && last.epoch() == piece.epoch();
            long from = hasSameEpoch ? Math.max(piece.from(), last.to() + 1) : piece.from();
            if (from > piece.to()) {
                continue;
            }
            if (last != null && last.segment().equals(piece.segment()) && last.to() + 1 == from) {
                from = ranges.remove(ranges.size() - 1).from();
            }
            ranges.add(new LostRange(piece.segment(), from, piece.to()));
            last = piece;
        }
        return ranges;
    }

    /** Joins consecutive ranges. Each result is a part of one log. */
    static List<List<LostRange>> runs(List<LostRange> ranges) {
        List<List<LostRange>> runs = new ArrayList<>();
        long next = -1;
        for (LostRange range : ranges) {
            if (range.from() != next) {
                runs.add(new ArrayList<>());
            }
            runs.get(runs.size() - 1).add(range);
            next = range.to() + 1;
        }
        return runs;
    }

    static void addRuns(TierReport report, List<LostRange> ranges) {
        for (List<LostRange> run : runs(ranges)) {
            report.range(
                    run.get(0).segment().partition(),
                    run.get(0).from(),
                    run.get(run.size() - 1).to(),
                    "lost");
        }
    }

    /** Describes the offsets: {@code 0 to 19, 40 to 59}. */
    static String offsets(List<LostRange> ranges) {
        return Report.some(runs(ranges).stream()
                .map(run -> run.get(0).from() + " to " + run.get(run.size() - 1).to())
                .toList());
    }

    /**
     * Reports the lost records of a topic that exists. Recorded segments below the log start do not count: brokers are deleting them, or
     * report them.
     *
     * @param unrecorded the stored segments that the metadata lacks
     */
    static void report(TierReport report, SurveyedPartition partition, List<RemoteSegment> unrecorded) {
        Log log = partition.log();
        Stream<RemoteSegment> recorded = partition.segments().all().stream()
                .filter(each -> each.state() == State.COPY_FINISHED && each.endOffset() >= log.start());
        List<LostRange> lost =
                of(log, Stream.concat(recorded, unrecorded.stream()).filter(each -> !log.hasDiscarded(each)));
        if (!lost.isEmpty()) {
            addRuns(report, lost);
            long size = lost.stream()
                    .mapToLong(range -> range.segment().sizeBytes())
                    .sum();
            report.problem(Problem.of(
                    log.partition(),
                    "The store has records that " + log.partition() + " has lost: the offsets " + offsets(lost)
                            + ", with " + bytes(size)
                            + ". Copy them to a new topic with --salvage. Afterwards, or to give"
                            + " them up, run --orphans --topic-id " + partition.topicId() + "."));
        }
    }
}
