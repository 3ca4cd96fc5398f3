package io.barnabas.server.handler;

import static io.barnabas.server.handler.FilledRequests.NAME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.AddPartitionsToTxnRequestData;
import io.barnabas.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.message.InitProducerIdRequestData;
import io.barnabas.common.message.InitProducerIdResponseData;
import io.barnabas.common.message.JoinGroupRequestData;
import io.barnabas.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import io.barnabas.common.message.JoinGroupResponseData;
import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceRequestData.PartitionProduceData;
import io.barnabas.common.message.ProduceRequestData.TopicProduceData;
import io.barnabas.common.message.SyncGroupRequestData;
import io.barnabas.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.Message;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.record.Records;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.handler.FilledRequests.Shape;
import io.barnabas.server.handler.FilledRequests.Slot;
import io.barnabas.server.network.SocketServerTest;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.KafkaPrincipal;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The cost and the permissions of every served API. The requests are built from the specifications, so a new API is covered at
 * once. {@code HostileInputTest} damages the messages of the same {@link ApiKeys}.
 */
@Tag("slow")
class EveryApiTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    // The size of the largest requests. A larger heap allows more, at the same cost for each element.
    private static final long MAX_HEAP_BYTES = 128 << 20;
    private static final int MAX_ELEMENTS = 100_000;
    private static final int MAX_FETCH_ELEMENTS = 250_000;

    /** For describing all that this broker has, once. */
    private static final long STATE_BYTES = 128 << 10;

    /** Most of what a handler allocates is garbage at once. The allowance is for loading classes. */
    private static final int ALLOCATED_PER_COUNTED_BYTE = 8;

    private static final long ALLOCATION_ALLOWANCE_BYTES = 8 << 20;
    private static final int PARTITIONS = 30;

    /** Anybody may send these. They are part of the login, concern the client's own tokens, or leave out what it may not see. */
    private static final Set<ApiKeys> OPEN = EnumSet.of(
            ApiKeys.API_VERSIONS,
            ApiKeys.SASL_HANDSHAKE,
            ApiKeys.SASL_AUTHENTICATE,
            ApiKeys.RENEW_DELEGATION_TOKEN,
            ApiKeys.EXPIRE_DELEGATION_TOKEN,
            ApiKeys.DESCRIBE_DELEGATION_TOKEN,
            ApiKeys.DESCRIBE_ERASURES,
            ApiKeys.DESCRIBE_CLUSTER,
            ApiKeys.LIST_GROUPS,
            ApiKeys.LIST_TRANSACTIONS);

    private static final Authorizer NOBODY = new Allows(Set.of());

    /** Cannot create or delete what the other requests name. */
    private static final Authorizer CLIENT = new Allows(
            Set.of(AclOperation.READ, AclOperation.WRITE, AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS));

    private static TestBroker broker;
    private static Uuid topicId;

    private record Allows(Set<AclOperation> operations) implements Authorizer {
        @Override
        public boolean authorize(
                AuthorizableRequest request, AclOperation operation, ResourceType type, String name, Audit audit) {
            return operations.contains(operation);
        }

        @Override
        public boolean authorizeByResourceType(AuthorizableRequest request, AclOperation operation, ResourceType type) {
            return operations.contains(operation);
        }
    }

    /** The topic, the group and the transaction have so much state that repeating their names would show. */
    @BeforeAll
    static void start(@TempDir Path logDir) throws IOException {
        broker = new TestBroker(
                logDir,
                Map.of(
                        "auto.create.topics.enable", "false",
                        "group.initial.rebalance.delay.ms", "0",
                        "offsets.topic.num.partitions", "1",
                        "transaction.state.log.num.partitions", "1"));
        topicId = broker.cluster.create(NAME, PARTITIONS);
        Stream.of("__consumer_offsets", "__transaction_state", "__share_group_state")
                .forEach(topic -> broker.cluster.create(topic, 1));
        addGroup();
        addTransaction();
        for (int producer = 0; producer < PARTITIONS; producer++) {
            RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE).producerState(producer, (short) 0, 0);
            batch.append(System.currentTimeMillis(), null, ByteBuffer.allocate(1));
            var data = List.of(new PartitionProduceData().setRecords(batch.build()));
            var topics = List.of(new TopicProduceData().setName(NAME).setPartitionData(data));
            succeeded(new ProduceRequestData().setAcks((short) 1).setTopicData(topics), 9);
        }
    }

    private static void addGroup() {
        var offsets = IntStream.range(0, PARTITIONS)
                .mapToObj(i ->
                        new OffsetCommitRequestPartition().setPartitionIndex(i).setCommittedMetadata("m".repeat(2_000)))
                .toList();
        var topics = List.of(new OffsetCommitRequestTopic().setName(NAME).setPartitions(offsets));
        succeeded(new OffsetCommitRequestData().setGroupId(NAME).setTopics(topics), 7);
        JoinGroupRequestData join = new JoinGroupRequestData()
                .setGroupId(NAME)
                .setSessionTimeoutMs(1_800_000)
                .setProtocolType("own")
                .setProtocols(
                        List.of(new JoinGroupRequestProtocol().setName("p").setMetadata(new byte[4_000])));
        JoinGroupResponseData joined = (JoinGroupResponseData) succeeded(join, 0);
        var assignment =
                new SyncGroupRequestAssignment().setMemberId(joined.memberId()).setAssignment(new byte[4_000]);
        succeeded(
                new SyncGroupRequestData()
                        .setGroupId(NAME)
                        .setGenerationId(joined.generationId())
                        .setMemberId(joined.memberId())
                        .setAssignments(List.of(assignment)),
                0);
    }

    private static void addTransaction() {
        var init = new InitProducerIdRequestData().setTransactionalId(NAME).setTransactionTimeoutMs(900_000);
        InitProducerIdResponseData producer = (InitProducerIdResponseData) succeeded(init, 0);
        var partitions = IntStream.range(0, PARTITIONS).boxed().toList();
        succeeded(
                new AddPartitionsToTxnRequestData()
                        .setV3AndBelowTransactionalId(NAME)
                        .setV3AndBelowProducerId(producer.producerId())
                        .setV3AndBelowProducerEpoch(producer.producerEpoch())
                        .setV3AndBelowTopics(List.of(
                                new AddPartitionsToTxnTopic().setName(NAME).setPartitions(partitions))),
                0);
    }

    /** Repeats the request while its coordinator is loading. */
    private static ApiMessage succeeded(ApiMessage request, int version) {
        ApiMessage[] response = {null};
        SocketServerTest.await(() -> {
            response[0] = responseTo(request, (short) version, Authorizer.ALLOW_ALL);
            return errors(response[0], (short) version).equals(Set.of(Errors.NONE));
        });
        return response[0];
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    static Stream<ApiKeys> apis() {
        return Stream.of(ApiKeys.values()).filter(api -> handler(api) != null);
    }

    private static RequestHandler<ApiMessage> handler(ApiKeys api) {
        return broker.handlers.forId(api.id);
    }

    static Stream<ApiKeys> guardedApis() {
        return apis().filter(api -> !OPEN.contains(api));
    }

    @ParameterizedTest
    @MethodSource("guardedApis")
    void shouldRefuseAUserWithoutPermissions(ApiKeys api) {
        // Given. In the newest DeleteTopics, a topic with both a name and an id is invalid.
        short version = api == ApiKeys.DELETE_TOPICS ? 5 : handler(api).maxVersion();
        ApiMessage request = ApiMessages.newRequest(api);
        request.read(
                new MessageReader(Unpooled.wrappedBuffer(new FilledRequests(api, version, topicId).encode())), version);

        // When
        Set<Errors> errors = errors(responseTo(request, version, NOBODY), version);

        // Then
        assertTrue(errors.stream().anyMatch(error -> error.name().endsWith("AUTHORIZATION_FAILED")), errors::toString);
    }

    @ParameterizedTest
    @MethodSource("apis")
    void shouldCountTheHeapOfRequestAndResponse(ApiKeys api) {
        List<String> findings = new ArrayList<>();
        IntStream.of(handler(api).minVersion(), handler(api).maxVersion())
                .distinct()
                .forEach(version -> fillEachArray(api, (short) version, findings));
        assertEquals(List.of(), findings);
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("apis")
    void shouldCountTheHeapInTheOtherVersions(ApiKeys api) {
        List<String> findings = new ArrayList<>();
        IntStream.range(handler(api).minVersion() + 1, handler(api).maxVersion())
                .forEach(version -> fillEachArray(api, (short) version, findings));
        assertEquals(List.of(), findings);
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("apis")
    void shouldCountTheHeapOfTheLargestRequests(ApiKeys api) {
        short version = handler(api).maxVersion();
        List<String> findings = new ArrayList<>();
        for (int array = 0;
                array < new FilledRequests(api, version, topicId).arrays().size();
                array++) {
            for (Shape shape : List.of(Shape.DISTINCT, Shape.LONG_ELEMENTS)) {
                check(api, version, array, shape, largestCount(api, version, array, shape), findings);
            }
        }
        assertEquals(List.of(), findings);
    }

    /** The most elements that these limits allow, within one percent. */
    private static int largestCount(ApiKeys api, short version, int array, Shape shape) {
        int count = 100;
        FilledRequests filled = new FilledRequests(api, version, topicId);
        Slot slot = filled.arrays().get(array);
        int perElement = 1 + FilledRequests.nestedElements(((List<?>) slot.get()).get(0));
        boolean areNumbers = ((List<?>) slot.get()).get(0) instanceof Number;
        byte[] bytes = filled.with(slot, shape, count).encode();
        MessageReader reader = reader(api, bytes);
        ApiMessages.newRequest(api).read(reader, version);
        long elements = api == ApiKeys.FETCH ? MAX_FETCH_ELEMENTS : MAX_ELEMENTS;
        long byElements = areNumbers ? Long.MAX_VALUE : elements / perElement;
        long bySize = (long) RequestHandler.DEFAULT_MAX_REQUEST_BYTES * count / bytes.length;
        return (int) Math.min(byElements, Math.min(bySize, MAX_HEAP_BYTES * count / reader.heapBytes()));
    }

    private static MessageReader reader(ApiKeys api, byte[] bytes) {
        MessageReader reader = new MessageReader(Unpooled.wrappedBuffer(bytes));
        reader.setHeapPerElement(handler(api).heapPerElement());
        return reader;
    }

    private static void fillEachArray(ApiKeys api, short version, List<String> findings) {
        FilledRequests sample = new FilledRequests(api, version, topicId);
        measure(api, version, sample.withLongNames().encode(), "long names", findings);
        for (int array = 0; array < sample.arrays().size(); array++) {
            for (Shape shape : Shape.values()) {
                check(api, version, array, shape, shape == Shape.LONG_ELEMENTS ? 8 : 500, findings);
            }
        }
    }

    private static void check(ApiKeys api, short version, int array, Shape shape, int count, List<String> findings) {
        FilledRequests filled = new FilledRequests(api, version, topicId);
        Slot slot = filled.arrays().get(array);
        measure(api, version, filled.with(slot, shape, count).encode(), count + " " + shape + " " + slot, findings);
    }

    private static void measure(ApiKeys api, short version, byte[] bytes, String what, List<String> findings) {
        for (Authorizer user : List.of(NOBODY, CLIENT)) {
            long before = THREADS.getCurrentThreadAllocatedBytes();
            MessageReader reader = reader(api, bytes);
            ApiMessage request = ApiMessages.newRequest(api);
            request.read(reader, version);
            long counted = reader.heapBytes() + handler(api).responseHeapBytes(request);
            ApiMessage response = responseTo(request, version, user);
            long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
            // Counting shared objects only once takes most of the time, so it is done only if the simple sum is too
            // large.
            long retained = heapOf(request, any -> true) + heapOf(response, any -> true);
            if (retained > counted + STATE_BYTES) {
                Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
                retained = heapOf(request, seen::add) + heapOf(response, seen::add);
            }
            long encoded = encodedBytes(response, version);
            if (Math.max(retained, encoded) > counted + STATE_BYTES
                    || allocated > ALLOCATED_PER_COUNTED_BYTE * counted + ALLOCATION_ALLOWANCE_BYTES) {
                findings.add("\nv" + version + " with " + what + (user == NOBODY ? " without" : " with")
                        + " permissions: "
                        + counted + " bytes counted, " + retained + " retained, " + encoded + " encoded, " + allocated
                        + " allocated");
            }
        }
    }

    private static ApiMessage responseTo(ApiMessage request, short version, Authorizer user) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        FakeContext context = new FakeContext(api, version)
                .from(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "alice"), SecurityProtocol.SASL_PLAINTEXT)
                .authorizedBy(user)
                .handledBy(handler(api), request)
                .awaited();
        return context.failure instanceof ApiException known
                ? handler(api).errorResponse(request, version, known.error(), known.getMessage())
                : context.response();
    }

    private static Set<Errors> errors(ApiMessage response, short version) {
        Set<Errors> errors = EnumSet.noneOf(Errors.class);
        response.errorCodes(version, code -> errors.add(Errors.forCode((short) code)));
        return errors;
    }

    /** Without records, which stay in their files. */
    private static int encodedBytes(ApiMessage response, short version) {
        MessageWriter writer = new MessageWriter(Unpooled.buffer()) {
            @Override
            protected void appendRecords(Records records) {}
        };
        try {
            response.write(writer, version);
        } catch (IllegalArgumentException e) {
            // An error message repeats the longest name. The client gets the API's error response instead.
            assertTrue(e.getMessage().contains("but text may have"), e::toString);
        }
        return writer.buffer().readableBytes();
    }

    /** The heap of a message with compressed references, rounded up. It visits millions of objects, so it uses no streams. */
    private static long heapOf(Object value, Predicate<Object> counts) {
        if (value == null || !counts.test(value)) {
            return 0;
        } else if (value instanceof String text) {
            return 48L + text.length();
        } else if (value instanceof byte[] bytes) {
            return 24L + bytes.length;
        } else if (value instanceof Message) {
            long bytes = 16;
            for (Field field : FilledRequests.FIELDS.get(value.getClass())) {
                bytes += field.getType().isPrimitive() ? 8 : 4 + heapOf(new Slot(value, field).get(), counts);
            }
            return bytes;
        } else if (value instanceof List<?> list) {
            long bytes = 40;
            for (Object element : list) {
                bytes += 6 + heapOf(element, counts);
            }
            return bytes;
        }
        return 32;
    }
}
