package io.barnabas.coordination;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.metadata.Erasure;
import io.barnabas.metadata.Erasure.Receipt;
import io.barnabas.metadata.Erasure.Report;
import io.barnabas.metadata.FinishedErasures;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/**
 * The requests to erase records, and their receipts. Futures complete on the store's thread. A write that takes a {@link Progress} fails if
 * what it depends on has changed since, or if the erasure has ended. After any failure, read again.
 */
public interface ErasureStore {
    /**
     * A snapshot of an erasure, its reports and its replicas.
     *
     * @param reports the report of each broker, by broker id
     * @param replicas the present replicas of its partitions, also those that are being added or removed. A deleted
     *     topic has none
     * @param liveBrokers whether each registered broker is a Barnabas broker
     * @param versions the versions of the znodes that were read, by path
     */
    record Progress(
            Erasure erasure,
            SortedMap<Integer, Report> reports,
            SortedMap<TopicPartition, List<Integer>> replicas,
            Map<Integer, Boolean> liveBrokers,
            Map<String, Integer> versions) {
        public Report report(int broker) {
            return reports.getOrDefault(broker, Report.NONE);
        }

        public Receipt receipt(TopicPartition partition, int broker) {
            return report(broker).receipts().getOrDefault(partition, Receipt.NONE);
        }

        /** Returns a number that rises with every change of any receipt. */
        public long revision() {
            return reports.values().stream().mapToLong(Report::revision).sum();
        }

        public boolean isConfirmedByAll() {
            return replicas.entrySet().stream().allMatch(each -> each.getValue().stream()
                    .allMatch(broker -> receipt(each.getKey(), broker).isConfirmed()));
        }

        /**
         * Whether all replicas were free of the keys at the same time. Receipts alone do not show that: a replica may confirm, lose its
         * log, and copy the old records from a leader that confirms later.
         */
        public boolean isReconfirmedByAll() {
            long revision = revision();
            return isConfirmedByAll()
                    && liveBrokers.entrySet().stream()
                            .allMatch(each ->
                                    !each.getValue() || report(each.getKey()).reconfirmedRevision() == revision);
        }
    }

    /** Sets the listener for the first change of any erasure after each {@link #open}. It is called on the store's thread. */
    void onChange(Runnable listener);

    /** The ids of the open erasures. */
    CompletableFuture<List<Uuid>> open();

    /** Reads the key hashes of an erasure. Empty if it is not open. */
    CompletableFuture<Optional<KeyHashes>> keys(Uuid id);

    /** Reads the progress of an erasure. Empty if there is no such erasure. */
    CompletableFuture<Optional<Progress>> read(Uuid id);

    /** An erasure {@link Erasure#withoutEndOffsets without its end offsets}, for one read. Empty if there is none. */
    CompletableFuture<Optional<Erasure>> summary(Uuid id);

    /** The summaries of the open erasures, and of the last thousand of each user that have ended; the oldest first. */
    CompletableFuture<List<Erasure>> all();

    /** Reads the finished erasures, by topic. The result has every erasure that was done before the last {@link #open}. */
    CompletableFuture<Map<String, FinishedErasures>> finished();

    /**
     * Reads the topics as they are now, without end offsets. The future fails with UNKNOWN_TOPIC_OR_PARTITION if one is missing. An invalid
     * name throws INVALID_TOPIC_EXCEPTION at once.
     */
    CompletableFuture<List<Erasure.Topic>> topics(Set<String> names);

    /** Stores a new erasure. It fails with INVALID_REQUEST if its user has too many open ones, or if the id is that of another one. */
    CompletableFuture<Void> create(Erasure erasure, KeyHashes keys);

    /** The end offset that a partition's leader has reported in this leader epoch. */
    record EndOffset(long offset, int leaderEpoch) {}

    /**
     * Pins the end offsets of an erasure. Leaves out the partitions that have another leader epoch by now: a deposed leader does not have
     * the newest records.
     */
    CompletableFuture<Void> pinEndOffsets(Progress seen, Map<TopicPartition, EndOffset> found);

    /**
     * Returns the version of the request. It rises when the request changes, and pinning end offsets then fails. Receipts do not change it.
     */
    int version(Progress seen);

    /** Makes sure that the request's version is no longer the one that was seen. */
    CompletableFuture<Void> raiseVersion(Progress seen);

    CompletableFuture<Void> report(Progress seen, int broker, Report report);

    /**
     * Ends an erasure, and deletes the hashes and their secret. An erasure that is done joins the {@link #finished} ones in the same
     * transaction.
     */
    CompletableFuture<Void> end(Progress seen, Erasure.State how, long nowMs);
}
