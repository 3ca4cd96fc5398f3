package io.barnabas.tools.console;

import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsageException;
import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.consumer.ConsumerConfig;
import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.clients.consumer.WakeupException;
import io.barnabas.common.config.ConfigException;
import io.barnabas.tools.KeyValues;
import io.barnabas.tools.RecordOutput;
import io.barnabas.tools.ShownFailure;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.Tool;
import io.barnabas.tools.ToolException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** The base of both console consumers: prints records until a limit, a failure or Ctrl-C. */
abstract class ConsoleReader extends Tool {
    private static final String TIMEOUT = "org.apache.kafka.common.errors.TimeoutException";
    private static final String TERMINATING = "Error processing message, terminating consumer process: ";
    private static final long EXIT_WAIT_MS = 5000;
    /** In less time than this, a healthy broker may not have answered yet. */
    private static final long CONNECT_MS = 1000;

    private static final int OUTPUT_BUFFER_BYTES = 1 << 16;
    /** Caps an unlimited wait, so that its deadline does not overflow. */
    private static final long LONGEST_WAIT_MS = Integer.MAX_VALUE;

    /**
     * The options that both commands have.
     *
     * @param topic null if a pattern selects the topics, or if the command itself checks that the topic exists
     * @param partition null for all
     * @param maxMessages -1 for no limit
     * @param timeoutMs the longest time without a record, negative for no limit
     * @param skipOnError whether to go on after a record that cannot be formatted
     */
    record Task(
            String topic,
            Integer partition,
            int maxMessages,
            long timeoutMs,
            boolean skipOnError,
            boolean systestEvents) {}

    private final String logger;
    private final ClientLogger log = new ClientLogger("");
    private final RecordOutput output;
    private final CountDownLatch done = new CountDownLatch(1);
    /** The records of the last poll. */
    private final List<ConsumerRecord<byte[], byte[]>> received = new ArrayList<>();
    /** How many of the received records were formatted or skipped. */
    private int processed;
    /** How many of the processed records have reached the output. Only these may be committed. */
    private int written;
    /** The main thread while its formatter waits, or null. At other times an interrupt would prevent the last commit. */
    private volatile Thread waiting;

    /** The written records of all polls. */
    private long messages;

    /** @param records where records go, as bytes */
    ConsoleReader(String logger, OutputStream records, PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
        this.logger = logger;
        this.output = new RecordOutput(records);
    }

    /** Creates the consumer, and tells it what to read. */
    abstract void connect(Map<String, String> settings);

    /**
     * Returns the next records, or none. All earlier records have been flushed to the output.
     *
     * @param wanted the number of records that may still be printed
     */
    abstract Iterable<ConsumerRecord<byte[], byte[]>> poll(Duration wait, int wanted);

    /** Whether no further poll would return a record. */
    boolean isFinished() {
        return false;
    }

    /** Called when a record is in the output's buffer, or was skipped because it cannot be formatted. */
    void onProcessed(ConsumerRecord<byte[], byte[]> record, boolean skipped) {}

    /** Called when all processed records have reached the output. */
    void onWritten() {}

    /** Whether any broker has answered the consumer. */
    abstract boolean hasReachedCluster();

    /** Ends a poll from another thread. */
    abstract void wakeup();

    /**
     * Closes the consumer, and leaves the records that were not written for the next reader.
     *
     * @return false after it has reported that the group may deliver written records again, or has charged others a delivery
     */
    abstract boolean disconnect(List<ConsumerRecord<byte[], byte[]>> notWritten);

    /**
     * The group that the option or the settings name, or null.
     *
     * @throws UsageException if they name different groups
     */
    static String groupId(
            String group, Map<String, String> extra, Map<String, String> fromFile, String settingOptions) {
        List<String> groups = Stream.of(
                        group, extra.get(ConsumerConfig.GROUP_ID), fromFile.get(ConsumerConfig.GROUP_ID))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        if (groups.size() > 1) {
            throw new UsageException(
                    "The group ids do not match: '" + String.join("', '", groups) + "'",
                    "name the group in only one of --group, " + settingOptions + ".");
        }
        return groups.isEmpty() ? null : groups.get(0);
    }

    final MessageFormatter formatter(FormatOptions format, List<String> properties) throws IOException {
        Map<String, String> settings = format.settings(properties);
        KeyValues.misspelt(settings.keySet(), DefaultMessageFormatter.PROPERTIES)
                .forEach(this::hint);
        return MessageFormatters.named(format.formatter, settings, this::notice);
    }

    /** Prints the formatter's notice that a wait begins or ends. It writes the earlier records first. */
    final void notice(String text) {
        waiting = Thread.currentThread();
        flush();
        err.println(text);
    }

    @Override
    protected int failed(Exception failure) {
        if (failure instanceof ToolException) {
            err.println(failure.getMessage());
            return FAILURE;
        }
        return super.failed(failure);
    }

