package io.barnabas.tools.load;

import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.consumer.Consumer;
import io.barnabas.clients.consumer.ConsumerRebalanceListener;
import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.clients.consumer.ConsumerRecords;
import io.barnabas.clients.serialization.Deserializers;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.Tool;
import java.io.IOException;
import java.io.PrintStream;
import java.text.SimpleDateFormat;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-consumer-perf-test.sh}: reads records and prints the throughput. */
@UsesCluster(changedBy = UsesCluster.ALWAYS)
@Command(
        name = "kafka-consumer-perf-test.sh",
        description = "Measures how fast one consumer reads a topic.",
        footer = {
            "# Write 10000 records of 1 KiB to try it on",
            "kafka-producer-perf-test.sh --topic samples --num-records 10000 --record-size 1024 --throughput -1 --producer-props bootstrap.servers=localhost:9092",
            "# Read them",
            "kafka-consumer-perf-test.sh --bootstrap-server localhost:9092 --topic samples --messages 10000",
            "# The same with fetches of 4 MiB, and with the totals as metrics",
            "kafka-consumer-perf-test.sh --bootstrap-server localhost:9092 --topic samples --messages 10000 --fetch-size 4194304 --print-metrics"
        })
public final class ConsumerPerformance extends Tool {
    private static final Duration POLL = Duration.ofMillis(100);

    @Mixin
    final ConsumerPerformanceOptions options = new ConsumerPerformanceOptions();

    private final ProgressLine progress;

    ConsumerPerformance(PrintStream out, PrintStream err, ProgressLine progress) {
        super(Syntax.JOPT, out, err);
        this.progress = progress;
    }

    public static void main(String[] args) {
        exit(new ConsumerPerformance(System.out, System.err, ProgressLine.onTerminal(System.err)), args);
    }

    @Override
    public Integer call() throws IOException {
        options.check();
        SimpleDateFormat dateFormat = options.dateFormat();
        if (options.threads != null || options.fetchThreads != null) {
            out.println("WARNING: option [threads] and [num-fetch-threads] have been deprecated and will be"
                    + " ignored by the test");
        }
        if (!options.hideHeader) {
            ConsumptionStats.printHeader(out, options.showDetailedStats);
        }
        long wanted = options.messages;
        Map<String, String> settings = options.consumerSettings();
        try (Consumer<byte[], byte[]> consumer =
                new Consumer<>(settings, Deserializers.byteArray(), Deserializers.byteArray())) {
            ConsumptionStats stats = new ConsumptionStats(out, dateFormat, System.currentTimeMillis());
            consume(consumer, wanted, stats);
            long endMs = System.currentTimeMillis();
            progress.end();
            if (stats.messages() < wanted) {
                out.println("WARNING: Exiting before consuming the expected number of messages: timeout ("
                        + options.timeoutMs + " ms) exceeded.");
                hint("ask for fewer --messages, or wait longer with --timeout.");
            }
            if (!options.showDetailedStats) {
                stats.printTotal(endMs);
            }
            if (options.printMetrics) {
                stats.metrics(settings.get(ClientConfigs.CLIENT_ID)).print(out);
            }
            return SUCCESS;
        }
    }

    private void consume(Consumer<byte[], byte[]> consumer, long wanted, ConsumptionStats stats) {
        consumer.subscribe(List.of(options.topic), new Rebalances(stats));
        long nowMs = System.currentTimeMillis();
        long lastReceivedMs = nowMs;
        while (stats.messages() < wanted && nowMs - lastReceivedMs <= options.timeoutMs) {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
            nowMs = System.currentTimeMillis();
            if (records.isEmpty()) {
                continue;
            }
            lastReceivedMs = nowMs;
            for (TopicPartition partition : records.partitions()) {
                for (ConsumerRecord<byte[], byte[]> record : records.records(partition)) {
                    stats.add(size(record.key()) + size(record.value()));
                }
            }
            if (options.showDetailedStats && stats.intervalMs(nowMs) >= options.reportingIntervalMs) {
                stats.printInterval(nowMs);
            }
            progress.show(nowMs, stats.messages(), wanted);
        }
    }

    private static long size(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    private record Rebalances(ConsumptionStats stats) implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            stats.onRevoked(System.currentTimeMillis());
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            stats.onAssigned(System.currentTimeMillis());
        }
    }
}
