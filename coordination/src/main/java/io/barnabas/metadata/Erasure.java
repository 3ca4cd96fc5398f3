package io.barnabas.metadata;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A request to erase records, without its keys. Times are in milliseconds since 1970.
 *
 * @param principal the user who has asked for it
 * @param reference the operator's own, such as a ticket; or empty
 * @param keys their number
 * @param endedMs -1 while it is open
 */
public record Erasure(
        Uuid id,
        String principal,
        String reference,
        int keys,
        List<Topic> topics,
        State state,
        long createdMs,
        long endedMs) {
    /** An end offset that is not pinned yet. */
    public static final long UNFIXED = -1;

    /** The state of an erasure. */
    public enum State {
        OPEN,
        /** Every replica has confirmed the erasure. */
        DONE,
        /** An operator has ended it without all receipts. */
        ABANDONED
    }

    /**
     * A topic as it was at the time of the request.
     *
     * @param id {@link Uuid#ZERO_UUID} if it has none
     * @param endOffsets the committed offset of each partition below which records are erased; or {@link #UNFIXED}
     * @param wasTiered whether its tiered storage has been switched off. A receipt then needs a listing of the remote store
     */
    public record Topic(String name, Uuid id, List<Long> endOffsets, boolean wasTiered) {
        public Topic(String name, Uuid id, List<Long> endOffsets) {
            this(name, id, endOffsets, false);
        }
    }

    /**
     * The progress that one replica reports.
     *
     * @param confirmedMs when it had read all its files without finding a key; -1 if it has not
     * @param problem why it fails, as a sentence; else empty
     */
    public record Receipt(long confirmedMs, long removedRecords, long readBytes, String problem) {
        /** The receipt of a replica that has not begun. */
        public static final Receipt NONE = new Receipt(-1, 0, 0, "");

        public boolean isConfirmed() {
            return confirmedMs >= 0;
        }
    }

    /**
     * The receipts of one broker's replicas.
     *
     * @param revision rises with each change of the receipts
     * @param reconfirmedRevision the revision of the whole erasure at which the broker saw all receipts, and its own still held; -1 for
     *     none
     */
    public record Report(SortedMap<TopicPartition, Receipt> receipts, long revision, long reconfirmedRevision) {
        /** The report of a broker that has written nothing. */
        public static final Report NONE = new Report(Collections.emptySortedMap(), 0, -1);
    }

    /** The names of the topics that were tiered. */
    public List<String> formerlyTiered() {
        return topics.stream().filter(Topic::wasTiered).map(Topic::name).toList();
    }

    /** Returns the sentence that limits the receipts of topics that were tiered. */
    public static String tierCaveat(List<String> formerlyTiered) {
        return "Formerly tiered: " + String.join(", ", formerlyTiered)
                + ". A receipt says that a listing of the remote store had no object of its topic. Earlier versions in the"
                + " bucket, backups of the store and late uploads are not covered.";
    }

    public List<String> topicNames() {
        return topics.stream().map(Topic::name).toList();
    }

    /** The end offsets by partition, in their order. */
    public SortedMap<TopicPartition, Long> endOffsets() {
        SortedMap<TopicPartition, Long> all = new TreeMap<>();
        for (Topic topic : topics) {
            for (int i = 0; i < topic.endOffsets().size(); i++) {
                all.put(new TopicPartition(topic.name(), i), topic.endOffsets().get(i));
            }
        }
        return all;
    }

    /** Returns a copy with further end offsets pinned. One that is pinned never changes. */
    public Erasure withEndOffsets(Map<TopicPartition, Long> found) {
        List<Topic> pinned = new ArrayList<>();
        for (Topic topic : topics) {
            List<Long> ends = new ArrayList<>(topic.endOffsets());
            for (int i = 0; i < ends.size(); i++) {
                if (ends.get(i) == UNFIXED) {
                    ends.set(i, found.getOrDefault(new TopicPartition(topic.name(), i), UNFIXED));
                }
            }
            pinned.add(new Topic(topic.name(), topic.id(), ends, topic.wasTiered()));
        }
        return new Erasure(id, principal, reference, keys, pinned, state, createdMs, endedMs);
    }

    /** The same without the values of the end offsets, which can be thousands. */
    public Erasure withoutEndOffsets() {
        List<Topic> bare = topics.stream()
                .map(topic -> new Topic(
                        topic.name(),
                        topic.id(),
                        Collections.nCopies(topic.endOffsets().size(), UNFIXED),
                        topic.wasTiered()))
                .toList();
        return new Erasure(id, principal, reference, keys, bare, state, createdMs, endedMs);
    }

    public Erasure ended(State how, long nowMs) {
        return new Erasure(id, principal, reference, keys, topics, how, createdMs, nowMs);
    }
}
