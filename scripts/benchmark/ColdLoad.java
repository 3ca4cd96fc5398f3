import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Apache's producers with small records, beside consumers that each read one partition of another topic from its beginning. Each
 * input line is a round: {@code BOOTSTRAP NEW_TOPIC OLD_TOPIC CONSUMERS SECONDS}. The answer has the median and the 99th percentile
 * of the producers' latencies in microseconds, and the bytes per second of all consumers.
 */
public final class ColdLoad {
    /** Each has a connection of its own, so that some share a network thread with a consumer. */
    private static final int PRODUCERS = 6;

    private static final int RECORDS_PER_SECOND = 300;
    private static final long SECOND_NS = 1_000_000_000L;

    private ColdLoad() {}

    public static void main(String[] args) throws Exception {
        BufferedReader rounds = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String round = rounds.readLine(); round != null; round = rounds.readLine()) {
            String[] words = round.split(" ");
            System.out.println(
                    run(words[0], words[1], words[2], Integer.parseInt(words[3]), Integer.parseInt(words[4])));
        }
    }

    private static String run(String bootstrap, String newTopic, String oldTopic, int consumers, int seconds)
            throws InterruptedException, ExecutionException {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(newTopic, new byte[100]);
        List<KafkaProducer<byte[], byte[]>> producers = new ArrayList<>();
        for (int i = 0; i < PRODUCERS; i++) {
            Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, "acks", "1", "linger.ms", "0");
            producers.add(new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer()));
            // The first record waits for the connection.
            producers.get(i).send(record).get();
        }
        List<FutureTask<Long>> rates = new ArrayList<>();
        for (int i = 0; i < consumers; i++) {
            TopicPartition partition = new TopicPartition(oldTopic, i);
            rates.add(new FutureTask<>(() -> consume(bootstrap, partition, seconds)));
            new Thread(rates.get(i)).start();
        }
        long[] latencies = produce(producers, record, seconds);
        producers.forEach(KafkaProducer::close);
        long bytesPerSecond = 0;
        for (Future<Long> rate : rates) {
            bytesPerSecond += rate.get();
        }
        return latencies[latencies.length / 2] + " " + latencies[latencies.length * 99 / 100] + " " + bytesPerSecond;
    }

    /** Returns the sorted latencies. Each counts from the time at which its record was due. The consumers start in the first second. */
    private static long[] produce(
            List<KafkaProducer<byte[], byte[]>> producers, ProducerRecord<byte[], byte[]> record, int seconds)
            throws InterruptedException, ExecutionException {
        long[] latencies = new long[seconds * RECORDS_PER_SECOND];
        List<Future<?>> acknowledgements = new ArrayList<>();
        long start = System.nanoTime();
        for (int i = 0; i < latencies.length; i++) {
            int index = i;
            long due = start + i * SECOND_NS / RECORDS_PER_SECOND;
            for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
            acknowledgements.add(producers
                    .get(i % PRODUCERS)
                    .send(record, (metadata, exception) -> latencies[index] = (System.nanoTime() - due) / 1000));
        }
        for (Future<?> acknowledgement : acknowledgements) {
            acknowledgement.get();
        }
        return Arrays.stream(latencies).skip(RECORDS_PER_SECOND).sorted().toArray();
    }

    /** Returns the bytes per second. */
    private static long consume(String bootstrap, TopicPartition partition, int seconds) {
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap);
        try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            long bytes = 0;
            for (long start = System.nanoTime(); System.nanoTime() - start < seconds * SECOND_NS; ) {
                for (var record : consumer.poll(Duration.ofMillis(20))) {
                    bytes += record.serializedValueSize();
                }
            }
            return bytes / seconds;
        }
    }
}
