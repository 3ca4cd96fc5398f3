package io.barnabas.tests.integration.clients;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.NewTopic;
import io.barnabas.clients.consumer.Consumer;
import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.clients.producer.Producer;
import io.barnabas.clients.serialization.Deserializers;
import io.barnabas.clients.serialization.Serializers;
import io.barnabas.common.Await;
import io.barnabas.common.TopicPartition;
import io.barnabas.tests.integration.BrokerOfProduct;
import io.barnabas.tests.integration.Product;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * The base of the scenarios for our client library. It provides one broker per class, unique topics, and clients with short
 * time-outs. A scenario class extends it and takes the product as an argument. The test class has a nested class per product.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ClientLibraryFixture {
    static final Duration LIMIT = Duration.ofSeconds(60);

    final Product product;
    private final AtomicInteger topics = new AtomicInteger();
    private BrokerOfProduct broker;
    private Admin admin;

    ClientLibraryFixture(Product product) {
        this.product = product;
    }

    @BeforeAll
    void startBroker(@TempDir Path work) {
        broker = BrokerOfProduct.start(product, work);
        admin = Admin.create(settings(Map.of()));
        Await.until("the broker knows itself", LIMIT, () -> !get(admin.describeCluster())
                .nodes()
                .isEmpty());
    }

    @AfterAll
    void stopBroker() {
        if (admin != null) {
            admin.close();
        }
        if (broker != null) {
            broker.close();
        }
    }

    Product product() {
        return product;
    }

    BrokerOfProduct broker() {
        return broker;
    }

    String bootstrap() {
        return broker.bootstrap();
    }

    /** Returns the admin client that all tests of the class share. */
    Admin admin() {
        return admin;
    }

    /** Returns the settings that every client needs, extended or overridden by {@code more}. */
    Map<String, String> settings(Map<String, String> more) {
        Map<String, String> settings = new HashMap<>();
        settings.put("bootstrap.servers", bootstrap());
        settings.putAll(more);
        return settings;
    }

    /** Creates a topic and returns its name. */
    String newTopic(int partitions, Map<String, String> configs) {
        String name = "scenario-" + topics.incrementAndGet();
        NewTopic topic = new NewTopic(name, partitions, (short) 1).configs(configs);
        get(admin.createTopics(List.of(topic)).get(name));
        Await.until(
                name + " has its leaders",
                LIMIT,
                () -> get(admin.describeTopics(List.of(name)).get(name)).partitions().stream()
                        .allMatch(partition -> partition.leader() != null));
        return name;
    }

    String newTopic(int partitions) {
        return newTopic(partitions, Map.of());
    }

    Producer<String, String> producer(Map<String, String> settings) {
        return new Producer<>(settings(settings), Serializers.string(), Serializers.string());
    }

    Consumer<String, String> consumer(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(Map.of("auto.offset.reset", "earliest"));
        all.putAll(settings);
        return new Consumer<>(settings(all), Deserializers.string(), Deserializers.string());
    }

    /** Partitions {@code 0..count-1}. */
    static List<TopicPartition> partitions(String topic, int count) {
        List<TopicPartition> partitions = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            partitions.add(new TopicPartition(topic, number));
        }
        return partitions;
    }

    /** Polls until {@code count} records have arrived. Fails if there are fewer or more. */
    static <K, V> List<ConsumerRecord<K, V>> poll(Consumer<K, V> consumer, int count) {
        List<ConsumerRecord<K, V>> found = new ArrayList<>();
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (found.size() < count && System.nanoTime() < deadline) {
            consumer.poll(Duration.ofMillis(200)).forEach(found::add);
        }
        if (found.size() != count) {
            throw new AssertionError("expected " + count + " records, found " + found.size());
        }
        return found;
    }

    /** Waits for the result of the future. Rethrows an unchecked failure without wrapping it. */
    static <T> T get(CompletableFuture<T> future) {
        try {
            return future.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new AssertionError(e.getCause());
        } catch (InterruptedException | TimeoutException e) {
            throw new AssertionError(e);
        }
    }
}