    /** Returns the exit code. */
    final int consume(Task task, Map<String, String> settings, MessageFormatter formatter) {
        try {
            if (task.topic() != null && task.topic().isBlank()) {
                throw ToolException.illegal("Topic collection to subscribe to cannot contain null or empty topic");
            }
            connect(settings);
        } catch (ConfigException | ToolException | PatternSyntaxException e) {
            log.error(logger, "Unknown error when running consumer: ", ShownFailure.of(e));
            hint(e);
            return FAILURE;
        }
        // A warning about the formatter's name is no wait.
        waiting = null;
        Thread onExit = new Thread(() -> stop(task), "consumer-shutdown-hook");
        Runtime.getRuntime().addShutdownHook(onExit);
        int exitCode = FAILURE;
        try {
            if (task.topic() != null) {
                MisspeltTopic.report(task.topic(), task.partition(), settings, this::hint);
            }
            exitCode = process(task, formatter);
        } catch (IOException | RuntimeException e) {
            flush();
            log.error(logger, "Unknown error when running consumer: ", ShownFailure.of(e));
        } finally {
            try {
                exitCode = Math.max(exitCode, finish());
            } finally {
                done.countDown();
            }
        }
        return exitCode;
    }

    /** Handles Ctrl-C. It waits until the number of printed records has been reported. */
    private void stop(Task task) {
        wakeup();
        Thread formatting = waiting;
        if (formatting != null) {
            formatting.interrupt();
        }
        try {
            done.await(EXIT_WAIT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (task.systestEvents()) {
            out.println("shutdown_complete");
            out.flush();
        }
    }

    /** Writes the last records, closes the consumer and prints the total. Returns the exit code of these steps. */
    private int finish() {
        // Ctrl-C may have interrupted the formatter. The last commit must still be sent.
        Thread.interrupted();
        boolean failed = false;
        if (!flush()) {
            err.println("Unable to write to standard out, closing consumer.");
            failed = !output.isClosedPipe();
            if (failed) {
                err.println(kafkaText(output.failure()));
            }
        }
        failed |= !disconnect(received.subList(written, received.size()));
        err.println("Processed a total of " + messages + " messages");
        err.flush();
        return failed ? FAILURE : SUCCESS;
    }

    /** Writes the processed records. Returns whether they have reached the output. */
    private boolean flush() {
        if (!output.writeOut()) {
            return false;
        }
        messages += processed - written;
        written = processed;
        onWritten();
        return true;
    }

    final boolean hasOutputFailed() {
        return output.failure() != null;
    }

    final boolean hasWritten() {
        return messages > 0;
    }

    /** Returns the exit code, without regard to a failure of the output. */
    private int process(Task task, MessageFormatter formatter) throws IOException {
        long timeoutMs = task.timeoutMs() < 0 ? Long.MAX_VALUE : task.timeoutMs();
        long limit = task.maxMessages() == -1 ? Long.MAX_VALUE : task.maxMessages();
        while (messages + processed - written < limit) {
            boolean polls = processed == received.size();
            // A poll may commit all records of the earlier polls, so these must be written before it.
            if ((polls || output.size() >= OUTPUT_BUFFER_BYTES) && !flush()) {
                return SUCCESS;
            }
            if (polls) {
                try {
                    if (!receive(timeoutMs, (int) Math.min(limit - messages, Integer.MAX_VALUE))) {
                        if (isFinished()) {
                            return SUCCESS;
                        }
                        log.error(logger, TERMINATING, ShownFailure.named(TIMEOUT));
                        if (timeoutMs >= CONNECT_MS && !hasReachedCluster()) {
                            hint(
                                    "no broker has answered in that time. kafka-doctor.sh tests the address and the security settings.");
                        }
                        return SUCCESS;
                    }
                } catch (WakeupException e) {
                    return SUCCESS;
                } catch (BootstrapException e) {
                    hint(e);
                    return FAILURE;
                } catch (TerseException e) {
                    err.println(e.getMessage());
                    hint(e);
                    return FAILURE;
                } catch (RuntimeException e) {
                    log.error(logger, TERMINATING, ShownFailure.of(e));
                    hint(e);
                    return FAILURE;
                }
            }
            if (!show(task, received.get(processed), formatter)) {
                return FAILURE;
            }
        }
        return SUCCESS;
    }

    /** Returns false if the record must be left for the next reader. */
    private boolean show(Task task, ConsumerRecord<byte[], byte[]> record, MessageFormatter formatter)
            throws IOException {
        boolean skipped = false;
        try {
            formatter.write(record, output);
            output.endRecord();
        } catch (FormatterUnavailableException e) {
            flush();
            err.println("Stopping before offset " + record.offset() + " of " + record.topic() + "-" + record.partition()
                    + ". " + e.getMessage());
            return false;
        } catch (RuntimeException e) {
            if (!task.skipOnError()) {
                throw e;
            }
            log.error(logger, "Error processing message, skipping this message: ", ShownFailure.of(e));
            output.dropRecord();
            skipped = true;
        } finally {
            waiting = null;
        }
        processed++;
        onProcessed(record, skipped);
        return true;
    }

    /** Waits for the next records. Returns false if none has come in time. */
    private boolean receive(long timeoutMs, int wanted) {
        received.clear();
        processed = 0;
        written = 0;
        long beganNs = System.nanoTime();
        long leftMs = timeoutMs;
        do {
            poll(Duration.ofMillis(Math.min(leftMs, LONGEST_WAIT_MS)), wanted).forEach(received::add);
            leftMs = timeoutMs - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNs);
        } while (received.isEmpty() && leftMs > 0 && !isFinished());
        return !received.isEmpty();
    }
}
