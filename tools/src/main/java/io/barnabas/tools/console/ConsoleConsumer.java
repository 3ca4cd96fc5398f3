package io.barnabas.tools.console;

import io.barnabas.cli.Syntax;
import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.consumer.Consumer;
import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.clients.consumer.WakeupException;
import io.barnabas.clients.serialization.Deserializers;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.config.ConfigException;
import io.barnabas.tools.ShownFailure;
import io.barnabas.tools.Tool;
import io.barnabas.tools.ToolException;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-console-consumer.sh}: shows the records of a topic on standard output. */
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
public final class ConsoleConsumer extends Tool {
    private static final String LOGGER = "org.apache.kafka.tools.consumer.ConsoleConsumer";
    private static final String TIMEOUT = "org.apache.kafka.common.errors.TimeoutException";
    private static final long EXIT_WAIT_MS = 5000;
    private static final int OUTPUT_BUFFER_BYTES = 1 << 16;
    /** Caps an unlimited wait, so that its deadline does not overflow. */
    private static final long LONGEST_WAIT_MS = Integer.MAX_VALUE;

    @Mixin
    final ConsoleConsumerOptions options = new ConsoleConsumerOptions();

    private final ClientLogger log = new ClientLogger("");
    private final OutputStream records;
    private final CountDownLatch done = new CountDownLatch(1);
    private Iterator<ConsumerRecord<byte[], byte[]>> received = Collections.emptyIterator();
    /** The record that the formatter could not work on, or null. */
    private ConsumerRecord<byte[], byte[]> postponed;
    /** The main thread while its formatter waits, or null. At other times an interrupt would prevent the last commit. */
    private volatile Thread waiting;

    private int messages;
    private boolean reported;

    /**
     * @param records where records go, as bytes
     */
    ConsoleConsumer(OutputStream records, PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
        this.records = new BufferedOutputStream(records, OUTPUT_BUFFER_BYTES);
    }

    public static void main(String[] args) {
        exit(new ConsoleConsumer(new FileOutputStream(FileDescriptor.out), System.out, System.err), args);
    }

    @Override
    public Integer call() throws IOException {
        options.check();
        Map<String, String> settings = options.consumerSettings(err);
        return consume(settings, MessageFormatters.named(options.formatter, options.formatterSettings(), this::notice));
    }

    /** A formatter says that it waits or goes on. The records before that are shown first. */
    private void notice(String line) {
        waiting = Thread.currentThread();
        flush();
        err.println(line);
    }

    @Override
    protected int failed(Exception failure) {
        if (failure instanceof ToolException) {
            err.println(failure.getMessage());
            return FAILURE;
        }
        return super.failed(failure);
    }

    private int consume(Map<String, String> settings, MessageFormatter formatter) {
        Consumer<byte[], byte[]> consumer;
        try {
            consumer = connect(settings);
        } catch (ConfigException | ToolException | PatternSyntaxException e) {
            log.error(LOGGER, "Unknown error when running consumer: ", ShownFailure.of(e));
            hint(e);
            return FAILURE;
        }
        // A warning about the formatter's name is no wait.
        waiting = null;
        Thread onExit = new Thread(() -> stop(consumer), "consumer-shutdown-hook");
        Runtime.getRuntime().addShutdownHook(onExit);
        try {
            if (options.topic != null) {
                MisspeltTopic.report(options.topic, settings, this::hint);
            }
            return process(consumer, formatter);
        } catch (IOException e) {
            err.println("Unable to write to standard out, closing consumer.");
            return SUCCESS;
        } catch (RuntimeException e) {
            report(consumer);
            log.error(LOGGER, "Unknown error when running consumer: ", ShownFailure.of(e));
            return FAILURE;
        } finally {
            report(consumer);
            done.countDown();
        }
    }

