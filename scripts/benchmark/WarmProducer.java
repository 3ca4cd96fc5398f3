import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Apache's producer in a JVM that lives through all rounds. Each input line is a round, with tabs between
 * {@code TOPIC RECORD_BYTES RECORDS RECORDS_PER_SECOND key=value...}. With a rate of 0, it sends as fast as it can, and
 * answers with the time until all records were acknowledged. With another rate, it answers with the median and the 99th
 * percentile of the latencies. All times are in microseconds. With a rate of -1, it sends one record at a time for
 * {@code RECORDS} seconds, and answers with their number.
 *
 * <p>A new JVM compiles the producer for about 15 seconds. On a small machine that takes more CPU time than the broker
 * needs, and it decides both the throughput and the 99th percentile. kafka-producer-perf-test also draws a random number
 * for every byte, and counts in whole milliseconds.
 */
public final class WarmProducer {
    private final KafkaProducer<byte[], byte[]> producer;
    private final ProducerRecord<byte[], byte[]> record;
    private final AtomicReference<Exception> failure = new AtomicReference<>();
    private final Callback noteFailure = (metadata, exception) -> failure.compareAndSet(null, exception);

    private WarmProducer(KafkaProducer<byte[], byte[]> producer, String topic, int recordBytes) {
        byte[] value = new byte[recordBytes];
        new Random(0).nextBytes(value);
        this.producer = producer;
        this.record = new ProducerRecord<>(topic, value);
    }

    public static void main(String[] args) throws Exception {
        BufferedReader rounds = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String round = rounds.readLine(); round != null; round = rounds.readLine()) {
            System.out.println(run(round.split("\t")));
        }
    }

    private static String run(String[] words) {
        int records = Integer.parseInt(words[2]);
        int perSecond = Integer.parseInt(words[3]);
        Properties config = new Properties();
        for (int i = 4; i < words.length; i++) {
            String[] setting = words[i].split("=", 2);
            config.put(setting[0], setting[1]);
        }
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            WarmProducer load = new WarmProducer(producer, words[0], Integer.parseInt(words[1]));
            // The first record waits for the connection and the producer id.
            load.sendAtOnce(1);
            return switch (perSecond) {
                case -1 -> load.sendOneByOne(records);
                case 0 -> load.sendAtOnce(records);
                default -> load.sendAtRate(records, perSecond);
            };
        }
    }

    /** At a fixed rate, a slow broker would get several records in a batch, which would hide the cost of a request. */
    private String sendOneByOne(int seconds) {
        int records = 1;
        for (long start = System.nanoTime(); System.nanoTime() - start < seconds * 1_000_000_000L; records++) {
            sendAtOnce(1);
        }
        return String.valueOf(records);
    }

    private String sendAtOnce(int records) {
        long start = System.nanoTime();
        for (int i = 0; i < records; i++) {
            producer.send(record, noteFailure);
        }
        awaitAcknowledgements();
        return String.valueOf((System.nanoTime() - start) / 1000);
    }

    /** A latency counts from the time at which its record was due. The first second opens the other connections. */
    private String sendAtRate(int records, int perSecond) {
        long[] latencies = new long[records];
        long start = System.nanoTime();
        for (int i = 0; i < records; i++) {
            int index = i;
            long due = start + i * 1_000_000_000L / perSecond;
            for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
            producer.send(record, (metadata, exception) -> {
                latencies[index] = (System.nanoTime() - due) / 1000;
                noteFailure.onCompletion(metadata, exception);
            });
        }
        awaitAcknowledgements();
        long[] counted = Arrays.copyOfRange(latencies, perSecond, records);
        Arrays.sort(counted);
        return counted[counted.length / 2] + " " + counted[(int) (counted.length * 0.99)];
    }

    private void awaitAcknowledgements() {
        producer.flush();
        if (failure.get() != null) {
            throw new IllegalStateException("A record was not acknowledged", failure.get());
        }
    }
}
