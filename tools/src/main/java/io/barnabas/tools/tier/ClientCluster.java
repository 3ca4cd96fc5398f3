package io.barnabas.tools.tier;

import static io.barnabas.storage.tier.MetadataRecords.TOPIC;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.clients.admin.Config;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.clients.admin.LogDirDescription;
import io.barnabas.clients.admin.NewTopic;
import io.barnabas.clients.admin.OffsetInfo;
import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.consumer.Consumer;
import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.clients.producer.Producer;
import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.clients.serialization.Deserializers;
import io.barnabas.clients.serialization.Serializers;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.MetadataRecords;
import io.barnabas.tools.Hints;
import io.barnabas.tools.TerseException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** A cluster of either kind of brokers, reached with ordinary clients and standard requests. */
final class ClientCluster implements TierCluster, AutoCloseable {
    static final CallOptions PER_BROKER = new CallOptions(10_000);

    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final int BATCH_BYTES = 512 * 1024;
    private static final int MAX_RECORD_BYTES = 16 * 1024 * 1024;
    private static final String START_OVER = "delete the topic " + TOPIC + ", and run this command with --rebuild.";

    private final Admin admin;
    private final Map<String, String> settings;
    private final Map<Uuid, Optional<TopicDescription>> topics = new HashMap<>();
    private final Map<String, Retention> retentions = new HashMap<>();
    private final Map<Integer, Collection<LogDirDescription>> logDirs = new HashMap<>();
    private final int partitions;
    private final Map<Uuid, Switch> switches = new HashMap<>();
    /** Null if the topic exists, or may not be created. */
    private NewTopic missing;

    private Consumer<byte[], byte[]> consumer;
    private Producer<byte[], byte[]> producer;

    /**
     * @param expected the metadata topic as the brokers would create it; null to accept any number of partitions
     * @throws TerseException if it has another number of partitions
     */
    ClientCluster(Admin admin, Map<String, String> settings, NewTopic expected) {
        this.admin = admin;
        this.settings = settings;
        Optional<TopicDescription> topic;
        try {
            topic = unless(
                    Errors.UNKNOWN_TOPIC_OR_PARTITION,
                    admin.describeTopics(List.of(TOPIC)).get(TOPIC));
        } catch (ApiException e) {
            if (e.error() == Errors.TOPIC_AUTHORIZATION_FAILED) {
                throw new TerseException("This client may not describe the topic " + TOPIC + ".", Hints.of(e.error()));
            }
            throw e;
        }
        int found = topic.map(each -> each.partitions().size()).orElse(0);
        this.partitions = expected == null ? found : expected.partitions();
        this.missing = topic.isEmpty() ? expected : null;
        if (topic.isPresent() && found != partitions) {
            throw new TerseException(
                    TOPIC + " has " + found + " partitions, but the broker's settings expect " + partitions + ".",
                    "check that the file is a broker's of this cluster. If it is, " + START_OVER);
        }
    }

    /** Waits for the result of a request, which has a time limit of its own. */
    static <T> T await(CompletableFuture<T> request) {
        try {
            return request.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** As {@link #await}, but empty after this error. */
    static <T> Optional<T> unless(Errors absent, CompletableFuture<T> request) {
        try {
            return Optional.ofNullable(await(request));
        } catch (ApiException e) {
            if (e.error() != absent) {
                throw e;
            }
            return Optional.empty();
        }
    }

    @Override
    public int metadataPartitions() {
        return partitions;
    }

    @Override
    public long readMetadata(int index, long from, java.util.function.Consumer<MetadataRecord> each) {
        TopicPartition partition = new TopicPartition(TOPIC, index);
        long end = missing != null
                ? 0
                : offsets(List.of(partition), OffsetSpec.LATEST).get(partition);
        if (end == from) {
            return from;
        }
        consumer().assign(List.of(partition));
        if (from == 0) {
            consumer.seekToBeginning(List.of(partition));
        } else {
            consumer.seek(partition, from);
        }
        long progressNanos = System.nanoTime();
        while (consumer.position(partition) < end) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(1))) {
                each.accept(decode(record));
                progressNanos = System.nanoTime();
            }
            if (System.nanoTime() - progressNanos > STALL_NANOS) {
                throw new TerseException(partition + " could not be read to its end. Check that it has a leader.");
            }
        }
        return consumer.position(partition);
    }

    private MetadataRecord decode(ConsumerRecord<byte[], byte[]> record) {
        String problem;
        try {
            MetadataRecord decoded =
                    MetadataRecords.decode(record.value() == null ? null : ByteBuffer.wrap(record.value()));
            int index = MetadataRecords.partitionFor(
                    decoded.topicId(), decoded.partition().partition(), partitions);
            if (index == record.partition()) {
                return decoded;
            }
            problem = "It belongs into partition " + index;
        } catch (SchemaException e) {
            problem = e.getMessage();
        }
        // It may have finished a copy, or begun a deletion.
        throw new TerseException(
                "Offset " + record.offset() + " of " + TOPIC + "-" + record.partition() + " cannot be used. " + problem
                        + ".",
                "with the built-in store, " + START_OVER);
    }

    private Consumer<byte[], byte[]> consumer() {
        if (consumer == null) {
            Map<String, String> own = new HashMap<>(settings);
            own.remove("group.id");
            own.put("enable.auto.commit", "false");
            own.put("allow.auto.create.topics", "false");
            own.put("auto.offset.reset", "none");
            // A waiting fetch would delay the next partition of its broker.
            own.put("fetch.max.wait.ms", "10");
            consumer = new Consumer<>(own, Deserializers.byteArray(), Deserializers.byteArray());
        }
        return consumer;
    }

