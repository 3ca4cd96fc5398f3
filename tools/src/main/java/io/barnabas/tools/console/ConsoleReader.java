package io.barnabas.tools.console;

import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsageException;
import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.consumer.ConsumerConfig;
import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.clients.consumer.ConsumerRecords;
import io.barnabas.clients.consumer.WakeupException;
import io.barnabas.common.config.ConfigException;
import io.barnabas.tools.ShownFailure;
import io.barnabas.tools.Tool;
import io.barnabas.tools.ToolException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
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
    private static final long EXIT_WAIT_MS = 5000;
    private static final int OUTPUT_BUFFER_BYTES = 1 << 16;
    /** Caps an unlimited wait, so that its deadline does not overflow. */
    private static final long LONGEST_WAIT_MS = Integer.MAX_VALUE;

    /**
     * The options that both commands have.
     *
     * @param topic null if a pattern selects the topics
     * @param maxMessages -1 for no limit
     * @param timeoutMs the longest time without a record, negative for no limit
     * @param skipOnError whether to go on after a record that cannot be formatted
     */
    record Task(String topic, int maxMessages, long timeoutMs, boolean skipOnError, boolean systestEvents) {}

    private final String logger;
    private final ClientLogger log = new ClientLogger("");
    private final OutputStream records;
    private final CountDownLatch done = new CountDownLatch(1);
    private Iterator<ConsumerRecord<byte[], byte[]>> received = Collections.emptyIterator();
    /** The record that is not printed because the formatter was unavailable, or null. */
    private ConsumerRecord<byte[], byte[]> postponed;
    /** The main thread while its formatter waits, or null. At other times an interrupt would prevent the last commit. */
    private volatile Thread waiting;

    private int messages;
    private boolean reported;
    private boolean outputFailed;

    /** @param records where records go, as bytes */
    ConsoleReader(String logger, OutputStream records, PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
        this.logger = logger;
        this.records = new BufferedOutputStream(records, OUTPUT_BUFFER_BYTES);
    }

    /** Creates the consumer, and tells it what to read. */
    abstract void connect(Map<String, String> settings);

    /**
     * Returns the next records, or none. All earlier records have been flushed to the output.
     *
     * @param wanted the number of records that may still be printed
     */
    abstract ConsumerRecords<byte[], byte[]> poll(Duration wait, int wanted);

    /** Called when a record is in the output's buffer, or was skipped because it cannot be formatted. */
    void onProcessed(ConsumerRecord<byte[], byte[]> record, boolean skipped) {}

    /** Ends a poll from another thread. */
    abstract void wakeup();

    /** Closes the consumer. */
    abstract void disconnect(List<ConsumerRecord<byte[], byte[]>> notShown);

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
        return MessageFormatters.named(format.formatter, format.settings(properties), this::notice);
    }

    /** Prints the formatter's notice that a wait begins or ends. It flushes the earlier records first. */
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
        try {
            if (task.topic() != null) {
                MisspeltTopic.report(task.topic(), settings, this::hint);
            }
            return process(task, formatter);
        } catch (IOException e) {
            outputFailed = true;
            err.println("Unable to write to standard out, closing consumer.");
            return SUCCESS;
        } catch (RuntimeException e) {
            report();
            log.error(logger, "Unknown error when running consumer: ", ShownFailure.of(e));
            return FAILURE;
        } finally {
            report();
            done.countDown();
        }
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

    private void report() {
        if (reported) {
            return;
        }
        reported = true;
        // Ctrl-C may have interrupted the formatter. The last commit must still be sent.
        Thread.interrupted();
        List<ConsumerRecord<byte[], byte[]>> notShown = new ArrayList<>();
        if (postponed != null) {
            notShown.add(postponed);
        }
        received.forEachRemaining(notShown::add);
        disconnect(notShown);
        flush();
        err.println("Processed a total of " + messages + " messages");
        err.flush();
    }

    /** Returns whether all records have reached the output. */
    final boolean flush() {
        try {
            records.flush();
            return !outputFailed;
        } catch (IOException e) {
            // The reader of standard output has closed it. Standard error may still be read.
            return false;
        }
    }

    private int process(Task task, MessageFormatter formatter) throws IOException {
        long timeoutMs = task.timeoutMs() < 0 ? Long.MAX_VALUE : task.timeoutMs();
        while (messages < task.maxMessages() || task.maxMessages() == -1) {
            if (!received.hasNext()) {
                records.flush();
                try {
                    received = receive(
                            timeoutMs, task.maxMessages() == -1 ? Integer.MAX_VALUE : task.maxMessages() - messages);
                } catch (WakeupException e) {
                    return SUCCESS;
                } catch (BootstrapException e) {
                    hint(e);
                    return FAILURE;
                } catch (RuntimeException e) {
                    log.error(logger, "Error processing message, terminating consumer process: ", shown(e));
                    hint(e);
                    return SUCCESS;
                }
            }
            if (!show(task, received.next(), formatter)) {
                return FAILURE;
            }
        }
        return SUCCESS;
    }

    /** Returns false if the record must be left for the next reader. */
    private boolean show(Task task, ConsumerRecord<byte[], byte[]> record, MessageFormatter formatter)
            throws IOException {
        messages++;
        try {
            formatter.write(record, records);
            onProcessed(record, false);
        } catch (FormatterUnavailableException e) {
            messages--;
            postponed = record;
            flush();
            err.println("Stopping before offset " + record.offset() + " of " + record.topic() + "-" + record.partition()
                    + ". " + e.getMessage());
            return false;
        } catch (RuntimeException e) {
            if (!task.skipOnError()) {
                throw e;
            }
            log.error(logger, "Error processing message, skipping this message: ", ShownFailure.of(e));
            onProcessed(record, true);
        } finally {
            waiting = null;
        }
        return true;
    }

    private static Throwable shown(RuntimeException e) {
        return e instanceof ShownFailure ? e : ShownFailure.of(e);
    }

    private Iterator<ConsumerRecord<byte[], byte[]>> receive(long timeoutMs, int wanted) {
        long beganNs = System.nanoTime();
        long leftMs = timeoutMs;
        do {
            ConsumerRecords<byte[], byte[]> polled = poll(Duration.ofMillis(Math.min(leftMs, LONGEST_WAIT_MS)), wanted);
            if (!polled.isEmpty()) {
                return polled.iterator();
            }
            leftMs = timeoutMs - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNs);
        } while (leftMs > 0);
        throw ShownFailure.named(TIMEOUT);
    }
}
