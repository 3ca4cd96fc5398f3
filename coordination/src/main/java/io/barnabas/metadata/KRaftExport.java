package io.barnabas.metadata;

import io.barnabas.common.Uuid;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * The mark of a cluster that {@code kafka-kraft-export.sh} has exported. It takes the place of the cluster's id in ZooKeeper.
 *
 * @param id distinguishes this export from an earlier one that was undone
 * @param timeMs when it began, in milliseconds since 1970
 * @param original the data of the znode that the mark has replaced, in Base64
 * @param controllerEpoch the epoch of the last controller. A higher one shows that a broker has run since
 * @param controllers the ids of the KRaft controllers
 * @param lost the brokers that the operator has declared lost
 * @param digest the digest of the znodes that were exported; empty until the directories of all controllers are written
 * @param toUndo the brokers whose directories KRaft may use, because they are not undone
 */
public record KRaftExport(
        Uuid id,
        long timeMs,
        String original,
        int controllerEpoch,
        Set<Integer> controllers,
        Set<Integer> lost,
        String digest,
        Set<Integer> toUndo) {

    public KRaftExport {
        controllers = Collections.unmodifiableSet(new TreeSet<>(controllers));
        lost = Collections.unmodifiableSet(new TreeSet<>(lost));
        toUndo = Collections.unmodifiableSet(new TreeSet<>(toUndo));
    }

    public boolean isFinished() {
        return !digest.isEmpty();
    }

    /** Returns the mark of the finished export, with these brokers to undo. */
    public KRaftExport finished(String ofZnodes, Set<Integer> brokers) {
        return new KRaftExport(id, timeMs, original, controllerEpoch, controllers, lost, ofZnodes, brokers);
    }

    /** Returns the mark after a broker's directories are converted, or undone. */
    public KRaftExport with(int broker, boolean isConverted) {
        Set<Integer> brokers = new TreeSet<>(toUndo);
        if (isConverted) {
            brokers.add(broker);
        } else {
            brokers.remove(broker);
        }
        return new KRaftExport(id, timeMs, original, controllerEpoch, controllers, lost, digest, brokers);
    }
}