    @Override
    public void appendMetadata(int index, List<MetadataRecord> records) {
        List<CompletableFuture<?>> sent = new ArrayList<>();
        int bytes = 0;
        for (MetadataRecord record : records) {
            // A batch is atomic. Records wait in one until it is flushed, which is long before it is full.
            if (bytes > BATCH_BYTES / 4 && record instanceof MetadataRecord.Segment) {
                flush(sent);
                bytes = 0;
            }
            byte[] value = MetadataRecords.encode(record);
            createMissingTopic();
            sent.add(send(new ProducerRecord<>(TOPIC, index, null, value)));
            bytes += value.length;
        }
        flush(sent);
    }

    @Override
    public void append(List<ProducerRecord<byte[], byte[]>> records) {
        List<CompletableFuture<?>> sent = new ArrayList<>();
        records.forEach(record -> sent.add(send(record)));
        flush(sent);
    }

    private CompletableFuture<?> send(ProducerRecord<byte[], byte[]> record) {
        CompletableFuture<?> future = producer().send(record);
        if (future.isCompletedExceptionally()) {
            await(future);
        }
        return future;
    }

    private void flush(List<CompletableFuture<?>> sent) {
        if (!sent.isEmpty()) {
            producer.flush();
            sent.forEach(ClientCluster::await);
            sent.clear();
        }
    }

    private void createMissingTopic() {
        if (missing != null) {
            // Apache's brokers create it only at their start, and would then give up the offsets without a segment.
            if (unless(
                            Errors.TOPIC_ALREADY_EXISTS,
                            admin.createTopics(List.of(missing)).get(TOPIC).thenApply(created -> true))
                    .isEmpty()) {
                throw new TerseException(
                        TOPIC + " is being created or deleted. Nothing has changed.", "run this command again.");
            }
            missing = null;
        }
    }

    private Producer<byte[], byte[]> producer() {
        if (producer == null) {
            Map<String, String> own = new HashMap<>(settings);
            own.remove("transactional.id");
            own.put("acks", "all");
            own.put("enable.idempotence", "true");
            own.put("batch.size", Integer.toString(BATCH_BYTES));
            own.put("linger.ms", "30000");
            own.putIfAbsent("max.request.size", Integer.toString(MAX_RECORD_BYTES));
            producer = new Producer<>(own, Serializers.byteArray(), Serializers.byteArray());
        }
        return producer;
    }

    @Override
    public Retention retention(String topic) {
        return retentions.computeIfAbsent(topic, name -> {
            ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
            Config config = await(admin.describeConfigs(List.of(resource)).get(resource));
            return new Retention(
                    Long.parseLong(config.get("retention.ms").value()),
                    Long.parseLong(config.get("retention.bytes").value()),
                    config.get("cleanup.policy").value().contains("compact"));
        });
    }

    @Override
    public long localBytes(Uuid topicId, TopicPartition partition) {
        var replicas = topic(topicId).orElseThrow().partitions().get(partition.partition());
        return logDirs
                .computeIfAbsent(
                        replicas.leader().id(),
                        id -> await(admin.describeLogDirs(List.of(id)).get(id)).values())
                .stream()
                .map(dir -> dir.replicaInfos().get(partition))
                .filter(log -> log != null && !log.isFuture())
                .mapToLong(log -> log.size())
                .sum();
    }

    @Override
    public Optional<TopicDescription> topic(Uuid topicId) {
        // The list of all topics would lack those that this client may not describe.
        return topics.computeIfAbsent(
                topicId,
                id -> unless(
                        Errors.UNKNOWN_TOPIC_ID,
                        admin.describeTopicsById(List.of(id)).get(id)));
    }

    @Override
    public Map<TopicPartition, Long> offsets(Collection<TopicPartition> asked, OffsetSpec spec) {
        Map<TopicPartition, OffsetSpec> specs = new HashMap<>();
        asked.forEach(partition -> specs.put(partition, spec));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        admin.listOffsets(specs)
                .forEach((partition, found) ->
                        offsets.put(partition, await(found).offset()));
        return offsets;
    }

    @Override
    public long endOfEpoch(TopicPartition partition, int epoch) {
        OffsetInfo end = await(admin.endOfEpoch(partition, epoch));
        return end.leaderEpoch() == epoch ? end.offset() : -1;
    }

    @Override
    public Switch tiering(TopicDescription topic) {
        return switches.computeIfAbsent(topic.topicId(), id -> {
            var responses = await(admin.privateCalls().describeTierLeft(id, PER_BROKER));
            if (responses.received().isEmpty() && !responses.failed().isEmpty()) {
                throw new TerseException("No broker says whether the tiering of " + topic.name() + " was switched off: "
                        + responses.failed().get(responses.failed().firstKey()).getMessage());
            }
            return new Switch(
                    !tieredAmong(admin, List.of(topic.name())).isEmpty(),
                    responses.received().values().stream()
                            .mapToLong(response -> response.leftMs())
                            .reduce(0, Math::max));
        });
    }

    static List<String> tieredAmong(Admin admin, Collection<String> names) {
        List<ConfigResource> all = names.stream()
                .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                .toList();
        return admin.describeConfigs(all).entrySet().stream()
                .filter(topic -> unless(Errors.UNKNOWN_TOPIC_OR_PARTITION, topic.getValue())
                        .map(config -> config.get("remote.storage.enable"))
                        .filter(entry -> Boolean.parseBoolean(entry.value()))
                        .isPresent())
                .map(topic -> topic.getKey().name())
                .toList();
    }

    @Override
    public void close() {
        if (consumer != null) {
            consumer.close();
        }
        if (producer != null) {
            producer.close(0);
        }
    }
}
