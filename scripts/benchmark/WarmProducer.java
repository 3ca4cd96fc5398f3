import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Apache's producer in a JVM that lives through all rounds. Each input line is a round, with tabs between
 * {@code TOPIC RECORD_BYTES RECORDS key=value...}. The answer is the time until all records were acknowledged, in
 * microseconds.
 *
 * <p>kafka-producer-perf-test compiles itself again in every round and draws a random number for every byte. On a small
 * machine it needs more CPU time than the broker, so its throughput says little about the broker.
 */
public final class WarmProducer {
    private WarmProducer() {}

    public static void main(String[] args) throws Exception {
        BufferedReader rounds = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String round = rounds.readLine(); round != null; round = rounds.readLine()) {
            String[] words = round.split("\t");
            Properties config = new Properties();
            for (int i = 3; i < words.length; i++) {
                String[] setting = words[i].split("=", 2);
                config.put(setting[0], setting[1]);
            }
            System.out.println(send(config, words[0], Integer.parseInt(words[1]), Integer.parseInt(words[2])));
        }
    }

    private static long send(Properties config, String topic, int size, int records) {
        byte[] value = new byte[size];
        new Random(0).nextBytes(value);
        AtomicReference<Exception> failure = new AtomicReference<>();
        Callback callback = (metadata, exception) -> failure.compareAndSet(null, exception);
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            // The first record waits for the connection and the producer id.
            producer.send(new ProducerRecord<>(topic, value), callback);
            producer.flush();
            long start = System.nanoTime();
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>(topic, value), callback);
            }
            producer.flush();
            if (failure.get() != null) {
                throw new IllegalStateException("A record was not acknowledged", failure.get());
            }
            return (System.nanoTime() - start) / 1000;
        }
    }
}
