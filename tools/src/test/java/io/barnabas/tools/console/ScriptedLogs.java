package io.barnabas.tools.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.AbortedTransaction;
import io.barnabas.common.message.FetchResponseData.FetchableTopicResponse;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.message.InitProducerIdResponseData;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponsePartition;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.ProduceResponseData.PartitionProduceResponse;
import io.barnabas.common.message.ProduceResponseData.TopicProduceResponse;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.tools.ScriptedBroker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A scripted broker that stores records. It knows no groups, so a command that needs one fails. */
final class ScriptedLogs implements AutoCloseable {
    private static final int BATCHES_PER_FETCH = 8;

    /** A partition with one record in each batch. */
    static final class Log {
        private final TreeMap<Long, MemoryRecords> batches = new TreeMap<>();
        private final List<AbortedTransaction> aborted = new ArrayList<>();
        long first;
        long end;
        long stable = Long.MAX_VALUE;
        /** The answer to all records that are sent to it. */
        Errors ofProduce = Errors.NONE;
        /** Runs before each fetch. */
        Consumer<Log> onFetch = log -> {};

        Log add(long timestampMs, String key, String value) {
            return addBytes(timestampMs, key == null ? null : key.getBytes(UTF_8), value.getBytes(UTF_8));
        }

        Log addBytes(long timestampMs, byte[] key, byte[] value, Header... headers) {
            batches.put(end, batch().append(timestampMs, key, value, headers).build());
            end++;
            return this;
        }

        /** Adds a transaction of one record, and its marker. */
        Log transaction(long timestampMs, String value, ControlRecordType outcome) {
            long producer = end;
            if (outcome == ControlRecordType.ABORT) {
                aborted.add(new AbortedTransaction().setProducerId(producer).setFirstOffset(end));
            }
            batches.put(
                    end,
                    batch().producerState(producer, (short) 0, 0)
                            .transactional(true)
                            .append(timestampMs, null, value.getBytes(UTF_8))
                            .build());
            end++;
            batches.put(
                    end,
                    batch().producerState(producer, (short) 0, -1)
                            .transactional(true)
                            .control(true)
                            .appendControlRecord(
                                    timestampMs, outcome, new EndTransactionMarker(outcome, 0).serializeValue())
                            .build());
            end++;
            return this;
        }

        /** Leaves offsets without records, as compaction does. */
        Log gap(int offsets) {
            end += offsets;
            return this;
        }

        private RecordBatchBuilder batch() {
            return new RecordBatchBuilder(Compression.NONE).baseOffset(end);
        }

        private long end(byte isolationLevel) {
            return isolationLevel == 0 ? end : Math.min(end, stable);
        }

        private long offset(long timestampMs, byte isolationLevel) {
            if (timestampMs < 0) {
                return timestampMs == -2 ? first : end(isolationLevel);
            }
            return batches.subMap(first, end(isolationLevel)).entrySet().stream()
                    .filter(batch -> batch.getValue().firstBatch().maxTimestamp() >= timestampMs)
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElse(-1L);
        }

        private PartitionData fetch(long offset, byte isolationLevel) {
            onFetch.accept(this);
            if (offset < first || offset > end) {
                return new PartitionData().setErrorCode(Errors.OFFSET_OUT_OF_RANGE.code());
            }
            ByteBuffer bytes = ByteBuffer.allocate(10_000);
            batches.subMap(offset, Math.max(offset, end(isolationLevel))).values().stream()
                    .limit(BATCHES_PER_FETCH)
                    .forEach(batch -> bytes.put(batch.buffer().duplicate()));
            return new PartitionData()
                    .setRecords(new MemoryRecords(bytes.flip()))
                    .setAbortedTransactions(aborted.stream()
                            .filter(each -> each.firstOffset() + 1 >= offset)
                            .toList());
        }
    }

    /** The settings of all topics. */
    final Map<String, String> settings = new ConcurrentHashMap<>();

    volatile Errors ofDescribeConfigs = Errors.NONE;

    private final Map<String, List<Log>> topics = new ConcurrentHashMap<>();
    private final Map<String, Uuid> ids = new ConcurrentHashMap<>();
    private final ScriptedBroker broker =
            new ScriptedBroker(Map.of(ApiKeys.INIT_PRODUCER_ID, new InitProducerIdResponseData().setProducerId(1)));

    ScriptedLogs() throws IOException {
        broker.serve(ApiKeys.METADATA, request -> metadata((MetadataRequestData) request));
        broker.serve(ApiKeys.DESCRIBE_CONFIGS, request -> configs((DescribeConfigsRequestData) request));
        broker.serve(ApiKeys.LIST_OFFSETS, request -> offsets((ListOffsetsRequestData) request));
        broker.serve(ApiKeys.FETCH, request -> fetch((FetchRequestData) request));
        broker.serve(ApiKeys.PRODUCE, request -> produce((ProduceRequestData) request));
    }

