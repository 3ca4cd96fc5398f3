package com.example.orders;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A work queue. Three workers in a share group take single jobs from one partition. One job fails once and is retried. Another
 * always fails, and the broker moves it to a dead-letter topic.
 */
public final class ShippingQueue {
    private static final String JOBS = "shipping-jobs";
    /** The name of a dead-letter topic must start with "dlq.". */
    private static final String DEAD_LETTERS = "dlq.shipping-jobs";

    private static final String GROUP = "shippers";
    private static final int WORKERS = 3;
    private static final int MAX_ATTEMPTS = 3;
    private static final List<String> CITIES = List.of("Lisbon", "Venice", "Oslo", "Atlantis", "Quito", "Accra");

    private ShippingQueue() {}

    public static void main(String[] args) throws ExecutionException, InterruptedException {
        String servers = args.length > 0 ? args[0] : "localhost:9092";
        Map<String, Object> connection = Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, servers);
        prepare(connection);
        ExecutorService pool = Executors.newFixedThreadPool(WORKERS);
        try (Consumer<String, String> deadLetters =
                new KafkaConsumer<>(connection, new StringDeserializer(), new StringDeserializer())) {
            TopicPartition partition = new TopicPartition(DEAD_LETTERS, 0);
            deadLetters.assign(List.of(partition));
            deadLetters.position(partition); // Finds the end now, to skip the dead letters of earlier runs.

            sendJobs(connection);
            CountDownLatch open = new CountDownLatch(CITIES.size());
            List<Future<?>> workers = new ArrayList<>();
            for (int i = 1; i <= WORKERS; i++) {
                String name = "worker " + i;
                workers.add(pool.submit(() -> work(name, servers, open)));
            }
            while (open.getCount() > 0 && workers.stream().noneMatch(Future::isDone)) {
                for (ConsumerRecord<String, String> letter : deadLetters.poll(Duration.ofMillis(200))) {
                    System.out.println(letter.key() + " is a dead letter: " + letter.value());
                    open.countDown();
                }
            }
            for (Future<?> worker : workers) {
                if (open.getCount() == 0 || worker.isDone()) {
                    worker.get(); // Throws if the worker has failed.
                }
            }
        } finally {
            pool.shutdownNow();
        }
    }

    private static void prepare(Map<String, Object> connection) throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(connection)) {
            create(admin, JOBS, Map.of());
            create(admin, DEAD_LETTERS, Map.of("errors.deadletterqueue.group.enable", "true"));
            // These are settings of the group, not of its consumers.
            List<AlterConfigOp> settings = List.of(
                    // Otherwise a new group starts at the end, and misses the jobs that were sent before.
                    set("share.auto.offset.reset", "earliest"),
                    set("share.delivery.count.limit", Integer.toString(MAX_ATTEMPTS)),
                    set("errors.deadletterqueue.topic.name", DEAD_LETTERS),
                    // Otherwise a dead letter only has headers that say where the job is.
                    set("errors.deadletterqueue.copy.record.enable", "true"));
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, GROUP), settings))
                    .all()
                    .get();
        }
    }

    private static void create(Admin admin, String name, Map<String, String> settings)
            throws ExecutionException, InterruptedException {
        try {
            NewTopic topic = new NewTopic(name, Optional.of(1), Optional.empty()).configs(settings);
            admin.createTopics(List.of(topic)).all().get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        }
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }

    private static void sendJobs(Map<String, Object> connection) throws ExecutionException, InterruptedException {
        try (Producer<String, String> producer =
                new KafkaProducer<>(connection, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < CITIES.size(); i++) {
                producer.send(new ProducerRecord<>(JOBS, "parcel-" + (i + 1), CITIES.get(i)))
                        .get();
            }
        }
    }

    private static void work(String name, String servers, CountDownLatch open) {
        Map<String, Object> settings = Map.of(
                ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                servers,
                ConsumerConfig.GROUP_ID_CONFIG,
                GROUP,
                // Otherwise the next poll accepts all jobs, also those that have failed.
                ConsumerConfig.SHARE_ACKNOWLEDGEMENT_MODE_CONFIG,
                "explicit",
                // A worker takes one job at a time, and leaves the others to idle workers.
                ConsumerConfig.SHARE_ACQUIRE_MODE_CONFIG,
                "record_limit",
                ConsumerConfig.MAX_POLL_RECORDS_CONFIG,
                1);
        try (ShareConsumer<String, String> consumer =
                new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(JOBS));
            while (open.getCount() > 0) {
                ConsumerRecords<String, String> jobs = consumer.poll(Duration.ofMillis(200));
                for (ConsumerRecord<String, String> job : jobs) {
                    int attempt = job.deliveryCount().orElseThrow();
                    boolean shipped = ship(job.value(), attempt);
                    System.out.println(job.key() + (shipped ? " shipped" : " failed") + " in attempt " + attempt + " ("
                            + name + ")");
                    // A released job goes to any worker again. REJECT would make it a dead letter at once.
                    consumer.acknowledge(job, shipped ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE);
                    if (commit(consumer) && shipped) {
                        open.countDown();
                    }
                }
            }
        }
    }

    /** Stands for the real work. Venice is flooded at the first attempt, and Atlantis always. */
    private static boolean ship(String city, int attempt) {
        return !city.equals("Atlantis") && !(city.equals("Venice") && attempt == 1);
    }

    /** After a failure the job may come again, so doing it twice must be harmless. */
    private static boolean commit(ShareConsumer<String, String> consumer) {
        List<? extends Exception> failures = consumer.commitSync().values().stream()
                .flatMap(Optional::stream)
                .toList();
        failures.forEach(failure -> System.err.println("The job was not acknowledged: " + failure));
        return failures.isEmpty();
    }
}
