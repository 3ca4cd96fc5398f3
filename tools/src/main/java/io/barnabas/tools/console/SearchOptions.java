package io.barnabas.tools.console;

import io.barnabas.cli.Choices;
import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.tools.Times;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that make the console consumer a {@link Search}. A Picocli mixin. */
final class SearchOptions {
    @Heading("Search (reads only committed records, joins no group, and commits nothing)")
    @Option(
            names = "--until-end",
            description = "Stop at the present end of the topic. Without a start, search all of it. The exit code is 2"
                    + " if an open transaction or a deletion has hidden records. Default: wait for new records.")
    boolean untilEnd;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Start at this time. Give an age such as 90s, 15m, 2h or 7d, or ms since 1970, or a time"
                    + " such as 2027-01-04T09:00, which is UTC unless it ends with a zone such as +01:00.")
    String since;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Like --until-end, but print only the records before this time. A future time is waited for.")
    String until;

    @Option(
            names = "--last",
            paramLabel = "N",
            description =
                    "Start with the last N records that match, in all partitions together. They are taken from the"
                            + " end of each partition by offset, and the partitions are merged by timestamp.")
    Integer last;

    @Option(names = "--key", paramLabel = "KEY", description = "Print only the records with exactly this key.")
    String key;

    @Option(
            names = "--text",
            paramLabel = "TEXT",
            description = "Print only the records whose key, value or headers contain this text. Case matters.")
    String text;

    @Option(
            names = "--filter",
            paramLabel = "EXPRESSION",
            description = {
                "Print only the records for which this expression in CEL is true. It can use value, key, headers,"
                        + " partition, offset and timestamp, and the fields of JSON or of a schema:",
                "value.amount > 100 && value.address.city == \"Lisbon\"",
                "key.startsWith(\"eu-\") || headers[\"source\"] == \"shop\""
            })
    String filter;

    @Option(
            names = "--json",
            description = "Print each record as a line of JSON, with its partition, offset, timestamp, headers, and"
                    + " decoded key and value. To search and print Avro, Protobuf or JSON Schema, add --property"
                    + " schema.registry.url=URL.")
    boolean json;

    @Option(
            names = "--exact-bytes",
            description = "Like --json, but keys and values are the stored bytes, as text or in Base64."
                    + " kafka-console-producer.sh --exact-bytes reads these lines, so a pipe copies records.")
    boolean exactBytes;

    @Option(
            names = "--key-format",
            paramLabel = "FORMAT",
            completionCandidates = Formats.class,
            description = "How the filters and --json decode keys: text, json, registry, int16, int32, int64, double,"
                    + " uuid or hex. Default: recognize text, JSON and schemas.")
    String keyFormat = "";

    @Option(
            names = "--value-format",
            paramLabel = "FORMAT",
            completionCandidates = Formats.class,
            description = "The same for values.")
    String valueFormat = "";

    /** An application that writes exactly once nearly always has an open transaction, but ends it within moments. Tests shorten it. */
    int transactionWaitMs = 2000;

    /** Lets a test give up on a silent partition before default.api.timeout.ms, which also limits the requests that must succeed. */
    long maxStallMs = Long.MAX_VALUE;

    /**
     * Returns whether the command is a search.
     *
     * @throws UsageException if the options do not go together
     */
    boolean check(GivenOptions given) {
        List<String> options = given.among(
                "since",
                "last",
                "until",
                "until-end",
                "key",
                "text",
                "filter",
                "json",
                "exact-bytes",
                "key-format",
                "value-format");
        if (options.isEmpty()) {
            return false;
        }
        if (given.has("group")) {
            throw new UsageException(
                    "--" + options.get(0) + " cannot be used with --group.",
                    "leave out --group. A search reads without a group, so that no application misses a record.");
        }
        given.exclude("since", "last", "from-beginning", "offset");
        given.exclude("last", "from-beginning", "offset");
        given.exclude("json", "exact-bytes", "key-deserializer", "value-deserializer");
        given.exclude("exact-bytes", "key-deserializer", "value-deserializer");
        if (last != null && last < 1) {
            throw new UsageException("--last needs a number from 1 up.");
        }
        // In a script this is a variable that was not set, and printing all records would be a wrong result.
        if ("".equals(key) || "".equals(text) || (filter != null && filter.isBlank())) {
            throw new UsageException(
                    "--key, --text and --filter cannot be empty.", "--filter 'key == \"\"' finds empty keys.");
        }
        return true;
    }

    boolean testsContent() {
        return key != null || text != null || filter != null;
    }

    /** Whether the search ends by itself. */
    boolean hasEnd() {
        return untilEnd || until != null;
    }

    /**
     * Returns the value of --since or --until in ms since 1970.
     *
     * @throws UsageException if it is no time
     */
    static long timeMs(String option, String text, long nowMs) {
        return Times.ageOrTime(text, nowMs)
                .orElseThrow(() -> new UsageException(
                        option + " needs an age or a time, but got '" + text + "'.",
                        "write an age with its unit (90s, 15m, 2h, 7d), a time (2027-01-04T09:00:00Z), or ms since 1970"
                                + " with 13 digits."));
    }

    static final class Formats extends Choices {
        Formats() {
            super("text", "json", "registry", "int16", "int32", "int64", "double", "uuid", "hex");
        }
    }
}
