package io.barnabas.console.messages;

import io.barnabas.console.page.Address;
import io.barnabas.http.Request;
import java.util.stream.Stream;

/**
 * The fields of the search form as the user has filled them in.
 *
 * @param lastPartition the highest number that the topic has
 * @param filter an expression in CEL
 */
public record SearchForm(
        String topic,
        String partition,
        int lastPartition,
        String offset,
        String time,
        String key,
        String text,
        String filter) {
    static final String PATH = "/messages";
    static final String TOPIC = "topic";
    static final String PARTITION = "partition";
    static final String OFFSET = "offset";

    private static final String TIME = "time";
    private static final String KEY = "key";
    private static final String TEXT = "text";
    private static final String FILTER = "filter";

    static SearchForm of(Request request, int lastPartition) {
        return new SearchForm(
                request.parameter(TOPIC),
                request.parameter(PARTITION),
                lastPartition,
                request.parameter(OFFSET),
                request.parameter(TIME),
                request.parameter(KEY),
                request.parameter(TEXT),
                request.parameter(FILTER).strip());
    }

    /** The same search from another offset on, or back from the latest message if that is empty. */
    public SearchForm from(String start) {
        return new SearchForm(topic, partition, lastPartition, start, "", key, text, filter);
    }

    /** Whether it names an offset or a time to begin at. */
    public boolean hasStart() {
        return !(offset + time).isEmpty();
    }

    /** @param more the names of further parameters, each followed by its value */
    public String address(String... more) {
        Stream<String> own = Stream.of(
                TOPIC, topic, FILTER, filter, PARTITION, partition, OFFSET, offset, TIME, time, KEY, key, TEXT, text);
        return Address.of(PATH, Stream.concat(own, Stream.of(more)).toArray(String[]::new));
    }
}
