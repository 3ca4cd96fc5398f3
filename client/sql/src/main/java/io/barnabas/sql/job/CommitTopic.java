package io.barnabas.sql.job;

import io.barnabas.sql.connector.JobSettings;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The cluster's side of one INSERT of a job: its transactions, and the topic in which they name their checkpoints. */
final class CommitTopic implements AutoCloseable {
    private static final Duration READ_LIMIT = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(100);
    /** The topic's settings. Its segments are small, because each start reads the active one, which is not compacted. */
    private static final Map<String, String> CONFIG = Map.of("cleanup.policy", "compact", "segment.bytes", "1048576");

    private final JobSettings job;
    private final Map<String, Object> client;
    private final Admin admin;

    CommitTopic(JobSettings job, Map<String, String> client) {
        this.job = job;
        this.client = new HashMap<>(client);
        this.client.putAll(Map.of(
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "allow.auto.create.topics",
                "false"));
        this.client.remove("group.id");
        this.admin = Admin.create(this.client);
    }

    /** Returns the id of the new topic, or null if the topic exists. So only one of two commands can begin a job. */
    String create() {
        NewTopic topic = new NewTopic(job.commitTopic(), Optional.of(1), Optional.empty()).configs(CONFIG);
        try {
            return await(admin.createTopics(List.of(topic)).topicId(topic.name()))
                    .toString();
        } catch (TopicExistsException e) {
            return null;
        }
    }

    /** The ids of those topics that exist. */
    Map<String, String> ids(Collection<String> topics) {
        Map<String, String> ids = new HashMap<>();
        admin.describeTopics(topics).topicNameValues().forEach((topic, description) -> {
            try {
                ids.put(topic, await(description).topicId().toString());
            } catch (UnknownTopicOrPartitionException e) {
                // It has no id.
            }
        });
        return ids;
    }

    /** Ends the open transactions. The producers of earlier runs cannot commit afterwards. */
    void fence() {
        List<String> ids = await(admin.listTransactions().all()).stream()
                .map(TransactionListing::transactionalId)
                .filter(id -> id.startsWith(job.transactionalIdPrefix()))
                .toList();
        if (!ids.isEmpty()) {
            await(admin.fenceProducers(ids).all());
        }
    }

    /** The checkpoint of the last committed transaction, or null. */
    String lastCheckpoint() {
        TopicPartition partition = new TopicPartition(job.commitTopic(), 0);
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            long deadline = System.nanoTime() + READ_LIMIT.toNanos();
            String last = null;
            while (consumer.position(partition) < end) {
                if (System.nanoTime() - deadline > 0) {
                    throw new TimeoutException("Could not read the topic " + job.commitTopic() + " to its end");
                }
                for (ConsumerRecord<String, String> record : consumer.poll(POLL)) {
                    last = record.value();
                }
            }
            return last;
        }
    }

    private static <T> T await(KafkaFuture<T> result) {
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException cause ? cause : new KafkaException(e.getCause());
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
