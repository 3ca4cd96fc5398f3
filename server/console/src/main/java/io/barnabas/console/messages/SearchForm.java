package io.barnabas.console.messages;

import io.barnabas.common.search.FieldFormat;
import io.barnabas.common.search.Filter;
import io.barnabas.common.search.JsonFields;
import io.barnabas.common.search.MessageDecoder;
import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.integration.SchemaLibraries;
import io.barnabas.console.page.Address;
import io.barnabas.feature.search.CoordinatorJson;
import io.barnabas.http.Request;
import java.text.ParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The fields of the search form as the user has filled them in.
 *
 * @param lastPartition the highest number that the topic has
 * @param filter an expression in CEL
 * @param keyFormat the parameter of a {@link FieldFormat}, as is the next one
 * @param columns the paths of the fields that have columns of their own
 * @param uncommitted whether the search includes the messages that consumers with {@code read_committed} do not get
 * @param range the text of the {@link OffsetRanges} to which the search is limited; empty for none
 */
public record SearchForm(
        String topic,
        String partition,
        int lastPartition,
        String offset,
        String time,
        String key,
        String text,
        String filter,
        String keyFormat,
        String valueFormat,
        List<String> columns,
        boolean uncommitted,
        String range) {
    public static final String KEY_FORMAT = "keyFormat";
    public static final String VALUE_FORMAT = "valueFormat";

    static final String PATH = "/messages";
    static final String TOPIC = "topic";
    static final String PARTITION = "partition";
    static final String OFFSET = "offset";
    static final String RANGE = "range";

    private static final String TIME = "time";
    private static final String KEY = "key";
    private static final String TEXT = "text";
    private static final String FILTER = "filter";
    private static final String COLUMNS = "columns";
    private static final String UNCOMMITTED = "uncommitted";

    public static SearchForm of(Request request, int lastPartition) {
        return new SearchForm(
                request.parameter(TOPIC),
                request.parameter(PARTITION),
                lastPartition,
                request.parameter(OFFSET),
                request.parameter(TIME),
                request.parameter(KEY),
                request.parameter(TEXT),
                request.parameter(FILTER).strip(),
                request.parameter(KEY_FORMAT),
                request.parameter(VALUE_FORMAT),
                // Each checkbox sends a parameter of its own.
                request.parameters().getOrDefault(COLUMNS, List.of()).stream()
                        .flatMap(list -> Stream.of(list.split(",")))
                        .map(column -> JsonFields.withDots(column.strip()))
                        .filter(column -> !column.isEmpty())
                        .distinct()
                        .toList(),
                request.isTrue(UNCOMMITTED),
                request.parameter(RANGE));
    }

    /**
     * Creates the filter of this search, which decodes messages in the chosen formats.
     *
     * @throws ParseException if the expression is wrong
     * @throws IllegalArgumentException with a sentence for the user if another field is wrong
     */
    public Filter toFilter(SchemaDecoder schemas) throws ParseException {
        FieldFormat keys = FieldFormat.of(keyFormat);
        FieldFormat values = FieldFormat.of(valueFormat);
        if (!schemas.hasRegistry() && (keys == FieldFormat.REGISTRY || values == FieldFormat.REGISTRY)) {
            throw new IllegalArgumentException(
                    "This broker has no schema registry. Set confluent.schema.registry.url.");
        }
        MessageDecoder decoder = new MessageDecoder(topic, keys, values, schemas, CoordinatorJson.of(topic));
        return new Filter(key, text, filter.isEmpty() ? null : SchemaLibraries.filter(filter), decoder, uncommitted);
    }

    /** The same formats and columns for all messages of the topic. */
    public SearchForm withoutSearch() {
        return new SearchForm(topic, "", lastPartition, "", "", "", "", "", keyFormat, valueFormat, columns, false, "");
    }

    /** The same search, which also finds uncommitted messages. */
    public SearchForm withUncommitted() {
        return new SearchForm(
                topic,
                partition,
                lastPartition,
                offset,
                time,
                key,
                text,
                filter,
                keyFormat,
                valueFormat,
                columns,
                true,
                range);
    }

    /** @throws IllegalArgumentException with a sentence for the user if the parameter is wrong */
    OffsetRanges ranges() {
        return checked(range, OffsetRanges::parse);
    }

    /** Parses a parameter that the console itself has written into an address. */
    static <T> T checked(String parameter, Function<String, T> parser) {
        try {
            return parser.apply(parameter);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("The address of this page is damaged. Begin again.", e);
        }
    }

    /** The same search from another offset on, or back from the latest message if that is empty. */
    public SearchForm from(String start) {
        return new SearchForm(
                topic,
                partition,
                lastPartition,
                start,
                "",
                key,
                text,
                filter,
                keyFormat,
                valueFormat,
                columns,
                uncommitted,
                "");
    }

    /** Whether it names an offset, a time or a range to begin at. */
    public boolean hasStart() {
        return !(offset + time + range).isEmpty();
    }

    /** All parameters that are not empty. */
    public Map<String, String> parameters() {
        Map<String, String> all = new LinkedHashMap<>();
        all.put(TOPIC, topic);
        all.put(FILTER, filter);
        all.put(PARTITION, partition);
        all.put(OFFSET, offset);
        all.put(TIME, time);
        all.put(KEY, key);
        all.put(TEXT, text);
        all.put(KEY_FORMAT, keyFormat);
        all.put(VALUE_FORMAT, valueFormat);
        all.put(COLUMNS, String.join(",", columns));
        all.put(UNCOMMITTED, uncommitted ? "true" : "");
        all.put(RANGE, range);
        all.values().removeIf(String::isEmpty);
        return all;
    }

    /** The names of the chosen options besides text and filter, each with the address of this search without it. */
    Map<String, String> activeOptions() {
        Map<String, String> options = new LinkedHashMap<>();
        parameters().forEach((name, value) -> {
            String title =
                    switch (name) {
                        case KEY -> "Key " + value;
                        case PARTITION -> "Partition " + value;
                        case OFFSET -> "From offset " + value;
                        case TIME -> "From " + value.replace('T', ' ') + " UTC";
                        case KEY_FORMAT -> "Keys as " + titleOf(value);
                        case VALUE_FORMAT -> "Values as " + titleOf(value);
                        case UNCOMMITTED -> "With aborted and open";
                        case RANGE -> "Skipped by a live tail";
                        default -> null;
                    };
            if (title != null) {
                options.put(title, addressWith(name, ""));
            }
        });
        // Each address has all other columns, so a request with thousands of them must not get one for each.
        for (String column : columns.subList(0, Math.min(columns.size(), Columns.MAX_COLUMNS))) {
            List<String> others =
                    columns.stream().filter(other -> !other.equals(column)).toList();
            options.put("Column " + column, addressWith(COLUMNS, String.join(",", others)));
        }
        return options;
    }

    /** An unknown format also gets a chip, so that the user can remove it. */
    private static String titleOf(String format) {
        return Stream.of(FieldFormat.values())
                .filter(known -> known.parameter().equals(format))
                .map(FieldFormat::title)
                .findFirst()
                .orElse(format);
    }

    private String addressWith(String name, String value) {
        Map<String, String> changed = parameters();
        changed.put(name, value);
        return address(changed);
    }

    /** @param more the names of further parameters, each followed by its value */
    public String address(String... more) {
        return address(parameters(), more);
    }

    private static String address(Map<String, String> parameters, String... more) {
        Stream<String> own = parameters.entrySet().stream().flatMap(each -> Stream.of(each.getKey(), each.getValue()));
        return Address.of(PATH, Stream.concat(own, Stream.of(more)).toArray(String[]::new));
    }
}
