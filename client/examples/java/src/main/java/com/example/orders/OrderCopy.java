package com.example.orders;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Copies each order exactly once to another topic, until Ctrl-C. A transaction contains the copies and the offsets of the
 * originals, so both are committed or none. Consumers of the copies need {@code isolation.level=read_committed}.
 */
public final class OrderCopy {
    private OrderCopy() {}

    public static void main(String[] args) {
        String servers = args.length > 0 ? args[0] : "localhost:9092";
        // Each running instance needs its own id, and the same one after a restart.
        String instance = args.length > 1 ? args[1] : "order-copy-1";
        AtomicBoolean stopping = new AtomicBoolean();
        CompletableFuture<Void> closed = new CompletableFuture<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stopping.set(true);
            closed.join(); // The JVM exits when this thread ends.
        }));

        try (Consumer<String, String> consumer = consumer(servers);
                Producer<String, String> producer = producer(servers, instance)) {
            producer.initTransactions(); // Aborts a transaction that the previous run has left open.
            consumer.subscribe(List.of("orders"));
            while (!stopping.get()) {
                ConsumerRecords<String, String> orders = consumer.poll(Duration.ofMillis(500));
                if (!orders.isEmpty()) {
                    copy(orders, consumer, producer);
                }
            }
        } finally {
            closed.complete(null);
        }
    }

    private static Consumer<String, String> consumer(String servers) {
        Map<String, Object> settings = Map.of(
                ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, servers,
                ConsumerConfig.GROUP_ID_CONFIG, "order-copy",
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest",
                // The producer commits the offsets.
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false",
                ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private static Producer<String, String> producer(String servers, String instance) {
        Map<String, Object> settings = Map.of(
                ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, servers, ProducerConfig.TRANSACTIONAL_ID_CONFIG, instance);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static void copy(
            ConsumerRecords<String, String> orders,
            Consumer<String, String> consumer,
            Producer<String, String> producer) {
        producer.beginTransaction();
        try {
            for (ConsumerRecord<String, String> order : orders) {
                producer.send(new ProducerRecord<>("orders-copy", order.key(), order.value()));
            }
            producer.sendOffsetsToTransaction(orders.nextOffsets(), consumer.groupMetadata());
            producer.commitTransaction(); // Throws if an order was not delivered.
            System.out.println("Copied " + orders.count() + " orders");
        } catch (KafkaException e) {
            System.err.println("Copying " + orders.count() + " orders again after " + e);
            // Throws if this producer cannot continue, for example because another one uses its id.
            // Then the program ends, and can be started again.
            producer.abortTransaction();
            for (TopicPartition partition : orders.partitions()) {
                consumer.seek(partition, orders.records(partition).get(0).offset());
            }
        }
    }
}
