package io.barnabas.tools.console;

import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.consumer.Consumer;
import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.clients.serialization.Deserializers;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.search.Schemas;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-console-consumer.sh}: shows the records of a topic on standard output. */
@UsesCluster(changedBy = "--group")
@Command(
        name = "kafka-console-consumer.sh",
        description = "Prints the records of a topic on standard output, one per line. It can also search a topic.",
        footer = {
            "# Print the oldest record. Without --max-messages, print all and wait for more",
            "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic orders --from-beginning"
                    + " --max-messages 1",
            "# Find a record of the last two hours by a text in it. --key and --filter search more exactly",
            "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic orders --since 2h --until-end"
                    + " --text 'order 7' --json",
            "# Print an Avro record as JSON",
            "kafka-avro-console-consumer.sh --bootstrap-server localhost:9092 --topic users"
                    + " --from-beginning --max-messages 1"
        })
public final class ConsoleConsumer extends ConsoleReader {
    @Mixin
    final ConsoleConsumerOptions options = new ConsoleConsumerOptions();

    private Consumer<byte[], byte[]> consumer;
    /** Null unless the command is a search. */
    private Search search;

    /**
     * @param records where records go, as bytes
     */
    ConsoleConsumer(OutputStream records, PrintStream out, PrintStream err) {
        super("org.apache.kafka.tools.consumer.ConsoleConsumer", records, out, err);
    }

    public static void main(String[] args) {
        exit(new ConsoleConsumer(new FileOutputStream(FileDescriptor.out), System.out, System.err), args);
    }

    @Override
    public Integer call() throws IOException {
        options.check();
        if (options.search.check(given())) {
            return search();
        }
        return consume(
                task(options.topic),
                options.consumerSettings(false, err),
                formatter(options.format, options.properties));
    }

    private Task task(String topic) {
        return new Task(
                topic,
                options.partition,
                options.maxMessages,
                options.timeoutMs,
                options.skipOnError,
                options.systestEvents);
    }

    private int search() throws IOException {
        SearchOptions wanted = options.search;
        Map<String, String> format = options.format.settings(options.properties);
        boolean isAvroScript = MessageFormatters.AVRO.equals(options.format.formatter);
        if (!isAvroScript) {
            given().exclude("formatter", "json", "exact-bytes");
        }
        SearchProgress progress = new SearchProgress(err);
        RecordDecoding decoding = new RecordDecoding(
                wanted,
                isAvroScript || format.containsKey(AvroMessageReader.URL)
                        ? new RegistrySchemas(format, text -> {
                            progress.erase();
                            notice(text);
                        })
                        : Schemas.NONE);
        search = new Search(wanted, new RecordSelection(wanted, decoding), progress, this);
        MessageFormatter formatter = formatter(options.format, options.properties);
        Map<String, String> settings = options.consumerSettings(true, err);
        if (wanted.testsContent()
                && !wanted.hasEnd()
                && wanted.since == null
                && wanted.last == null
                && options.offset == null
                && !options.fromBeginning) {
            hint("this waits for new records. Add --until-end to search those that the topic has.");
        }
        if (decoding.hasRegistry() && !wanted.json && !wanted.exactBytes && !given().has("formatter")) {
            hint("the matches are printed as they are stored. --json prints them decoded.");
        }
        int exitCode = consume(
                task(null),
                settings,
                wanted.json || wanted.exactBytes
                        ? decoding.lines(wanted.exactBytes, options.topic == null)
                        : formatter);
        return exitCode == SUCCESS && search.hasGaps() ? PROBLEMS : exitCode;
    }

    @Override
    void connect(Map<String, String> settings) {
        Pattern include = options.pattern() == null ? null : Pattern.compile(options.pattern());
        consumer = new Consumer<>(settings, Deserializers.byteArray(), Deserializers.byteArray());
        if (search != null) {
            search.connect(consumer, options, settings);
        } else if (options.partition != null) {
            begin(new TopicPartition(options.topic, options.partition), options.startOffset());
        } else if (include != null) {
            consumer.subscribe(include);
        } else {
            consumer.subscribe(List.of(options.topic));
        }
    }

    private void begin(TopicPartition partition, long offset) {
        consumer.assign(List.of(partition));
        if (offset == ConsoleConsumerOptions.EARLIEST) {
            consumer.seekToBeginning(List.of(partition));
        } else if (offset == ConsoleConsumerOptions.LATEST) {
            consumer.seekToEnd(List.of(partition));
        } else {
            consumer.seek(partition, offset);
        }
    }

    @Override
    Iterable<ConsumerRecord<byte[], byte[]>> poll(Duration wait, int wanted) {
        return search == null ? consumer.poll(wait) : search.poll(wait, wanted);
    }

    @Override
    boolean isFinished() {
        return search != null && search.isFinished();
    }

    @Override
    boolean hasReachedCluster() {
        return consumer.hasReachedCluster();
    }

    @Override
    void wakeup() {
        consumer.wakeup();
    }

    /** Seeks back to the records that were fetched but not printed, so that the group does not commit them. Then closes the consumer. */
    @Override
    boolean disconnect(List<ConsumerRecord<byte[], byte[]>> notWritten) {
        if (search != null) {
            search.report();
        }
        Map<TopicPartition, Long> offsets = new HashMap<>();
        notWritten.forEach(
                record -> offsets.putIfAbsent(new TopicPartition(record.topic(), record.partition()), record.offset()));
        Set<TopicPartition> assigned = offsets.isEmpty() ? Set.of() : consumer.assignment();
        offsets.forEach((partition, offset) -> {
            if (assigned.contains(partition)) {
                consumer.seek(partition, offset);
            }
        });
        consumer.close();
        if (hasWritten() && consumer.hasLastCommitFailed()) {
            err.println("The group's offsets could not be committed, so its next reader may print records again.");
            return false;
        }
        return true;
    }
}