    /** Handles Ctrl-C. It waits until the number of printed records has been reported. */
    private void stop(Consumer<byte[], byte[]> consumer) {
        consumer.wakeup();
        Thread formatting = waiting;
        if (formatting != null) {
            formatting.interrupt();
        }
        try {
            done.await(EXIT_WAIT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (options.systestEvents) {
            out.println("shutdown_complete");
            out.flush();
        }
    }

    private void report(Consumer<byte[], byte[]> consumer) {
        if (reported) {
            return;
        }
        reported = true;
        // Ctrl-C may have interrupted the formatter. The last commit must still be sent.
        Thread.interrupted();
        rewind(consumer);
        consumer.close();
        flush();
        err.println("Processed a total of " + messages + " messages");
        err.flush();
    }

    private void flush() {
        try {
            records.flush();
        } catch (IOException e) {
            // The reader of standard output has closed it. Standard error may still be read.
        }
    }

    /** Records that were read but not printed are left for the next reader of this group. */
    private void rewind(Consumer<byte[], byte[]> consumer) {
        Map<TopicPartition, Long> notShown = new HashMap<>();
        if (postponed != null) {
            notShown.put(new TopicPartition(postponed.topic(), postponed.partition()), postponed.offset());
        }
        received.forEachRemaining(record ->
                notShown.putIfAbsent(new TopicPartition(record.topic(), record.partition()), record.offset()));
        Set<TopicPartition> assigned = notShown.isEmpty() ? Set.of() : consumer.assignment();
        notShown.forEach((partition, offset) -> {
            if (assigned.contains(partition)) {
                consumer.seek(partition, offset);
            }
        });
    }

    private Consumer<byte[], byte[]> connect(Map<String, String> settings) {
        if (options.topic != null && options.topic.isEmpty()) {
            throw ToolException.illegal("Topic collection to subscribe to cannot contain null or empty topic");
        }
        Pattern include = options.pattern() == null ? null : Pattern.compile(options.pattern());
        Consumer<byte[], byte[]> consumer;
        try {
            consumer = new Consumer<>(settings, Deserializers.byteArray(), Deserializers.byteArray());
        } catch (ConfigException e) {
            if (e.getMessage().startsWith("Invalid value ")) {
                throw e;
            }
            throw ToolException.kafka("Failed to construct kafka consumer\n" + e.getMessage());
        }
        if (options.partition != null) {
            begin(consumer, new TopicPartition(options.topic, options.partition), options.startOffset());
        } else if (include != null) {
            consumer.subscribe(include);
        } else {
            consumer.subscribe(List.of(options.topic));
        }
        return consumer;
    }

    private static void begin(Consumer<byte[], byte[]> consumer, TopicPartition partition, long offset) {
        consumer.assign(List.of(partition));
        if (offset == ConsoleConsumerOptions.EARLIEST) {
            consumer.seekToBeginning(List.of(partition));
        } else if (offset == ConsoleConsumerOptions.LATEST) {
            consumer.seekToEnd(List.of(partition));
        } else {
            consumer.seek(partition, offset);
        }
    }

    private int process(Consumer<byte[], byte[]> consumer, MessageFormatter formatter) throws IOException {
        long timeoutMs = options.timeoutMs < 0 ? Long.MAX_VALUE : options.timeoutMs;
        while (messages < options.maxMessages || options.maxMessages == -1) {
            if (!received.hasNext()) {
                records.flush();
                try {
                    received = receive(consumer, timeoutMs);
                } catch (WakeupException e) {
                    return SUCCESS;
                } catch (BootstrapException e) {
                    hint(e);
                    return FAILURE;
                } catch (RuntimeException e) {
                    log.error(LOGGER, "Error processing message, terminating consumer process: ", shown(e));
                    hint(e);
                    return SUCCESS;
                }
            }
            if (!show(received.next(), formatter)) {
                return FAILURE;
            }
        }
        return SUCCESS;
    }

    /** Returns false if the record must be left for the next reader. */
    private boolean show(ConsumerRecord<byte[], byte[]> record, MessageFormatter formatter) throws IOException {
        messages++;
        try {
            formatter.write(record, records);
        } catch (FormatterUnavailableException e) {
            messages--;
            postponed = record;
            flush();
            err.println("Stopping before offset " + record.offset() + " of " + record.topic() + "-" + record.partition()
                    + ". " + e.getMessage());
            return false;
        } catch (RuntimeException e) {
            if (!options.skipOnError) {
                throw e;
            }
            log.error(LOGGER, "Error processing message, skipping this message: ", ShownFailure.of(e));
        } finally {
            waiting = null;
        }
        return true;
    }

    private static Throwable shown(RuntimeException e) {
        return e instanceof ShownFailure ? e : ShownFailure.of(e);
    }

    private static Iterator<ConsumerRecord<byte[], byte[]>> receive(Consumer<byte[], byte[]> consumer, long timeoutMs) {
        Duration wait = Duration.ofMillis(Math.min(timeoutMs, LONGEST_WAIT_MS));
        long beganNs = System.nanoTime();
        while (true) {
            Iterator<ConsumerRecord<byte[], byte[]>> records =
                    consumer.poll(wait).iterator();
            if (records.hasNext()) {
                return records;
            }
            if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNs) >= timeoutMs) {
                throw ShownFailure.named(TIMEOUT);
            }
        }
    }
}
