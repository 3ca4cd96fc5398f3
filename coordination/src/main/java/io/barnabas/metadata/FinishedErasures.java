package io.barnabas.metadata;

import io.barnabas.common.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The erasures of one topic that every replica has confirmed. It outlives their receipts, and shows whether a log is older than one of
 * them. Erasures can finish in any order. So a log knows those that were open when it confirmed by their ids, and the earlier ones by their
 * count.
 *
 * @param topicId {@link Uuid#ZERO_UUID} if the topic has none
 * @param count the number of all erasures that have ever finished
 * @param last the newest ones, in the order in which they have finished
 */
public record FinishedErasures(Uuid topicId, long count, List<Entry> last) {
    /** The value for a topic without finished erasures. */
    public static final FinishedErasures NONE = new FinishedErasures(Uuid.ZERO_UUID, 0, List.of());

    /**
     * The most erasures that are kept by id. A log that lacks an older one lacks one of these too, unless all of them have overtaken that
     * one.
     */
    private static final int MAX_LAST = 20;

    /**
     * One finished erasure.
     *
     * @param partitions how many the topic had at the time of the request
     */
    public record Entry(Uuid id, int partitions) {}

    /** Returns these erasures if they belong to the topic with this id, or else {@link #NONE}. */
    public FinishedErasures of(Uuid id) {
        return topicId.equals(id) || topicId.equals(Uuid.ZERO_UUID) || id.equals(Uuid.ZERO_UUID) ? this : NONE;
    }

    /** Adds an erasure of a topic with the same name. */
    public FinishedErasures with(Uuid erasure, Erasure.Topic topic) {
        FinishedErasures before = of(topic.id());
        List<Entry> all = new ArrayList<>(before.last);
        all.add(new Entry(erasure, topic.endOffsets().size()));
        return new FinishedErasures(
                topic.id(), before.count + 1, List.copyOf(all.subList(Math.max(0, all.size() - MAX_LAST), all.size())));
    }

    /**
     * Whether a log has missed one of them.
     *
     * @param first how many it is known to have, from the first on
     * @param further the ids of others that it has
     */
    public boolean isAnyMissedBy(int partition, long first, Set<Uuid> further) {
        return last.stream()
                .skip(Math.max(0, first - (count - last.size())))
                .anyMatch(each -> partition < each.partitions() && !further.contains(each.id()));
    }
}
