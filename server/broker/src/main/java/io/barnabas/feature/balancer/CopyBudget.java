package io.barnabas.feature.balancer;

import io.barnabas.balancer.Move;
import io.barnabas.feature.balancer.SharedVolumes.Location;
import io.barnabas.feature.balancer.rules.Snapshot;
import io.barnabas.feature.balancer.rules.Volumes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks copies against the free space that was measured last. A plan may count on room that other moves have not made yet, and logs
 * and other programs go on writing.
 *
 * @param logDirs the directories of each broker, with the logs of the moves
 */
record CopyBudget(Map<Integer, LogDirs> logDirs, SharedVolumes volumes) {
    /**
     * The share of a volume above which a running copy is cancelled. It is above the limit for a start, so that a little growth does not
     * waste a copy.
     */
    private static final double CANCEL_FILL = Volumes.MAX_FILL + 0.02;

    /** A target directory whose volume has no room for this move on top of the running ones. */
    Optional<Location> tooFullToStart(Move move, List<Move> running) {
        List<Move> all = new ArrayList<>(running);
        all.add(move);
        return tooFull(move, all, Volumes.MAX_FILL);
    }

    /** A target directory whose volume has no room for the rest of this move. */
    Optional<Location> tooFullToFinish(Move move) {
        return tooFull(move, List.of(move), CANCEL_FILL);
    }

    private Optional<Location> tooFull(Move move, List<Move> all, double maxFill) {
        return move.copies().entrySet().stream()
                .map(copy -> new Location(copy.getKey(), copy.getValue()))
                .filter(target -> missingBytes(move, target) > 0 && !hasRoom(target, all, maxFill))
                .findFirst();
    }

    private boolean hasRoom(Location target, List<Move> moves, double maxFill) {
        LogDirs described = logDirs.get(target.broker());
        LogDirs.Dir dir = described == null ? null : described.dirs().get(target.path());
        if (dir == null) {
            return true;
        }
        long coming = 0;
        for (Location each : volumes.onVolumeOf(target)) {
            coming += moves.stream().mapToLong(move -> missingBytes(move, each)).sum();
        }
        return Snapshot.LogDir.excess(dir.totalBytes(), dir.totalBytes() - dir.usableBytes() + coming, maxFill) <= 0;
    }

    /** The bytes that a move has yet to write to a directory. The partition may have grown since the plan. */
    private long missingBytes(Move move, Location target) {
        if (!target.path().equals(move.copies().get(target.broker()))) {
            return 0;
        }
        long size = move.from().stream()
                .map(logDirs::get)
                .filter(Objects::nonNull)
                .mapToLong(source -> source.bytes(move.partition()))
                .max()
                .orElse(move.replicaBytes());
        LogDirs described = logDirs.get(target.broker());
        return described != null && described.destination(move.partition()).equals(target.path())
                ? Math.max(0, size - described.copiedBytes(move.partition()))
                : size;
    }
}
