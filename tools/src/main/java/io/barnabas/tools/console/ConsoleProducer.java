package io.barnabas.tools.console;

import io.barnabas.cli.StandardStream;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.producer.Callback;
import io.barnabas.clients.producer.Producer;
import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.clients.serialization.Serializers;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.Hints;
import io.barnabas.tools.KeyValues;
import io.barnabas.tools.SendFailures;
import io.barnabas.tools.ShownFailure;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.Tool;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-console-producer.sh}: writes each line of standard input to a topic. */
@UsesCluster(changedBy = UsesCluster.ALWAYS)
@Command(
        name = "kafka-console-producer.sh",
        description = "Writes each line of standard input to a topic, as one record.",
        modelTransformer = ConsoleProducerOptions.ShowBrokerList.class,
        footer = {
            "# Write one record. Without the pipe, type one per line and end with Ctrl-D",
            "echo hello | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic greetings",
            "# Write a record with a key",
            "echo alice:hello | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic"
                    + " greetings --property parse.key=true --property key.separator=:",
            "# Write JSON as Avro, and register its schema",
            "echo '{\"name\":\"alice\"}' | kafka-avro-console-producer.sh --bootstrap-server"
                    + " localhost:9092 --topic users --property"
                    + " value.schema='{\"type\":\"record\",\"name\":\"User\",\"fields\":[{\"name\":\"name\",\"type\":\"string\"}]}'"
        })
public final class ConsoleProducer extends Tool {
    private static final String LOGGER = "org.apache.kafka.clients.producer.internals.ErrorLoggingCallback";
    private static final long CLOSE_ON_EXIT_MS = 2000;
    private static final Set<Errors> DENIALS =
            Set.of(Errors.TOPIC_AUTHORIZATION_FAILED, Errors.INVALID_TOPIC_EXCEPTION);
    private static final long DENIAL_NS = 1_000_000_000L;

    @Mixin
    final ConsoleProducerOptions options = new ConsoleProducerOptions();

    private final InputStream in;
    private final boolean terminal;
    private final SendFailures failures;
    private final AtomicLong sent = new AtomicLong();
    private volatile BootstrapException unreachable;
    private volatile boolean exiting;
    private volatile Denial denial;
    /** Null unless the command copies records. */
    private volatile CopyOutcome outcome;

    private String lastHint;

    /** A failure that all records share for a moment. The producer would ask the brokers again for each one, which takes a second. */
    private record Denial(Exception failure, long untilNs) {}

    /** @param terminal whether the input is a terminal */
    ConsoleProducer(InputStream in, boolean terminal, PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
        this.in = in;
        this.terminal = terminal;
        // A person who types records must learn of each one that fails.
        this.failures = new SendFailures(terminal || !StandardStream.ERR.isTerminal());
    }

    public static void main(String[] args) {
        exit(
                new ConsoleProducer(
                        System.in,
                        StandardStream.IN.isTerminal() && StandardStream.OUT.isTerminal(),
                        System.out,
                        System.err),
                args);
    }

    @Override
    public Integer call() throws IOException, ExecutionException, InterruptedException {
        String servers = options.check(given(), err);
        Map<String, String> readerSettings = options.readerSettings();
        KeyValues.misspelt(readerSettings.keySet(), LineMessageReader.PROPERTIES)
                .forEach(this::hint);
        Map<String, String> producerSettings = options.producerSettings(servers);
        MessageReader lines = new LineMessageReader(options.topic, readerSettings, in, terminal ? out : null);
        MessageReader reader =
                options.usesAvro() ? new AvroMessageReader(options.topic, lines, readerSettings, err::println) : lines;
        CopyTarget target = options.exactBytes ? CopyTarget.describe(options, producerSettings, err::println) : null;
        Producer<byte[], byte[]> producer =
                new Producer<>(producerSettings, Serializers.byteArray(), Serializers.byteArray());
        // Sends the typed records even after ctrl-C, if a broker is reachable.
        Thread onExit = new Thread(
                () -> {
                    exiting = true;
                    producer.close(CLOSE_ON_EXIT_MS);
                    report();
                },
                "producer-shutdown-hook");
        Runtime.getRuntime().addShutdownHook(onExit);
        if (terminal) {
            producer.unreachable().thenAccept(this::exitWhileReading);
        }
        try {
            if (target != null) {
                copy(lines, target, producer);
            } else {
                MisspeltTopic.report(options.topic, null, producerSettings, this::hint);
                sendAll(reader, producer);
            }
        } catch (IllegalStateException e) {
            // After Ctrl-C, the hook closes the producer while there may be more input.
            if (!exiting) {
                throw e;
            }
        } finally {
            producer.close();
        }
        return unreachable == null ? report() : failed(unreachable);
    }

