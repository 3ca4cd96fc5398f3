package io.barnabas.clients.producer;

import io.barnabas.clients.BootstrapServers;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.ClusterMetadata;
import io.barnabas.clients.Metadata;
import io.barnabas.clients.NetworkClient;
import io.barnabas.clients.PartitionMetadata;
import io.barnabas.clients.consumer.ConsumerGroupMetadata;
import io.barnabas.clients.consumer.OffsetAndMetadata;
import io.barnabas.clients.producer.transaction.PendingOperation;
import io.barnabas.clients.producer.transaction.TransactionDriver;
import io.barnabas.clients.producer.transaction.TransactionManager;
import io.barnabas.clients.serialization.Serializer;
import io.barnabas.clients.serialization.Serializers;
import io.barnabas.common.Murmur2;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Header;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * Writes records. Thread-safe. {@link #send} returns before the record is sent. It blocks for up to {@code
 * max.block.ms} while the topic is unknown or the buffer is full. Unless {@code enable.idempotence} is off, the records
 * of a partition are written in the order in which they were sent, without duplicates.
 *
 * <p>With a {@code transactional.id} records are sent in transactions, one at a time: {@link #initTransactions} once,
 * then {@link #beginTransaction}, {@link #send}, maybe {@link #sendOffsetsToTransaction}, and {@link
 * #commitTransaction}. The exception decides the next step. After a {@link
 * io.barnabas.clients.errors.TimeoutException}, call the same method again or close the producer. After a {@link
 * io.barnabas.clients.errors.ProducerFencedException}, an {@link io.barnabas.clients.errors.AuthorizationException} for
 * the transactional id, or any exception from {@link #abortTransaction}, close it. After any other one, call {@link
 * #abortTransaction} and start a new transaction. An {@link IllegalStateException} means a wrong order of calls. Only
 * one thread at a time may call these methods.
 *
 * <p>Callbacks, and what is chained to the futures, run on the producer's one thread, in the order of the partition.
 *
 * @param <K> keys
 * @param <V> values
 */
public final class Producer<K, V> implements AutoCloseable {
    private static final Header[] NO_HEADERS = {};
    private static final int ANY_PARTITION = -1;
    private static final String DEFAULT_CLIENT_ID = "producer-1";

    private final ProducerConfig config;
    private final Serializer<K> keySerializer;
    private final Serializer<V> valueSerializer;
    private final Partitioner partitioner;
    private final boolean ignoresKeys;
    private final Interceptors<K, V> interceptors;
    /** Null without transactions. */
    private final TransactionManager transactions;

    private final Metadata metadata;
    private final MetadataWait topics;
    private final RecordAccumulator accumulator;
    private final Sender sender;
    private final NetworkClient client;
    private final Thread thread;

    /**
     * Starts a producer. Connecting begins at once.
     *
     * @param settings see {@link ProducerConfig}; {@code bootstrap.servers} is needed
     * @param keySerializer null for the one that {@code key.serializer} names
     * @param valueSerializer null for the one that {@code value.serializer} names
     * @throws ConfigException when a setting cannot be used, or no bootstrap server's name can be resolved
     */
    public Producer(Map<String, String> settings, Serializer<K> keySerializer, Serializer<V> valueSerializer) {
        this(settings, keySerializer, valueSerializer, null);
    }

    /**
     * Starts a producer that chooses partitions by its own rule.
     *
     * @param partitioner null for the one that {@code partitioner.class} names, or else Kafka's rule: the hash of the key, or a
     *     sticky partition for records without a key
     */
    public Producer(
            Map<String, String> settings,
            Serializer<K> keySerializer,
            Serializer<V> valueSerializer,
            Partitioner partitioner) {
        this(settings, keySerializer, valueSerializer, partitioner, List.of());
    }

    /**
     * Starts a producer with interceptors.
     *
     * @param interceptors the interceptors in the order in which they see a record
     */
    public Producer(
            Map<String, String> settings,
            Serializer<K> keySerializer,
            Serializer<V> valueSerializer,
            Partitioner partitioner,
            List<ProducerInterceptor<K, V>> interceptors) {
        this.config = new ProducerConfig(settings);
        this.keySerializer = orNamed(keySerializer, ProducerConfig.KEY_SERIALIZER);
        this.valueSerializer = orNamed(valueSerializer, ProducerConfig.VALUE_SERIALIZER);
        String partitionerName = config.className(ProducerConfig.PARTITIONER_CLASS);
        this.partitioner = partitioner == null ? Partitioners.named(partitionerName) : partitioner;
        this.ignoresKeys = config.ignoresKeys() || Partitioners.ignoresKeys(partitionerName);
        String clientId = clientId();
        String transactionalId = config.transactionalId();
        ClientLogger log = new ClientLogger("[Producer clientId=" + clientId
                + (transactionalId == null ? "" : ", transactionalId=" + transactionalId) + "] ");
        this.transactions = transactionalId == null
                ? null
                : new TransactionManager(transactionalId, config.transactionTimeoutMs(), log);
        this.interceptors = new Interceptors<>(interceptors, log);
        Map<String, Object> values = config.values();
        Backoff retryBackoff = ClientConfigs.retryBackoff(values);
        this.metadata = new Metadata(
                ClientConfigs.durationMs(values, ClientConfigs.METADATA_MAX_AGE_MS), retryBackoff, true, log);
        this.client = new NetworkClient(
                ClientConfigs.settings(values, config.maxInFlight()),
                BootstrapServers.resolve(
                        ClientConfigs.bootstrapServers(values),
                        ClientConfigs.usesCanonicalNames(values),
                        new ClientLogger("")),
                metadata,
                Time.SYSTEM,
                log);
        this.topics = new MetadataWait(metadata, config.maxBlockMs(), client::nowMs, client::wakeup);
        NodeAvailability availability = new NodeAvailability(config.availabilityTimeoutMs());
        this.accumulator =
                new RecordAccumulator(config, chooser(availability), client::nowMs, client::wakeup, transactions);
        metadata.onlyWhileUsed(topic -> accumulator.isUsed(topic, config.metadataMaxIdleMs()));
        ProduceOutcomes outcomes =
                new ProduceOutcomes(config, metadata, accumulator, retryBackoff, client::nowMs, transactions, log);
        this.sender = new Sender(
                config,
                client,
                metadata,
                accumulator,
                outcomes,
                availability,
                identities(retryBackoff, outcomes, log),
                log);
        this.thread = new Thread(sender, "kafka-producer-network-thread | " + clientId);
        this.thread.setDaemon(true);
        this.thread.start();
    }

    private String clientId() {
        Map<String, Object> values = config.values();
        if (((String) values.get(ClientConfigs.CLIENT_ID)).isEmpty()) {
            values.put(
                    ClientConfigs.CLIENT_ID,
                    config.transactionalId() == null ? DEFAULT_CLIENT_ID : "producer-" + config.transactionalId());
        }
        return (String) values.get(ClientConfigs.CLIENT_ID);
    }

    private ProducerIdentityProvider identities(Backoff retryBackoff, ProduceOutcomes outcomes, ClientLogger log) {
        if (!config.isIdempotent()) {
            return null;
        }
        if (transactions == null) {
            return new ProducerIds(client, config.requestTimeoutMs(), retryBackoff);
        }
        TransactionDriver.Network network =
                new TransactionDriver.Network(client, config.requestTimeoutMs(), retryBackoff, log);
        return new Transactions(transactions, new TransactionDriver(network, transactions), accumulator, outcomes, log);
    }

    private PartitionChooser chooser(NodeAvailability availability) {
        return new PartitionChooser(
                config.isAdaptive(),
                node -> availability.isAvailable(node, client.nowMs()),
                bound -> ThreadLocalRandom.current().nextInt(bound));
    }

    private <T> Serializer<T> orNamed(Serializer<T> serializer, String key) {
        if (serializer != null) {
            return serializer;
        }
        String name = config.className(key);
        if (name == null) {
            throw new ConfigException("Missing required configuration \"" + key + "\" which has no default value.");
        }
        return Serializers.named(key, name);
    }

    /** Sends a record. */
    public CompletableFuture<RecordMetadata> send(ProducerRecord<K, V> record) {
        return send(record, null);
    }

    /**
     * Sends a record. The future and the callback report errors of the record and of the cluster.
     *
     * @param callback null for none
     * @throws IllegalStateException if the producer is closed, or if it has a {@code transactional.id} and no
     *     transaction has begun
     * @throws io.barnabas.clients.serialization.SerializationException when key or value cannot become bytes
     */
    public CompletableFuture<RecordMetadata> send(ProducerRecord<K, V> record, Callback callback) {
        ProducerRecord<K, V> intercepted = interceptors.onSend(record);
        Callback informed = interceptors.before(callback);
        try {
            return doSend(intercepted, informed);
        } catch (ApiException e) {
            if (transactions != null) {
                transactions.onSendFailed(e);
            }
            return failed(intercepted, informed, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return failed(
                    intercepted, informed, new ApiException(Errors.REQUEST_TIMED_OUT, "Interrupted while sending"));
        }
    }

    private CompletableFuture<RecordMetadata> failed(
            ProducerRecord<K, V> record, Callback callback, ApiException failure) {
        if (callback != null) {
            int partition = record.partition() == null ? ANY_PARTITION : record.partition();
            callback.onCompletion(RecordMetadata.unknown(new TopicPartition(record.topic(), partition)), failure);
        }
        return CompletableFuture.failedFuture(failure);
    }

    private CompletableFuture<RecordMetadata> doSend(ProducerRecord<K, V> record, Callback callback)
            throws InterruptedException {
        if (transactions != null) {
            transactions.throwIfCannotSend(
                    record.topic() + (record.partition() == null ? "" : "-" + record.partition()));
        }
        ClusterMetadata cluster = metadata.cluster();
        long maxBlockMs = config.maxBlockMs();
        if (!MetadataWait.isKnown(cluster, record.topic(), record.partition())) {
            long startMs = client.nowMs();
            cluster = topics.await(record.topic(), record.partition());
            maxBlockMs = Math.max(0, maxBlockMs - (client.nowMs() - startMs));
        }
        byte[] key = keySerializer.serialize(record.topic(), record.key());
        byte[] value = valueSerializer.serialize(record.topic(), record.value());
        Header[] headers =
                record.headers().isEmpty() ? NO_HEADERS : record.headers().toArray(Header[]::new);
        int size = PendingRecord.sizeUpperBound(key, value, headers);
        if (size > config.maxRequestSize() || size > config.bufferMemory()) {
            throw tooLarge(size);
        }
        int partition = record.partition() == null ? choosePartition(record, key, value, cluster) : record.partition();
        long timestamp = record.timestamp() == null ? Time.SYSTEM.milliseconds() : record.timestamp();
        return accumulator.append(
                cluster,
                new PendingRecord(record.topic(), partition, timestamp, key, value, headers, callback, size),
                maxBlockMs);
    }

    /** Returns the producer's own error for a record that is too large. Nothing was sent. */
    private ApiException tooLarge(int bytes) {
        String start = "The message is " + bytes + " bytes when serialized which is larger than ";
        return Errors.MESSAGE_TOO_LARGE.exception(
                bytes > config.maxRequestSize()
                        ? start + config.maxRequestSize()
                                + ", which is the value of the max.request.size configuration."
                        : start + "the total memory buffer you have configured with the buffer.memory configuration.");
    }

    /** The partition that the partitioner or the key selects; -1 for any partition. */
    private int choosePartition(ProducerRecord<K, V> record, byte[] key, byte[] value, ClusterMetadata cluster) {
        if (partitioner != null) {
            int chosen = partitioner.partition(record.topic(), record.key(), key, record.value(), value, cluster);
            if (chosen < 0 || chosen >= cluster.partitionCount(record.topic())) {
                throw new IllegalArgumentException("The partitioner generated an invalid partition number: " + chosen
                        + ". Partition number should be from 0 to below " + cluster.partitionCount(record.topic())
                        + ".");
            }
            return chosen;
        }
        return key == null || ignoresKeys
                ? ANY_PARTITION
                : Murmur2.partition(key, cluster.partitionCount(record.topic()));
    }

    /** Returns the partitions of a topic. Waits for its metadata for up to {@code max.block.ms}. */
    public List<PartitionMetadata> partitionsFor(String topic) throws InterruptedException {
        return topics.await(topic, null).topic(topic).partitions();
    }

    /**
     * Fences earlier producers with the same {@code transactional.id}. A transaction that they left open is aborted, and one that
     * was being committed is completed. Call it once, before all other methods. Like the other transactional methods, it waits up
     * to {@code max.block.ms}.
     */
    public void initTransactions() {
        await(manager()::beginInit);
    }

    /** Begins a transaction without blocking. The brokers learn of it with its first record. */
    public void beginTransaction() {
        manager().beginTransaction();
    }

    /**
     * Adds a consumer's offsets to the transaction. They are committed only if the transaction is.
     *
     * @param offsets the next offset to read in each partition
     * @param groupMetadata the consumer's membership, so that the coordinator can fence a former member (KIP-447)
     */
    public void sendOffsetsToTransaction(
            Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata groupMetadata) {
        if (groupMetadata == null) {
            throw new IllegalArgumentException("Consumer group metadata could not be null");
        }
        if (groupMetadata.generationId() > 0 && groupMetadata.memberId().isEmpty()) {
            throw new IllegalArgumentException(
                    "Passed in group metadata " + groupMetadata + " has generationId > 0 but member.id is unknown");
        }
        TransactionManager manager = manager();
        if (!offsets.isEmpty()) {
            await(() -> manager.beginOffsets(offsets, groupMetadata));
        }
    }

    /** Flushes all records and commits the transaction, which makes them visible together. */
    public void commitTransaction() {
        await(manager()::beginCommit);
    }

    /** Aborts the transaction. Records that were not sent yet fail. */
    public void abortTransaction() {
        await(manager()::beginAbort);
    }

    private TransactionManager manager() {
        if (transactions == null) {
            throw new IllegalStateException("Cannot use transactional methods without enabling transactions by setting"
                    + " the transactional.id configuration property");
        }
        if (sender.isClosing()) {
            throw new IllegalStateException("Cannot perform operation after producer has been closed");
        }
        if (Thread.currentThread() == thread) {
            throw new IllegalStateException("A callback cannot wait for what only its own thread can do");
        }
        return transactions;
    }

    private void await(Supplier<PendingOperation> begin) {
        PendingOperation operation = begin.get();
        if (transactions.isCompleting()) {
            accumulator.flush();
        }
        sender.wakeup();
        operation.await(config.maxBlockMs());
    }

    /** Completes, on the producer's thread, when no broker can be reached and the producer has given up trying. */
    public CompletableFuture<ApiException> unreachable() {
        return metadata.fatalFailure();
    }

    /** The statistics of what this producer has sent so far. */
    public SendStatistics statistics() {
        return sender.statistics();
    }

    /** Sends all records accepted so far and waits for their outcome. Must not be called from a callback. */
    public void flush() {
        if (Thread.currentThread() == thread) {
            throw new IllegalStateException("A callback cannot wait for what only its own thread can do: flush()");
        }
        CompletableFuture<Void> flushed = accumulator.flush();
        sender.wakeup();
        flushed.join();
    }

    /** Sends all accepted records without a time limit, and closes the producer. */
    @Override
    public void close() {
        close(Long.MAX_VALUE);
    }

    /** Closes the producer. Records that cannot be sent within the time-out fail. */
    public void close(Duration timeout) {
        if (timeout.isNegative()) {
            throw new IllegalArgumentException("The timeout cannot be negative.");
        }
        close(timeout.toMillis());
    }

    /**
     * Closes the producer. Records that cannot be sent within the time-out fail. In a callback, it does not wait.
     *
     * @param timeoutMs 0 for at once
     */
    public void close(long timeoutMs) {
        boolean fromCallback = Thread.currentThread() == thread;
        sender.close(timeoutMs <= 0 || fromCallback);
        if (!fromCallback) {
            join(timeoutMs);
        }
        if (partitioner != null) {
            partitioner.close();
        }
        interceptors.close();
    }

    private void join(long timeoutMs) {
        try {
            thread.join(timeoutMs == Long.MAX_VALUE ? 0 : Math.max(1, timeoutMs));
            if (thread.isAlive()) {
                sender.close(true);
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
