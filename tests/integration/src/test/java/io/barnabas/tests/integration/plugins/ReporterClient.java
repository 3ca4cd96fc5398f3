package io.barnabas.tests.integration.plugins;

import static io.barnabas.tests.integration.ClusterAdmin.get;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;

/** The requests of the tests of reporters. */
record ReporterClient(String bootstrap, Admin admin) implements AutoCloseable {
    static final String REPORTERS = "metric.reporters";
    static final String EXAMPLE = "com.example.plugins.ExampleReporter";
    /** The size of the batch that {@link #fill} writes. */
    static final int BYTES = 73;

    static ReporterClient of(String bootstrap) {
        return new ReporterClient(bootstrap, Admin.create(Map.of("bootstrap.servers", bootstrap)));
    }

    /** Creates a topic with one record. */
    void fill(String topic) throws ExecutionException, InterruptedException {
        get(admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all());
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, "hello")).get();
        }
    }

    void set(String name, String value) throws ExecutionException, InterruptedException {
        set(Map.of(name, value));
    }

    /** Stores settings for broker 0 in one change. */
    void set(Map<String, String> settings) throws ExecutionException, InterruptedException {
        List<AlterConfigOp> changes = settings.entrySet().stream()
                .map(each ->
                        new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "0"), changes))
                .all()
                .get();
    }

    @Override
    public void close() {
        admin.close();
    }
}
