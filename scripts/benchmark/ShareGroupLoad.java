import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Share consumers of Kafka 4 with their default settings, which accept all records of one partition. Each line of the input is a
 * command, and is answered with the microseconds that it took:
 *
 * <ul>
 *   <li>{@code join BOOTSTRAP GROUP TOPIC CONSUMERS} returns when all consumers have the partition.
 *   <li>{@code read RECORDS} returns when each offset was received.
 *   <li>{@code leave} closes the consumers, and fails if the broker has refused an acknowledgement.
 * </ul>
 */
public final class ShareGroupLoad {
    private static final long LIMIT_SECONDS = 120;

    private final List<KafkaShareConsumer<byte[], byte[]>> consumers = new ArrayList<>();
    private final BitSet received = new BitSet();
    private int complete;
    private volatile Exception refused;

    private ShareGroupLoad() {}

    public static void main(String[] args) throws Exception {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        ShareGroupLoad load = new ShareGroupLoad();
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ");
            long start = System.nanoTime();
            switch (words[0]) {
                case "join" -> load.join(words[1], words[2], words[3], Integer.parseInt(words[4]));
                case "read" -> load.read(Integer.parseInt(words[1]));
                default -> load.leave();
            }
            System.out.println((System.nanoTime() - start) / 1000);
        }
    }

    private void join(String bootstrap, String group, String topic, int count) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            AlterConfigOp earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), List.of(earliest)))
                    .all()
                    .get();
            for (int i = 0; i < count; i++) {
                KafkaShareConsumer<byte[], byte[]> consumer = new KafkaShareConsumer<>(
                        Map.of("bootstrap.servers", bootstrap, "group.id", group),
                        new ByteArrayDeserializer(),
                        new ByteArrayDeserializer());
                consumer.setAcknowledgementCommitCallback((offsets, error) -> {
                    if (error != null) {
                        refused = error;
                    }
                });
                consumer.subscribe(List.of(topic));
                // The first poll starts the join. It goes on in the background.
                receive(consumer.poll(Duration.ZERO));
                consumers.add(consumer);
            }
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
            while (membersWithPartition(admin, group) < count) {
                if (System.nanoTime() > deadline) {
                    throw new IllegalStateException("not all consumers got the partition");
                }
                Thread.sleep(200);
            }
        }
    }

    private static long membersWithPartition(Admin admin, String group) throws Exception {
        try {
            return admin.describeShareGroups(List.of(group)).all().get().get(group).members().stream()
                    .filter(member -> !member.assignment().topicPartitions().isEmpty())
                    .count();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof GroupIdNotFoundException) {
                return 0;
            }
            throw e;
        }
    }

    private void read(int records) throws Exception {
        withEachConsumer(consumer -> {
            while (receive(consumer.poll(Duration.ofMillis(20))) < records) {
                // The next poll accepts these records.
            }
        });
    }

    /** Returns how many offsets from 0 on were received without a gap. */
    private int receive(ConsumerRecords<byte[], byte[]> records) {
        synchronized (received) {
            records.forEach(record -> received.set((int) record.offset()));
            complete = received.nextClearBit(complete);
            return complete;
        }
    }

    private void leave() throws Exception {
        withEachConsumer(consumer -> {
            consumer.commitSync();
            consumer.close();
        });
        if (refused != null) {
            throw refused;
        }
        consumers.clear();
        received.clear();
        complete = 0;
    }

    private void withEachConsumer(Consumer<KafkaShareConsumer<byte[], byte[]>> action) throws Exception {
        List<Callable<Object>> tasks = consumers.stream()
                .map(consumer -> Executors.callable(() -> action.accept(consumer)))
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(tasks.size());
        try {
            for (Future<Object> task : threads.invokeAll(tasks, LIMIT_SECONDS, TimeUnit.SECONDS)) {
                task.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }
}
