package io.barnabas.tools.load;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.producer.Producer;
import io.barnabas.clients.producer.ProducerConfig;
import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.clients.producer.RecordMetadata;
import io.barnabas.clients.serialization.Serializers;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.SendFailures;
import io.barnabas.tools.Tool;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-verifiable-producer.sh}: sends numbers and prints, as JSON, whether each one was acknowledged. */
@UsesCluster(changedBy = UsesCluster.ALWAYS)
@Command(
        name = "kafka-verifiable-producer.sh",
        description =
                "Sends the numbers from 0 upwards, and prints a line of JSON for each acknowledgement or error. It does not retry.",
        footer = {
            "# Send ten numbers",
            "kafka-verifiable-producer.sh --bootstrap-server localhost:9092 --topic numbers --max-messages 10",
            "# Send 50 numbers per second with the keys 0, 1 and 2",
            "kafka-verifiable-producer.sh --bootstrap-server localhost:9092 --topic numbers --max-messages 100 --throughput 50 --repeating-keys 3"
        })
public final class VerifiableProducer extends Tool {
    @Mixin
    final VerifiableOptions connection = new VerifiableOptions();

    @Option(
            names = {"--producer.config", "--command-config"},
            paramLabel = "FILE",
            description = "A properties file with producer settings. It overrides the options.")
    String producerConfig;

    @Heading("Sending")
    @Option(names = "--topic", paramLabel = "NAME", required = true, description = "The topic to write to. Required.")
    String topic;

    @Option(
            names = "--max-messages",
            paramLabel = "N",
            description = "Stop after this many records. Default: go on until Ctrl-C.")
    int limit = -1;

    @Option(
            names = "--throughput",
            paramLabel = "RATE",
            description = "The most records per second. Default: no limit.")
    int rate = -1;

    @Option(
            names = "--acks",
            paramLabel = "0|1|-1",
            description =
                    "Wait for no replica (0), the leader (1) or all in-sync replicas (-1). Default: ${DEFAULT-VALUE}.")
    int acks = -1;

    @Heading("Records")
    @Option(
            names = "--value-prefix",
            paramLabel = "N",
            description = "Put this number and a dot before each value, to tell producers apart: 7.0, 7.1.")
    Integer prefix;

    @Option(
            names = "--repeating-keys",
            paramLabel = "N",
            description = "Use the keys 0 to N-1 in turn. Default: no keys.")
    Integer keys;

    @Option(
            names = "--message-create-time",
            paramLabel = "MS",
            description = "The timestamp at the start, in ms since 1970. It advances with the clock. Default: now.")
    long createTime = -1;

    @GuardedBy("this")
    private long sent;

    @GuardedBy("this")
    private long acked;

    private final SendFailures failures = new SendFailures(true);
    private volatile BootstrapException unreachable;

    VerifiableProducer(PrintStream out, PrintStream err) {
        super(Syntax.ARGPARSE, out, err);
    }

    public static void main(String[] args) {
        exit(new VerifiableProducer(System.out, System.err), args);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (acks < -1 || acks > 1) {
            throw new UsageException("Option acks must be 0, 1 or -1");
        }
        Producer<String, String> producer = new Producer<>(settings(), Serializers.string(), Serializers.string());
        long startMs = System.currentTimeMillis();
        RateLimiter throttle = new RateLimiter(rate, System.nanoTime());
        // Prints the summary at the end of the run and after SIGTERM.
        Thread onExit = new Thread(
                () -> {
                    throttle.stop();
                    finish(producer, startMs);
                },
                "verifiable-producer-shutdown-hook");
        Runtime.getRuntime().addShutdownHook(onExit);
        print(Events.now("startup_complete"));
        sendAll(producer, throttle);
        producer.close();
        if (unreachable != null) {
            throw unreachable;
        }
        synchronized (this) {
            return failures.report(sent, err);
        }
    }

    private Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>();
        settings.put(ClientConfigs.BOOTSTRAP_SERVERS, connection.servers(given()));
        settings.put(ProducerConfig.ACKS, Integer.toString(acks));
        // Failures are reported and not retried.
        settings.put(ProducerConfig.RETRIES, "0");
        settings.putAll(VerifiableOptions.settingsIn(producerConfig));
        suitCommand(settings);
        return settings;
    }

    private ProducerRecord<String, String> record(long index, long startMs) {
        String key = keys == null ? null : Long.toString(keys > 0 ? index % keys : index);
        Long time = createTime == -1 ? null : createTime + System.currentTimeMillis() - startMs;
        return new ProducerRecord<>(topic, null, time, key, (prefix == null ? "" : prefix + ".") + index, List.of());
    }

    private void sendAll(Producer<String, String> producer, RateLimiter throttle) throws InterruptedException {
        long startMs = System.currentTimeMillis();
        for (long i = 0; (limit < 0 || i < limit) && unreachable == null; i++) {
            throttle.await(i);
            if (throttle.isStopped()) {
                return;
            }
            ProducerRecord<String, String> record = record(i, startMs);
            synchronized (this) {
                sent++;
            }
            try {
                producer.send(record, (metadata, failure) -> onCompletion(record, metadata, failure));
            } catch (IllegalStateException closed) {
                onCompletion(record, null, closed);
            }
        }
    }

    private void onCompletion(ProducerRecord<String, String> record, RecordMetadata metadata, Exception failure) {
        if (failure == null) {
            JsonObject event = Events.now("producer_send_success")
                    .with("key", record.key())
                    .with("value", record.value())
                    .with("offset", metadata.offset())
                    .with("topic", metadata.partition().topic())
                    .with("partition", metadata.partition().partition());
            synchronized (this) {
                acked++;
                print(event);
            }
            return;
        }
        failures.add(failure);
        if (failure instanceof BootstrapException noBroker) {
            unreachable = noBroker;
        }
        String name = failure instanceof BootstrapException
                ? "org.apache.kafka.common.errors.TimeoutException"
                : kafkaName(failure);
        print(Events.now("producer_send_error")
                .with("topic", record.topic())
                .with("key", record.key())
                .with("value", record.value())
                .with("exception", "class " + name)
                .with("message", failure.getMessage()));
    }

    private void finish(Producer<String, String> producer, long startMs) {
        producer.close();
        print(Events.now("shutdown_complete"));
        synchronized (this) {
            double seconds = (System.currentTimeMillis() - startMs) / 1000.0;
            print(Events.now("tool_data")
                    .with("sent", sent)
                    .with("acked", acked)
                    .with("target_throughput", rate)
                    .with("avg_throughput", acked / seconds));
        }
        out.flush();
    }

    private synchronized void print(JsonObject event) {
        out.println(event);
    }
}
