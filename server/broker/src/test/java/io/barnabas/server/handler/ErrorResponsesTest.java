package io.barnabas.server.handler;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.protocol.UnsupportedVersionException;
import io.barnabas.server.handler.records.ProduceHandler;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.requests.AbstractResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ErrorResponsesTest {
    @TempDir
    Path logDir;

    /** First versions of these that have a place for an error of the whole request. */
    private static final Map<ApiKeys, Integer> FIRST_WITH_ERROR = Map.of(ApiKeys.DESCRIBE_LOG_DIRS, 3);

    private static final Map<Class<?>, Object> SIMPLE_ELEMENTS = Map.of(
            String.class, "t", Byte.class, (byte) 2, Integer.class, 1, Long.class, 1L, Uuid.class, new Uuid(1, 2));

    @Test
    void shouldTellApachesClientOfTheErrorInEveryVersion() throws IOException {
        try (TestBroker broker = new TestBroker(logDir, Map.of())) {
            for (RequestHandler<?> handler : broker.handlers.all()) {
                shouldTellApachesClientOfTheError(broker.handlers.forId(handler.apiKey().id));
            }
        }
    }

    private static void shouldTellApachesClientOfTheError(RequestHandler<ApiMessage> handler) {
        ApiKeys api = handler.apiKey();
        for (short version = handler.minVersion(); version <= handler.maxVersion(); version++) {
            if (version < FIRST_WITH_ERROR.getOrDefault(api, 0)) {
                continue;
            }
            // Given
            ApiMessage request = sampleRequest(api, version);
            // When
            ApiMessage response = handler.errorResponse(
                    request, version, Errors.KAFKA_STORAGE_ERROR, Errors.KAFKA_STORAGE_ERROR.message());
            // Then
            assertNotNull(response, api + " " + version);
            if (PermissionMatrixTest.KAFKA_4.contains(api)
                    || api.isPrivate()
                    || version
                            > org.apache.kafka.common.protocol.ApiKeys.forId(api.id)
                                    .latestVersion()) {
                // The classes of 3.9 cannot read it. The contract tests compare its format with that of 4.4.
                Set<Errors> errors = new HashSet<>();
                response.errorCodes(version, code -> errors.add(Errors.forCode((short) code)));
                assertTrue(encode(response, version).hasRemaining());
                assertEquals(Set.of(Errors.KAFKA_STORAGE_ERROR), errors, api + " " + version);
                continue;
            }
            AbstractResponse parsed = AbstractResponse.parseResponse(
                    org.apache.kafka.common.protocol.ApiKeys.forId(api.id), encode(response, version), version);
            assertTrue(
                    parsed.errorCounts().containsKey(org.apache.kafka.common.protocol.Errors.KAFKA_STORAGE_ERROR),
                    api + " " + version + " " + parsed.errorCounts());
        }
    }

    @Test
    void shouldHaveNoAnswerForAProducerThatWantsNone() {
        // Given
        ProduceRequestData request = new ProduceRequestData().setAcks((short) 0);
        // When
        ApiMessage response = new ProduceHandler(null, null, null, null, null, null)
                .errorResponse(request, (short) 9, Errors.KAFKA_STORAGE_ERROR, "");
        // Then
        assertNull(response);
    }

    private static ByteBuffer encode(ApiMessage response, short version) {
        ByteBuf buffer = Unpooled.buffer();
        response.write(new MessageWriter(buffer), version);
        return ByteBuffer.wrap(ByteBufUtil.getBytes(buffer));
    }

    /** A request that asks for something: each list of this version has one element. */
    private static ApiMessage sampleRequest(ApiKeys api, short version) {
        ApiMessage request = ApiMessages.newRequest(api);
        fillLists(request, request, version);
        if (request instanceof ProduceRequestData produce) {
            produce.setAcks((short) 1);
        }
        return request;
    }

    private static void fillLists(Object struct, ApiMessage request, short version) {
        for (Method method : struct.getClass().getMethods()) {
            if (method.getName().startsWith("set")
                    && method.getGenericParameterTypes()[0] instanceof ParameterizedType list) {
                Object element = newElement((Class<?>) list.getActualTypeArguments()[0]);
                set(struct, method, List.of(element));
                if (exists(request, version)) {
                    fillLists(element, request, version);
                } else {
                    set(struct, method, List.of());
                }
            }
        }
    }

    private static Object newElement(Class<?> type) {
        Object simple = SIMPLE_ELEMENTS.get(type);
        return simple != null
                ? simple
                : assertDoesNotThrow(() -> type.getConstructor().newInstance());
    }

    private static void set(Object struct, Method setter, List<Object> value) {
        assertDoesNotThrow(() -> setter.invoke(struct, value));
    }

    private static boolean exists(ApiMessage request, short version) {
        try {
            encode(request, version);
            return true;
        } catch (UnsupportedVersionException e) {
            return false;
        }
    }
}
