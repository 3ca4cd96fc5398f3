package io.barnabas.tools.console;

import io.barnabas.cli.UsageException;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.consumer.AcknowledgeType;
import io.barnabas.clients.consumer.AcknowledgementFailedException;
import io.barnabas.clients.consumer.ConsumerConfig;
import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.clients.consumer.ConsumerRecords;
import io.barnabas.clients.consumer.ShareConsumer;
import io.barnabas.clients.serialization.Deserializers;
import io.barnabas.common.ShellWord;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-console-share-consumer.sh}: prints the records that a share group delivers to it, and acknowledges them. */
@UsesCluster(changedBy = UsesCluster.ALWAYS)
@Command(
        name = "kafka-console-share-consumer.sh",
        description = "Takes records from a topic as from a queue, and prints them on standard output.",
        footer = {
            "# Let a new share group start with the oldest record, not at the end",
            "kafka-configs.sh --bootstrap-server localhost:9092 --group printers --alter"
                    + " --add-config share.auto.offset.reset=earliest",
            "# Print and accept one record. Without --max-messages, take all and wait for more",
            "kafka-console-share-consumer.sh --bootstrap-server localhost:9092 --topic orders --group printers"
                    + " --max-messages 1",
            "# Print a record with its delivery count, and give it back",
            "kafka-console-share-consumer.sh --bootstrap-server localhost:9092 --topic orders --group printers"
                    + " --max-messages 1 --release --formatter-property print.delivery=true"
        })
public final class ConsoleShareConsumer extends ConsoleReader {
    private static final Duration EXPLAIN_AFTER = Duration.ofSeconds(5);

    private record Outcome(ConsumerRecord<byte[], byte[]> record, AcknowledgeType type) {}

    @Mixin
    final ConsoleShareConsumerOptions options = new ConsoleShareConsumerOptions();

    /** Outcomes of records that may still be in the output's buffer. */
    private final List<Outcome> buffered = new ArrayList<>();

    private ShareConsumer<byte[], byte[]> consumer;
    /** The advice for a group that gets no records. Null after the first poll. */
    private String startAdvice;

    private boolean unconfirmed;

    /** @param records where records go, as bytes */
    ConsoleShareConsumer(OutputStream records, PrintStream out, PrintStream err) {
        super("org.apache.kafka.tools.consumer.ConsoleShareConsumer", records, out, err);
    }

    public static void main(String[] args) {
        exit(new ConsoleShareConsumer(new FileOutputStream(FileDescriptor.out), System.out, System.err), args);
    }

    @Override
    public Integer call() throws IOException {
        Map<String, String> settings = options.consumerSettings(err);
        startAdvice =
                "a new share group starts at the end of the topic. To read older records, stop its members and run:"
                        + " kafka-share-groups.sh --bootstrap-server "
                        + ShellWord.quote(settings.get(ClientConfigs.BOOTSTRAP_SERVERS))
                        + " --reset-offsets --group " + ShellWord.quote(settings.get(ConsumerConfig.GROUP_ID))
                        + " --topic "
                        + ShellWord.quote(options.topic)
                        + " --to-earliest --execute";
        if (options.fromBeginning) {
            throw new UsageException("A share consumer cannot choose where it starts.", startAdvice);
        }
        return consume(
                new Task(
                        options.topic,
                        null,
                        options.maxMessages,
                        options.timeoutMs,
                        options.rejectOnError,
                        options.systestEvents),
                settings,
                formatter(options.format, options.properties));
    }

    @Override
    void connect(Map<String, String> settings) {
        consumer = new ShareConsumer<>(settings, Deserializers.byteArray(), Deserializers.byteArray());
        consumer.subscribe(List.of(options.topic));
    }

    @Override
    void onProcessed(ConsumerRecord<byte[], byte[]> record, boolean skipped) {
        buffered.add(new Outcome(record, skipped ? AcknowledgeType.REJECT : options.outcome()));
    }

    @Override
    ConsumerRecords<byte[], byte[]> poll(Duration wait, int wanted) {
        String advice = startAdvice;
        startAdvice = null;
        try {
            boolean shorten = advice != null && wait.compareTo(EXPLAIN_AFTER) > 0;
            ConsumerRecords<byte[], byte[]> records = consumer.poll(shorten ? EXPLAIN_AFTER : wait, wanted);
            if (advice != null && records.isEmpty()) {
                hint("no record has come yet. If the group has a lag, other members hold its records, also killed ones"
                        + " until their session ends. Otherwise: " + advice);
            }
            return records;
        } catch (AcknowledgementFailedException e) {
            warn(e);
            return ConsumerRecords.empty();
        }
    }

    @Override
    void onWritten() {
        buffered.forEach(outcome -> consumer.acknowledge(outcome.record(), outcome.type()));
        buffered.clear();
    }

    private void warn(AcknowledgementFailedException failure) {
        unconfirmed = true;
        err.println(failure.getMessage());
    }

    @Override
    boolean hasReachedCluster() {
        return consumer.hasReachedCluster();
    }

    @Override
    void wakeup() {
        consumer.wakeup();
    }

    /** Closes the consumer, which releases all records that have not reached the output. */
    @Override
    boolean disconnect(List<ConsumerRecord<byte[], byte[]>> notWritten) {
        if (hasOutputFailed()) {
            unconfirmed = true;
            err.println("The records that were not written are released, and each has used up a delivery.");
        }
        try {
            consumer.close();
        } catch (AcknowledgementFailedException e) {
            warn(e);
        }
        return !unconfirmed;
    }
}
