package io.barnabas.tools.console;

import io.barnabas.cli.UsageException;
import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.common.FieldFilter;
import io.barnabas.common.FieldFilter.Outcome;
import io.barnabas.common.Quantities;
import io.barnabas.common.search.Filter;
import io.barnabas.feature.group.coordinator.TopicPattern;
import io.barnabas.schema.filter.CelFilter;
import io.barnabas.tools.Tool;
import java.text.ParseException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Decides which records a search prints, by their time and their content, and counts the outcomes. */
final class RecordSelection {
    /** In ms since 1970, or the smallest long. */
    final long sinceMs;
    /** The first time that is too late, or the largest long. */
    final long untilMs;

    private final SearchOptions options;
    private final RecordDecoding decoding;
    private final FieldFilter fields;
    private final Map<String, Filter> filters = new HashMap<>();
    private final long[] counts = new long[Outcome.values().length];

    /** @throws UsageException if a time or a filter is wrong */
    RecordSelection(SearchOptions options, RecordDecoding decoding) {
        this.options = options;
        this.decoding = decoding;
        long nowMs = System.currentTimeMillis();
        sinceMs = options.since == null ? Long.MIN_VALUE : SearchOptions.timeMs("--since", options.since, nowMs);
        untilMs = options.until == null ? Long.MAX_VALUE : SearchOptions.timeMs("--until", options.until, nowMs);
        if (sinceMs >= untilMs) {
            throw new UsageException(
                    "--since must be earlier than --until.", "an age counts back from now: --since 2h --until 1h.");
        }
        try {
            fields = options.filter == null ? null : new CelFilter(options.filter, TopicPattern::compile);
            // A key that does not fit its format must be reported before anything is read.
            filters.put("", filter(""));
        } catch (ParseException e) {
            throw new UsageException(
                    "--filter is wrong at character " + (e.getErrorOffset() + 1) + ": " + e.getMessage(),
                    "put the filter in single quotes, and its texts in double quotes: --filter 'value.city == \"Lisbon\"'");
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        }
    }

    private Filter filter(String topic) {
        return new Filter(
                Objects.requireNonNullElse(options.key, ""),
                Objects.requireNonNullElse(options.text, ""),
                fields,
                decoding.decoder(topic),
                false);
    }

    /**
     * @param isCounted false for a record that was tested before
     * @throws FormatterUnavailableException if the schema registry does not answer
     */
    boolean matches(ConsumerRecord<byte[], byte[]> record, boolean isCounted) {
        Outcome outcome = test(record);
        counts[outcome.ordinal()] += isCounted ? 1 : 0;
        return outcome == Outcome.MATCH;
    }

    private Outcome test(ConsumerRecord<byte[], byte[]> record) {
        if (record.timestamp() < 0 && (options.since != null || options.until != null)) {
            return Outcome.MISSING_FIELD;
        } else if (record.timestamp() < sinceMs || (options.until != null && record.timestamp() >= untilMs)) {
            return Outcome.NO_MATCH;
        } else if (!options.testsContent()) {
            return Outcome.MATCH;
        }
        return filters.computeIfAbsent(record.topic(), this::filter)
                .test(
                        record.partition(),
                        record.offset(),
                        record.timestamp(),
                        record.key(),
                        record.value(),
                        test -> !record.headers().isEmpty()
                                && record.headers().stream().anyMatch(test));
    }

    long searched() {
        return Arrays.stream(counts).sum();
    }

    /** Says how many records were tested, and for how many of them there was no result. */
    void report(Tool tool) {
        List<String> skipped = Filter.skipped(counts);
        if (options.testsContent() || !skipped.isEmpty()) {
            tool.err.println("Searched " + Quantities.count(searched(), "record") + "."
                    + (skipped.isEmpty() ? "" : " The filter skipped " + String.join(", ", skipped) + "."));
        }
        if (counts[Outcome.UNDECODABLE.ordinal()] > 0) {
            tool.hint(
                    (decoding.hasRegistry()
                                    ? ""
                                    : "records with a schema need --property schema.registry.url=URL, and ")
                            + "binary numbers need --key-format or --value-format. --json without a filter shows such records.");
        }
    }
}
