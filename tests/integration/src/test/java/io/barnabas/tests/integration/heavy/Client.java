package io.barnabas.tests.integration.heavy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.WireClient;
import java.net.Socket;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.utils.Utils;

/**
 * One connection that sends raw requests, because thousands of real clients would take hours. It fails if an error remains after
 * a few retries, if the connection is closed, or if a request takes longer than the default of {@code request.timeout.ms}.
 */
final class Client implements AutoCloseable {
    static final String TOPIC = "load";
    static final int RETRIES = 3;
    static final Duration REQUEST_LIMIT = Duration.ofSeconds(30);

    private static final int RETRY_BACKOFF_MS = 100;
    private static final int LIMIT_MS = (int) REQUEST_LIMIT.toMillis();

    private final WireClient wire;

    Client(Socket socket, int port) {
        wire = new WireClient(socket, "127.0.0.1", port, "heavy");
    }

    /** Writes a record of this size to partition 0. */
    void write(int bytes) {
        write(MemoryRecords.withRecords(Compression.NONE, record(bytes)), 1);
    }

    /** Writes the first batch of an idempotent producer to so many partitions. Returns its offset in one of them. */
    long writeFirstBatch(long producerId, int partitions) {
        return write(
                MemoryRecords.withIdempotentRecords(Compression.NONE, producerId, (short) 0, 0, record(1)), partitions);
    }

    private static SimpleRecord record(int bytes) {
        return new SimpleRecord(System.currentTimeMillis(), new byte[bytes]);
    }

    private long write(MemoryRecords batch, int partitions) {
        var data = IntStream.range(0, partitions)
                .mapToObj(i -> new PartitionProduceData().setIndex(i).setRecords(batch))
                .toList();
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(LIMIT_MS);
        request.topicData().add(new TopicProduceData().setName(TOPIC).setPartitionData(data));
        var answers = ((ProduceResponseData) ask(request, 7)).responses().find(TOPIC);
        return answers.partitionResponses().stream()
                .filter(answer -> answer.index() == 0)
                .findAny()
                .orElseThrow()
                .baseOffset();
    }

    /** Reads so many bytes from the beginning of partition 0. */
    void read(int bytes) {
        var partitions = List.of(new FetchPartition().setPartitionMaxBytes(bytes));
        var request = new FetchRequestData()
                .setTopics(List.of(new FetchTopic().setTopic(TOPIC).setPartitions(partitions)));
        var answers = ((FetchResponseData) ask(request, 10)).responses().get(0);
        assertTrue(answers.partitions().get(0).records().sizeInBytes() >= bytes, "too few bytes");
    }

    /** @param transactionalId null for a producer that is only idempotent */
    long newProducerId(String transactionalId) {
        var request = new InitProducerIdRequestData()
                .setTransactionalId(transactionalId)
                .setTransactionTimeoutMs(LIMIT_MS);
        return ((InitProducerIdResponseData) ask(request, 1)).producerId();
    }

    /** Joins a group that has no other member. */
    void join(String group) {
        byte[] subscription = Utils.toArray(ConsumerProtocol.serializeSubscription(new Subscription(List.of(TOPIC))));
        var request = new JoinGroupRequestData()
                .setGroupId(group)
                .setProtocolType(ConsumerProtocol.PROTOCOL_TYPE)
                .setSessionTimeoutMs(LIMIT_MS)
                .setRebalanceTimeoutMs(LIMIT_MS);
        request.protocols().add(new JoinGroupRequestProtocol().setName("range").setMetadata(subscription));
        ask(request, 3);
    }

    void commit(String group, int partitions) {
        var offsets = IntStream.range(0, partitions)
                .mapToObj(i -> new OffsetCommitRequestPartition().setPartitionIndex(i))
                .toList();
        var topic = new OffsetCommitRequestTopic().setName(TOPIC).setPartitions(offsets);
        ask(new OffsetCommitRequestData().setGroupId(group).setTopics(List.of(topic)), 7);
    }

    /** Asks for so many partitions of each group in one request. Returns how many of them have a committed offset. */
    long countOffsets(List<String> groups, int partitions) {
        var topics = List.of(new OffsetFetchRequestTopics()
                .setName(TOPIC)
                .setPartitionIndexes(IntStream.range(0, partitions).boxed().toList()));
        var request = new OffsetFetchRequestData()
                .setGroups(groups.stream()
                        .map(id -> new OffsetFetchRequestGroup().setGroupId(id).setTopics(topics))
                        .toList());
        return ((OffsetFetchResponseData) ask(request, 8))
                .groups().stream()
                        .flatMap(group -> group.topics().get(0).partitions().stream())
                        .filter(partition -> partition.committedOffset() >= 0)
                        .count();
    }

    /** Asks for the settings of so many topics in one request. Only the first exists: creating all would take minutes. */
    void describeTopics(int topics, List<String> keys) {
        var resources = IntStream.range(0, topics)
                .mapToObj(i -> new DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.TOPIC.id())
                        .setResourceName(i == 0 ? TOPIC : TOPIC + "-" + i)
                        .setConfigurationKeys(keys))
                .toList();
        var request = new DescribeConfigsRequestData().setResources(resources);
        var answer = (DescribeConfigsResponseData) ask(request, 4, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertEquals(topics, answer.results().size(), "the described topics");
    }

    private ApiMessage ask(ApiMessage request, int version, Errors... expected) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        for (int retries = 0; ; retries++) {
            long deadline = System.nanoTime() + REQUEST_LIMIT.toNanos();
            ApiMessage answer = wire.sendRequest(request, version);
            assertTrue(System.nanoTime() < deadline, "the request timed out");
            // Only Apache's wrappers know where each response has its errors.
            var bytes = MessageUtil.toByteBuffer(answer, (short) version);
            Set<Errors> errors = new HashSet<>(AbstractResponse.parseResponse(api, bytes, (short) version)
                    .errorCounts()
                    .keySet());
            errors.remove(Errors.NONE);
            errors.removeAll(List.of(expected));
            if (errors.isEmpty()) {
                return answer;
            }
            if (retries == RETRIES) {
                throw new AssertionError(api + " fails with " + errors);
            }
            Await.backOff(RETRY_BACKOFF_MS);
        }
    }

    @Override
    public void close() {
        wire.close();
    }
}
