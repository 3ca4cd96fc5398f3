package io.barnabas.console.messages;

import io.barnabas.common.TopicPartition;
import io.barnabas.http.Request;
import io.barnabas.server.link.PartitionOffsets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The offsets that a search covers. Partitions without any are missing.
 *
 * @param starts the first offset, by partition
 * @param ends the offset after the last one, by partition
 */
public record SearchRange(SortedMap<Integer, Long> starts, SortedMap<Integer, Long> ends) {
    private static final String UNTIL = "until";

    /**
     * The range from the form's offset or time, or else from the oldest message, to the present end. The {@link #parameters} of an
     * earlier range replace both.
     *
     * @throws IllegalArgumentException with a sentence for the user if a parameter is wrong, or a leader does not answer
     */
    public static SearchRange of(Request request, SearchForm form, PartitionOffsets offsets) {
        Map<Integer, Long> from = MessagesPage.start(request, form, Integer.MAX_VALUE, 0, offsets);
        String until = request.parameter(UNTIL);
        Map<Integer, Long> to = until.isEmpty() ? form.ranges().ends() : SearchForm.checked(until, Positions::parse);
        List<TopicPartition> partitions = from.keySet().stream()
                .map(partition -> new TopicPartition(form.topic(), partition))
                .toList();
        Map<TopicPartition, Long> earliest = offsets.find(partitions, PartitionOffsets.EARLIEST);
        Map<TopicPartition, Long> latest = offsets.find(earliest.keySet(), PartitionOffsets.LATEST);
        SortedMap<Integer, Long> starts = new TreeMap<>();
        SortedMap<Integer, Long> ends = new TreeMap<>();
        for (TopicPartition tp : partitions) {
            if (!latest.containsKey(tp)) {
                throw new IllegalArgumentException("Partition " + tp.partition() + ": Its leader does not answer.");
            }
            starts.put(tp.partition(), Math.max(earliest.get(tp), from.get(tp.partition())));
            ends.put(tp.partition(), Math.min(latest.get(tp), to.getOrDefault(tp.partition(), Long.MAX_VALUE)));
        }
        return new SearchRange(starts, ends).from(starts);
    }

    /** The part of the range from these offsets on. Each partition needs one. */
    public SearchRange from(Map<Integer, Long> positions) {
        SearchRange rest = new SearchRange(new TreeMap<>(positions), new TreeMap<>(ends));
        rest.ends.entrySet().removeIf(end -> positions.get(end.getKey()) >= end.getValue());
        rest.starts.keySet().retainAll(rest.ends.keySet());
        return rest;
    }

    /** The range as a part of a URL's query. It must not be empty. */
    public String parameters() {
        return MessagesPage.AFTER + "=" + Positions.text(starts) + "&" + UNTIL + "=" + Positions.text(ends);
    }
}
