package io.barnabas.tools.console;

import io.barnabas.cli.Spelling;
import io.barnabas.clients.consumer.Consumer;
import io.barnabas.clients.consumer.ConsumerConfig;
import io.barnabas.clients.serialization.Deserializers;
import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Sleep;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.console.RangeReader.Range;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Looks up the partitions of a search, and the offsets at which it starts and ends. */
final class SearchScope {
    private static final int PAUSE_MS = 100;

    private final ConsoleConsumerOptions options;
    private final Map<String, String> settings;
    private final Consumer<byte[], byte[]> consumer;
    private final Pattern include;
    private final Map<TopicPartition, Range> unstable = new TreeMap<>();

    /** @param settings those of the consumer */
    SearchScope(ConsoleConsumerOptions options, Map<String, String> settings, Consumer<byte[], byte[]> consumer) {
        this.options = options;
        this.settings = settings;
        this.consumer = consumer;
        include = options.pattern() == null ? null : Pattern.compile(options.pattern());
    }

    /** @throws TerseException if there is none */
    Set<TopicPartition> partitions() {
        Set<TopicPartition> partitions = new HashSet<>();
        if (include != null) {
            boolean hidesInternal = !"false".equalsIgnoreCase(settings.get(ConsumerConfig.EXCLUDE_INTERNAL_TOPICS));
            consumer.listTopics().forEach((topic, all) -> {
                if (include.matcher(topic).matches() && !(hidesInternal && InternalTopics.contains(topic))) {
                    add(topic, all.size(), partitions);
                }
            });
            if (partitions.isEmpty()) {
                throw new TerseException("No topic matches '" + include + "'.", "--include must match a whole name.");
            }
            return partitions;
        }
        int count = consumer.partitionsFor(options.topic).size();
        if (count == 0) {
            String meant = Spelling.nearest(options.topic, consumer.listTopics().keySet());
            throw new TerseException(
                    "The topic '" + options.topic + "' does not exist.",
                    meant == null ? "kafka-topics.sh --list shows the topics." : "did you mean '" + meant + "'?");
        }
        add(options.topic, count, partitions);
        if (options.partition != null && !partitions.contains(new TopicPartition(options.topic, options.partition))) {
            throw new TerseException("There is no partition " + options.partition + ": the topic '" + options.topic
                    + "' has the partitions 0 to " + (count - 1) + ".");
        }
        return options.partition == null ? partitions : Set.of(new TopicPartition(options.topic, options.partition));
    }

    private static void add(String topic, int count, Set<TopicPartition> partitions) {
        for (int partition = 0; partition < count; partition++) {
            partitions.add(new TopicPartition(topic, partition));
        }
    }

    /**
     * The offsets that can be read now.
     *
     * @param isFinal whether the search ends there, so that the records behind an open transaction are left out
     */
    Map<TopicPartition, Range> stored(Set<TopicPartition> partitions, boolean isFinal) {
        Map<TopicPartition, Long> ends =
                isFinal && "read_committed".equals(settings.get(ConsumerConfig.ISOLATION_LEVEL))
                        ? stableEnds(partitions)
                        : consumer.endOffsets(partitions);
        Map<TopicPartition, Range> stored = new HashMap<>();
        consumer.beginningOffsets(partitions)
                .forEach((partition, first) ->
                        stored.put(partition, new Range(first, Math.max(first, ends.get(partition)))));
        return stored;
    }

    private Map<TopicPartition, Long> stableEnds(Set<TopicPartition> partitions) {
        Map<String, String> uncommitted = new HashMap<>(settings);
        uncommitted.put(ConsumerConfig.ISOLATION_LEVEL, "read_uncommitted");
        Map<TopicPartition, Long> ends;
        try (var other = new Consumer<>(uncommitted, Deserializers.byteArray(), Deserializers.byteArray())) {
            ends = new HashMap<>(other.endOffsets(partitions));
        }
        for (int waitedMs = 0; ; waitedMs += PAUSE_MS) {
            unstable.clear();
            consumer.endOffsets(partitions).forEach((partition, stable) -> {
                if (stable < ends.get(partition)) {
                    unstable.put(partition, new Range(stable, ends.get(partition)));
                }
            });
            if (unstable.isEmpty() || waitedMs >= options.search.transactionWaitMs) {
                unstable.forEach((partition, range) -> ends.put(partition, range.from()));
                return ends;
            }
            Sleep.unlessInterrupted(PAUSE_MS);
        }
    }

    /** The offsets in or after open transactions, which the final ranges leave out. */
    Map<TopicPartition, Range> unstable() {
        return unstable;
    }

    /**
     * Moves the starts of the stored ranges to where the options say.
     *
     * @param sinceMs negative for no time
     * @param fromBeginning whether to start at the oldest record if no option has a start
     * @throws TerseException if --offset is beyond the end
     */
    Map<TopicPartition, Range> fromStart(Map<TopicPartition, Range> stored, long sinceMs, boolean fromBeginning) {
        Map<TopicPartition, Range> ranges = new HashMap<>(stored);
        long offset = options.offset == null && fromBeginning ? ConsoleConsumerOptions.EARLIEST : options.startOffset();
        if (sinceMs >= 0) {
            Map<TopicPartition, Long> times = new HashMap<>();
            stored.keySet().forEach(partition -> times.put(partition, sinceMs));
            // The ends were looked up first, so a record that has arrived since then is not passed over.
            consumer.offsetsForTimes(times).forEach((partition, found) -> {
                long end = stored.get(partition).to();
                ranges.put(partition, new Range(found == null ? end : Math.min(found.offset(), end), end));
            });
        } else if (offset == ConsoleConsumerOptions.LATEST) {
            ranges.replaceAll((partition, range) -> new Range(range.to(), range.to()));
        } else if (offset != ConsoleConsumerOptions.EARLIEST) {
            ranges.replaceAll((partition, range) -> {
                if (offset > unstable.getOrDefault(partition, range).to()) {
                    throw new TerseException("There is no offset " + offset + " to read: " + partition + " begins at "
                            + range.from() + " and ends before " + range.to() + ".");
                }
                return new Range(offset, range.to());
            });
        }
        return ranges;
    }
}