    /** Says once what was not stored, and returns the exit code. */
    private int report() {
        if (outcome != null) {
            outcome.report(err);
        }
        return failures.report(sent.get(), err);
    }

    @Override
    protected int failed(Exception failure) {
        Throwable cause = unwrap(failure);
        if (cause instanceof TerseException) {
            err.println(cause.getMessage());
        } else if (!(cause instanceof BootstrapException)) {
            err.println(kafkaText(cause));
        }
        hint(cause);
        report();
        return FAILURE;
    }

    /** Exits the process, because the main thread is blocked in a read of the input that cannot be interrupted. */
    private void exitWhileReading(ApiException failure) {
        Thread ending = new Thread(
                () -> {
                    err.println();
                    hint(failure);
                    err.flush();
                    Runtime.getRuntime().exit(FAILURE);
                },
                "no-broker");
        ending.start();
    }

    /** Stops at the first failure, because each later record would leave a hole behind it. */
    private void copy(MessageReader lines, CopyTarget target, Producer<byte[], byte[]> producer) throws IOException {
        outcome = new CopyOutcome();
        KeptPartitions kept = new KeptPartitions(producer, options.topic);
        ExactBytesReader reader =
                new ExactBytesReader(lines, target, options.repartition ? (original, key) -> null : kept, err::println);
        while (!outcome.hasFailed()) {
            ProducerRecord<byte[], byte[]> record = reader.read();
            // A failure may have come during the wait for input.
            if (record == null || outcome.hasFailed()) {
                break;
            }
            long line = reader.lineNumber();
            int keyBytes = size(record.key());
            int valueBytes = size(record.value());
            outcome.onSend(line);
            sent.incrementAndGet();
            producer.send(record, (metadata, failure) -> {
                if (failure != null && outcome.onFailure(line, failure)) {
                    onFailure(keyBytes, valueBytes, failure);
                } else if (failure != null) {
                    failures.add(failure);
                }
            });
            if (options.sync || target.isOversized(record)) {
                producer.flush();
            }
        }
        hint(kept.advice());
    }

    private void sendAll(MessageReader reader, Producer<byte[], byte[]> producer)
            throws IOException, ExecutionException, InterruptedException {
        while (unreachable == null) {
            ProducerRecord<byte[], byte[]> record = reader.read();
            if (record == null) {
                return;
            }
            sent.incrementAndGet();
            if (options.sync) {
                try {
                    producer.send(record).get();
                } catch (ExecutionException e) {
                    failures.add(e.getCause());
                    throw e;
                }
            } else if (denial != null && denial.untilNs() - System.nanoTime() > 0) {
                onFailure(size(record.key()), size(record.value()), denial.failure());
            } else {
                producer.send(record, onResult(record));
            }
        }
    }

    /** The callback keeps only the record's sizes. Otherwise each waiting record would be in memory twice. */
    private Callback onResult(ProducerRecord<byte[], byte[]> record) {
        int keyBytes = size(record.key());
        int valueBytes = size(record.value());
        return (metadata, failure) -> {
            if (failure instanceof ApiException api && DENIALS.contains(api.error())) {
                denial = new Denial(failure, System.nanoTime() + DENIAL_NS);
            }
            if (failure != null) {
                onFailure(keyBytes, valueBytes, failure);
            }
        };
    }

    private void onFailure(int keyBytes, int valueBytes, Exception failure) {
        boolean shown = failures.add(failure);
        if (failure instanceof BootstrapException noBroker) {
            unreachable = noBroker;
        } else if (shown) {
            String text = "Error when sending message to topic " + options.topic + " with key: " + shown(keyBytes)
                    + ", value: " + shown(valueBytes) + " with error:";
            new ClientLogger("").error(LOGGER, text, ShownFailure.of(failure));
            hintOnce(Hints.of(failure, given().words()));
        }
    }

    /**
     * Prints a hint unless it repeats the last one, because many records can fail for one reason.
     */
    private synchronized void hintOnce(String cure) {
        if (cure != null && !cure.equals(lastHint)) {
            lastHint = cure;
            hint(cure);
        }
    }

    private static int size(byte[] field) {
        return field == null ? -1 : field.length;
    }

    private static String shown(int size) {
        return size < 0 ? "null" : size + " bytes";
    }
}
