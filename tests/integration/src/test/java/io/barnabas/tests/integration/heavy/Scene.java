package io.barnabas.tests.integration.heavy;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Ledger;
import io.barnabas.tests.integration.Place;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.SteadyProducer;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.LongSupplier;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** One ZooKeeper server, brokers of one product with a given heap, and the steps that days are made of. */
final class Scene implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int OFFSETS_PARTITIONS = 6;
    private static final int RECORDS_PER_SECOND = 20;

    final Path work;
    final Outcome outcome = new Outcome();

    private final Product product;
    private final ClusterLogs logs;
    private final List<String> prefix = new ArrayList<>(List.of("env"));
    private final Deque<Runnable> cleanUps = new ConcurrentLinkedDeque<>();
    private final Map<String, SteadyProducer> bystanders = new TreeMap<>();
    private String furtherListeners = "";
    private BrokerCluster cluster;
    private ClusterAdmin admin;

    Scene(Path work, Product product, int heapMb, ClusterLogs logs) {
        this.work = work;
        this.product = product;
        this.logs = logs;
        // Apache's broker would go on without some of its threads, and each client would wait for its time-out.
        setVariable("KAFKA_HEAP_OPTS", "-Xmx" + heapMb + "m -XX:+ExitOnOutOfMemoryError");
    }

    /** Sets a variable for the brokers, before they start. */
    void setVariable(String name, String value) {
        prefix.add(name + "=" + value);
    }

    /** Gives the only broker another listener, before it starts. */
    void addListener(String listener) {
        furtherListeners += "," + listener;
    }

    /** Adds a step to the end of the day. The steps run in reverse order. */
    void cleanUp(Runnable step) {
        cleanUps.push(step);
    }

    /** Starts the brokers, and creates the topic of the {@link Client}s with so many partitions. */
    void start(int brokers, int partitions, String... settings) {
        start(product, brokers, partitions, settings);
    }

    private void start(Product kind, int brokers, int partitions, String... further) {
        ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
        cleanUp(zooKeeper::close);
        List<String> settings = new ArrayList<>(List.of(
                // The defaults: a slow disk blocks some of Apache's threads.
                "num.network.threads=3",
                "num.io.threads=8",
                "min.insync.replicas=" + (brokers / 2 + 1),
                "offsets.topic.num.partitions=" + OFFSETS_PARTITIONS,
                "offsets.topic.replication.factor=" + brokers,
                "transaction.state.log.num.partitions=1",
                "transaction.state.log.replication.factor=" + brokers,
                "transaction.state.log.min.isr=1"));
        settings.addAll(List.of(further));
        List<Place> places = Collections.nCopies(brokers, new Place(Place.LOOPBACK.host(), prefix));
        cluster = logs.of(new BrokerCluster(work, zooKeeper, places, settings.toArray(String[]::new)));
        cleanUp(cluster::close);
        cluster.brokers()
                .forEach(broker -> broker.launch(kind, "listeners=PLAINTEXT://" + broker.address() + furtherListeners));
        cluster.brokers().forEach(ClusterBroker::awaitStarted);
        admin = new ClusterAdmin(cluster, Map.of("request.timeout.ms", "30000"));
        cleanUp(admin::close);
        admin.create(Client.TOPIC, partitions, brokers, Map.of());
    }

    /** Starts one broker of Apache's, gives it the load, and replaces it by a broker of the scene's product. */
    void takeOver(int partitions, Runnable load) {
        start(Product.APACHE, 1, partitions);
        awaitCoordinators();
        load.run();
        broker(1).terminate();
        broker(1).start(product);
        // Apache's broker loads all logs before it reports its start, and ours afterwards. Neither wait counts against
        // the retries.
        awaitLogs(partitions);
        awaitCoordinators();
    }

    private void awaitLogs(int partitions) {
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        IntStream.range(0, partitions).forEach(i -> ends.put(new TopicPartition(Client.TOPIC, i), OffsetSpec.latest()));
        Await.until("the logs are served", LIMIT, () -> {
            ClusterAdmin.get(admin.admin().listOffsets(ends).all());
            return true;
        });
    }

    /** Lets the broker create or load its internal topics. Even a client with few retries waits for that. */
    void awaitCoordinators() {
        Await.until("the coordinators answer", LIMIT, () -> {
            // These ids have consecutive hashes, so there is a group in each partition.
            for (int id = 0; id < OFFSETS_PARTITIONS; id++) {
                ClusterAdmin.get(admin.admin().listConsumerGroupOffsets("" + id).all());
            }
            ClusterAdmin.get(admin.admin().fenceProducers(List.of("known")).all());
            return true;
        });
    }

    /** Starts a real producer with few retries for each value of acks. Each writes its own topic, which broker 1 leads. */
    void startBystanders(int retries, String... acksValues) {
        List<Integer> replicas =
                IntStream.rangeClosed(1, cluster.brokers().size()).boxed().toList();
        for (String acks : acksValues) {
            String topic = "acks-" + acks;
            admin.create(topic, List.of(replicas));
            Map<String, String> settings = Map.of(
                    "acks",
                    acks,
                    "retries",
                    "" + retries,
                    "enable.idempotence",
                    "false",
                    "request.timeout.ms",
                    "" + Client.REQUEST_LIMIT.toMillis());
            SteadyProducer producer =
                    SteadyProducer.apache(cluster.bootstrap(), settings, topic, 1, RECORDS_PER_SECOND);
            cleanUp(producer::close);
            producer.awaitMore(1, cluster);
            bystanders.put(topic, producer);
        }
    }

    void startBystanders() {
        startBystanders(Client.RETRIES, "0", "1", "all");
    }

    /** Waits until each bystander has been served for a second. */
    void awaitBystanders() {
        Outcome.together(bystanders.values().stream()
                .<Runnable>map(producer -> () -> producer.awaitMore(RECORDS_PER_SECOND, cluster))
                .toArray(Runnable[]::new));
    }

    ClusterBroker broker(int id) {
        return cluster.broker(id);
    }

    ClusterAdmin admin() {
        return admin;
    }

    /** Opens a connection that stays until the end of the day. */
    Client connect(Socket socket, int port) {
        Client client = new Client(socket, port);
        // After the brokers, because a TLS socket waits for its peer when it closes.
        cleanUps.addLast(client::close);
        return client;
    }

    /** Attempts the action so many times, each with a short connection to broker 1. */
    void clients(String what, int times, ObjIntConsumer<Client> action) {
        outcome.attempt(what, times, 4, number -> {
            try (Client client = new Client(new Socket(), broker(1).port())) {
                action.accept(client, number);
            }
        });
    }

    boolean isAlive() {
        return cluster.brokers().stream().allMatch(ClusterBroker::isAlive);
    }

    /** Stops the bystanders, and checks that all their records can be read. */
    void finish() {
        if (outcome.attempt("the brokers run", () -> assertTrue(isAlive(), "a broker has ended"))) {
            outcome.attempt("the bystanders go on", this::awaitBystanders);
            bystanders.forEach((topic, producer) -> outcome.attempt(topic, () -> check(topic, producer.finish())));
        }
    }

    private void check(String topic, Ledger ledger) {
        assertTrue(
                ledger.failures().isEmpty(),
                () -> ledger.failures().size() + " records failed, the first is "
                        + ledger.failures().get(0));
        // Without acks=all, the last records may not be readable yet. A retry may have written a record twice.
        LongSupplier readable = () -> Events.read(cluster.bootstrap(), topic).getOrDefault(0, List.of()).stream()
                .map(ConsumerRecord::value)
                .distinct()
                .count();
        Await.until(
                "all " + ledger.sent() + " records are readable",
                Duration.ofMinutes(1),
                () -> readable.getAsLong() == ledger.sent(),
                () -> "    only " + readable.getAsLong() + " are");
    }

    @Override
    public void close() {
        cleanUps.forEach(Runnable::run);
    }
}
