package io.barnabas.tests.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;

/** Rolls Apache's brokers to Barnabas and back, one at a time. One user writes throughout, and another one tries to. */
public final class SecuredRoll {
    public static final String TOPIC = "orders";
    public static final int PARTITIONS = 6;
    private static final int PER_SECOND = 300;

    private SecuredRoll() {}

    /**
     * @param alice the settings of a client that may write and read the topic
     * @param intruder those of a client that may not
     */
    public static void run(
            BrokerCluster cluster, ClusterAdmin admin, Map<String, String> alice, Map<String, String> intruder) {
        awaitPermission(cluster, alice);
        try (SteadyProducer orders = new SteadyProducer(
                        RecordSink.apache(cluster.bootstrap(), alice), TOPIC, PARTITIONS, PER_SECOND);
                Intruder mallory = new Intruder(cluster.bootstrap(), intruder)) {
            orders.awaitMore(PER_SECOND, cluster);
            for (Product kind : List.of(Product.BARNABAS, Product.APACHE)) {
                for (ClusterBroker broker : cluster.brokers()) {
                    assertEquals(143, broker.terminate(), cluster::state);
                    broker.start(kind);
                    admin.awaitInSync(TOPIC, 3);
                    admin.electPreferred(TOPIC);
                    orders.awaitMore(PER_SECOND, cluster);
                    mallory.awaitRefusals(3);
                }
            }
            Ledger ledger = orders.finish();
            assertEquals(List.of(), ledger.failures(), cluster::state);
            ledger.assertHeldBy(Events.read(cluster.bootstrap(), TOPIC, alice));
            assertEquals(0, mallory.admitted(), "records without permission");
        }
        cluster.assertNoErrorsOfOurs();
    }

    /** Waits until the leaders of all partitions know the client's new ACLs. A producer does not retry after a denial. */
    private static void awaitPermission(BrokerCluster cluster, Map<String, String> client) {
        Map<TopicPartition, OffsetSpec> all = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            all.put(new TopicPartition(TOPIC, partition), OffsetSpec.latest());
        }
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("bootstrap.servers", cluster.bootstrap());
        try (Admin admin = Admin.create(settings)) {
            Await.until(
                    "the leaders know the ACLs",
                    Duration.ofSeconds(60),
                    () -> !admin.listOffsets(all).all().get().isEmpty());
        }
    }

    /** Writes records without permission until it is closed. */
    private static final class Intruder implements AutoCloseable {
        private final KafkaProducer<String, String> producer;
        private final Thread thread = new Thread(this::run, "intruder");
        private volatile boolean stopping;
        private volatile int refused;
        private volatile int admitted;

        Intruder(String bootstrap, Map<String, String> client) {
            Map<String, Object> settings = new HashMap<>(client);
            settings.put("bootstrap.servers", bootstrap);
            settings.put("max.block.ms", "5000");
            settings.put("delivery.timeout.ms", "10000");
            settings.put("request.timeout.ms", "5000");
            this.producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
            thread.setDaemon(true);
            thread.start();
        }

        @SuppressWarnings("NonAtomicOperationOnVolatileField") // Only this thread writes.
        private void run() {
            while (!stopping) {
                try {
                    producer.send(new ProducerRecord<>(TOPIC, "stolen")).get();
                    admitted++;
                } catch (ExecutionException e) {
                    boolean denied = e.getCause() instanceof TopicAuthorizationException;
                    refused += denied ? 1 : 0;
                } catch (InterruptedException e) {
                    return;
                }
            }
        }

        void awaitRefusals(int more) {
            int goal = refused + more;
            Await.until("the intruder is refused", Duration.ofSeconds(60), () -> refused >= goal);
            assertTrue(thread.isAlive());
        }

        int admitted() {
            return admitted;
        }

        @Override
        public void close() {
            stopping = true;
            thread.interrupt();
            producer.close(Duration.ZERO);
        }
    }
}