    String address() {
        return broker.address();
    }

    List<Log> create(String topic, int partitions) {
        ids.put(topic, Uuid.randomUuid());
        topics.put(topic, Stream.generate(Log::new).limit(partitions).toList());
        return topics.get(topic);
    }

    boolean has(String topic) {
        return topics.containsKey(topic);
    }

    private synchronized ApiMessage metadata(MetadataRequestData request) {
        MetadataResponseData response = new MetadataResponseData()
                .setBrokers(List.of(
                        new MetadataResponseBroker().setHost("localhost").setPort(broker.port())));
        for (String name : request.topics() == null
                ? topics.keySet()
                : request.topics().stream().map(topic -> topic.name()).toList()) {
            if (!has(name) && request.allowAutoTopicCreation()) {
                create(name, 1);
            }
            MetadataResponseTopic topic = new MetadataResponseTopic()
                    .setName(name)
                    .setTopicId(ids.getOrDefault(name, Uuid.ZERO_UUID))
                    .setErrorCode(has(name) ? 0 : Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
            for (int i = 0; has(name) && i < topics.get(name).size(); i++) {
                topic.partitions().add(new MetadataResponsePartition().setPartitionIndex(i));
            }
            response.topics().add(topic);
        }
        return response;
    }

    private ApiMessage configs(DescribeConfigsRequestData request) {
        DescribeConfigsResult result = new DescribeConfigsResult()
                .setErrorCode(ofDescribeConfigs.code())
                .setResourceType(request.resources().get(0).resourceType())
                .setResourceName(request.resources().get(0).resourceName());
        settings.forEach((name, value) -> result.configs()
                .add(new DescribeConfigsResourceResult().setName(name).setValue(value)));
        return new DescribeConfigsResponseData().setResults(List.of(result));
    }

    private synchronized ApiMessage offsets(ListOffsetsRequestData request) {
        ListOffsetsResponseData response = new ListOffsetsResponseData();
        request.topics().forEach(topic -> response.topics()
                .add(new ListOffsetsTopicResponse()
                        .setName(topic.name())
                        .setPartitions(topic.partitions().stream()
                                .map(partition -> new ListOffsetsPartitionResponse()
                                        .setPartitionIndex(partition.partitionIndex())
                                        .setOffset(topics.get(topic.name())
                                                .get(partition.partitionIndex())
                                                .offset(partition.timestamp(), request.isolationLevel())))
                                .toList())));
        return response;
    }

    private synchronized ApiMessage fetch(FetchRequestData request) {
        FetchResponseData response = new FetchResponseData();
        request.topics().forEach(topic -> response.responses()
                .add(new FetchableTopicResponse()
                        .setTopicId(topic.topicId())
                        .setPartitions(topic.partitions().stream()
                                .map(partition -> fetch(topic.topicId(), partition, request.isolationLevel())
                                        .setPartitionIndex(partition.partition()))
                                .toList())));
        return response;
    }

    private PartitionData fetch(Uuid id, FetchRequestData.FetchPartition wanted, byte isolationLevel) {
        return ids.keySet().stream()
                .filter(name -> ids.get(name).equals(id))
                .findFirst()
                .map(name -> topics.get(name).get(wanted.partition()).fetch(wanted.fetchOffset(), isolationLevel))
                .orElseGet(() -> new PartitionData().setErrorCode(Errors.UNKNOWN_TOPIC_ID.code()));
    }

    private synchronized ApiMessage produce(ProduceRequestData request) {
        ProduceResponseData response = new ProduceResponseData();
        for (var topic : request.topicData()) {
            TopicProduceResponse answer = new TopicProduceResponse().setName(topic.name());
            for (var partition : topic.partitionData()) {
                Log log = topics.get(topic.name()).get(partition.index());
                if (log.ofProduce == Errors.NONE) {
                    ((MemoryRecords) partition.records())
                            .records()
                            .forEach(record -> log.addBytes(
                                    record.timestamp(), bytes(record.key()), bytes(record.value()), record.headers()));
                }
                answer.partitionResponses()
                        .add(new PartitionProduceResponse()
                                .setIndex(partition.index())
                                .setErrorCode(log.ofProduce.code()));
            }
            response.responses().add(answer);
        }
        return response;
    }

    private static byte[] bytes(ByteBuffer buffer) {
        if (buffer == null) {
            return null;
        }
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }

    @Override
    public void close() throws IOException {
        broker.close();
    }
}
