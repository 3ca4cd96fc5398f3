package io.barnabas.tools.console;

import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.consumer.Consumer;
import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.clients.consumer.ConsumerRecords;
import io.barnabas.clients.serialization.Deserializers;
import io.barnabas.common.TopicPartition;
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
        description = "Prints the records of a topic on standard output, one per line.",
        footer = {
            "# Print the oldest record. Without --max-messages, print all and wait for more",
            "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic orders --from-beginning"
                    + " --max-messages 1",
            "# Print the first record of one partition, with its key",
            "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic orders --partition 0"
                    + " --offset earliest --property print.key=true --max-messages 1",
            "# Print an Avro record as JSON",
            "kafka-avro-console-consumer.sh --bootstrap-server localhost:9092 --topic users"
                    + " --from-beginning --max-messages 1"
        })
public final class ConsoleConsumer extends ConsoleReader {
    @Mixin
    final ConsoleConsumerOptions options = new ConsoleConsumerOptions();

    private Consumer<byte[], byte[]> consumer;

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
        return consume(
                new Task(
                        options.topic,
                        options.partition,
                        options.maxMessages,
                        options.timeoutMs,
                        options.skipOnError,
                        options.systestEvents),
                options.consumerSettings(err),
                formatter(options.format, options.properties));
    }

    @Override
    void connect(Map<String, String> settings) {
        Pattern include = options.pattern() == null ? null : Pattern.compile(options.pattern());
        consumer = new Consumer<>(settings, Deserializers.byteArray(), Deserializers.byteArray());
        if (options.partition != null) {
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
    ConsumerRecords<byte[], byte[]> poll(Duration wait, int wanted) {
        return consumer.poll(wait);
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
