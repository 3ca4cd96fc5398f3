import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Transactional producers of Kafka 4 with their default settings. Each commits one transaction after the other, with one record
 * for each of two partitions. Each line of the input is a command:
 *
 * <ul>
 *   <li>{@code open BOOTSTRAP TOPIC ID_PREFIX PRODUCERS} returns when each producer has aborted one transaction.
 *   <li>{@code commit SECONDS} answers with the number of commits, the time for all, and the median and the 99th percentile of
 *       their latencies. Times are in microseconds.
 *   <li>{@code close VERSION} fails unless {@code read_committed} sees exactly the committed records, and all transactions had
 *       this transaction version.
 * </ul>
 */
public final class TransactionLoad {
    private static final int RECORDS = 2;
    private static final int RECORD_BYTES = 100;
    private static final int ABORTED = -1;
    private static final long LIMIT_SECONDS = 120;

    private final String bootstrap;
    private final List<TopicPartition> partitions;
    private final KafkaConsumer<byte[], byte[]> committed;
    private final List<Writer> writers = new ArrayList<>();

    private TransactionLoad(String bootstrap, String topic) {
        this.bootstrap = bootstrap;
        committed = consumer("read_committed");
        partitions = IntStream.range(0, committed.partitionsFor(topic).size())
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
    }

    public static void main(String[] args) throws Exception {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        TransactionLoad load = null;
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ");
            String answer = "done";
            switch (words[0]) {
                case "open" -> {
                    load = new TransactionLoad(words[1], words[2]);
                    load.open(words[3], Integer.parseInt(words[4]));
                }
                case "commit" -> answer = load.commit(Integer.parseInt(words[1]));
                default -> load.close(Integer.parseInt(words[1]));
            }
            System.out.println(answer);
        }
    }

    private void open(String idPrefix, int count) {
        committed.assign(partitions);
        committed.endOffsets(partitions).forEach(committed::seek);
        for (int i = 0; i < count; i++) {
            writers.add(new Writer(idPrefix + i, i));
        }
        inParallel(Writer::initAndAbort);
    }

    private String commit(int seconds) {
        long start = System.nanoTime();
        inParallel(writer -> writer.commitUntil(start + TimeUnit.SECONDS.toNanos(seconds)));
        long micros = (System.nanoTime() - start) / 1000;
        List<Long> sorted = writers.stream().flatMap(writer -> writer.latencies.stream()).sorted().toList();
        int count = sorted.size();
        return count + " " + micros + " " + sorted.get(count / 2) + " " + sorted.get((int) (count * 0.99));
    }

    private void close(int version) throws Exception {
        inParallel(writer -> writer.producer.close());
        checkRecords();
        committed.close();
        checkVersion(version);
    }

    private void checkRecords() {
        Map<TopicPartition, Long> ends;
        try (var uncommitted = consumer("read_uncommitted")) {
            ends = uncommitted.endOffsets(partitions);
        }
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
        while (partitions.stream().anyMatch(partition -> committed.position(partition) < ends.get(partition))) {
            check(System.nanoTime() < deadline, "read_committed did not reach the end of the topic");
            for (var record : committed.poll(Duration.ofMillis(100))) {
                ByteBuffer value = ByteBuffer.wrap(record.value());
                Writer writer = writers.get(value.getInt());
                int expected = writer.received[value.getInt()]++;
                int transaction = value.getInt();
                check(transaction == expected, writer.id + ": read transaction " + transaction + " instead of " + expected);
            }
        }
        for (Writer writer : writers) {
            for (int received : writer.received) {
                int commits = writer.latencies.size();
                check(received == commits, writer.id + ": read " + received + " of " + commits + " transactions");
            }
        }
    }

    /** Only version 2 bumps the epoch with each commit and abort. After an overflow it starts again at 0. */
    private void checkVersion(int version) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            var states = admin.describeTransactions(writers.stream().map(writer -> writer.id).toList());
            for (Writer writer : writers) {
                int epoch = states.description(writer.id).get().producerEpoch();
                int expected = version == 2 ? (writer.latencies.size() + 1) % Short.MAX_VALUE : 0;
                check(epoch == expected, writer.id + " has epoch " + epoch + ", but version " + version + " gives " + expected);
            }
        }
    }

    private KafkaConsumer<byte[], byte[]> consumer(String isolationLevel) {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "isolation.level", isolationLevel),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
    }

    private void inParallel(Consumer<Writer> job) {
        writers.stream()
                .map(writer -> CompletableFuture.runAsync(() -> job.accept(writer), task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    /** The bench shows only the end of the error output, where a stack trace would hide the problem. */
    private static void check(boolean holds, String problem) {
        if (!holds) {
            System.err.println(problem);
            System.exit(1);
        }
    }

    private final class Writer {
        private final String id;
        private final int index;
        private final KafkaProducer<byte[], byte[]> producer;
        private final List<Long> latencies = new ArrayList<>();
        private final int[] received = new int[RECORDS];

        Writer(String id, int index) {
            this.id = id;
            this.index = index;
            producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", bootstrap, "transactional.id", id),
                    new ByteArraySerializer(),
                    new ByteArraySerializer());
        }

        /** Opens the connections, and leaves records in the log that the consumer must not see. */
        void initAndAbort() {
            producer.initTransactions();
            beginAndSend(ABORTED);
            producer.flush();
            producer.abortTransaction();
        }

        /** A latency includes the sending of the records, because that is where a broker waits for the previous transaction. */
        void commitUntil(long deadline) {
            do {
                beginAndSend(latencies.size());
                long start = System.nanoTime();
                producer.commitTransaction();
                latencies.add((System.nanoTime() - start) / 1000);
            } while (System.nanoTime() < deadline);
        }

        private void beginAndSend(int transaction) {
            producer.beginTransaction();
            for (int i = 0; i < RECORDS; i++) {
                TopicPartition to = partitions.get((index + i) % partitions.size());
                ByteBuffer value = ByteBuffer.allocate(RECORD_BYTES).putInt(index).putInt(i).putInt(transaction);
                producer.send(new ProducerRecord<>(to.topic(), to.partition(), null, value.array()));
            }
        }
    }
}
