package io.barnabas.server.handler;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Message;
import io.barnabas.common.protocol.UnsupportedVersionException;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Records;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.listener.ListenerSecurity;
import io.barnabas.tests.fuzz.Findings;
import io.barnabas.tests.fuzz.FrameClient;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends requests of all APIs and versions over a socket to the broker's handlers. The client has no permissions, so one input
 * does not change the outcome of the next. An input is a request with its header.
 */
@Tag("slow")
class RequestsFuzzTest {
    /** The network layer checks large frames before they are complete. An input that ends with this byte is padded to one. */
    private static final byte PADDED = '+';

    private static final int PADDED_BYTES = 100_000;
    private static final Map<Type, Object> SAMPLES = Map.of(
            String.class,
            "t",
            Integer.class,
            1,
            Long.class,
            1L,
            Byte.class,
            (byte) 2,
            byte.class,
            (byte) 2,
            short.class,
            (short) 1,
            byte[].class,
            new byte[] {1},
            Uuid.class,
            new Uuid(1, 2),
            Records.class,
            MemoryRecords.EMPTY);
    private static final Authorizer DENY_ALL = new Authorizer() {
        @Override
        public boolean authorize(
                AuthorizableRequest request, AclOperation operation, ResourceType type, String name, Audit audit) {
            return false;
        }

        @Override
        public boolean authorizeByResourceType(AuthorizableRequest request, AclOperation operation, ResourceType type) {
            return false;
        }
    };

    private static TestBroker broker;
    private static FrameClient client;

    @BeforeAll
    static void start(@TempDir Path logDir) throws IOException {
        broker = new TestBroker(logDir, Map.of());
        List<RequestHandler<?>> handlers = new ArrayList<>(broker.handlers.all());
        handlers.remove(broker.handlers.forId(ApiKeys.API_VERSIONS.id));
        client = new FrameClient(
                ListenerSecurity.PLAINTEXT, new RequestHandlers(handlers, DENY_ALL, broker.handlers.observer()));
    }

    @AfterAll
    static void stop() throws IOException {
        client.close();
        broker.close();
    }

    @Timeout(Findings.HANG_S)
    @MethodSource("seeds")
    @FuzzTest
    void shouldAnswerOrClose(byte[] input) throws Throwable {
        boolean isPadded = input.length > 0 && input[input.length - 1] == PADDED;
        byte[] request = isPadded ? Arrays.copyOf(input, PADDED_BYTES) : input;
        // Some requests have no response. The response to a second one shows that the first is done.
        int lastId = ThreadLocalRandom.current().nextInt();
        byte[] last = FrameClient.request(new ApiVersionsRequestData(), 0, lastId);
        Findings.expectNone(isPadded ? 64 : 8, () -> {
            client.send(List.of(request, last));
            ByteBuffer response;
            do {
                response = client.receive();
            } while (response != null && response.getInt() != lastId);
        });
    }

    static List<byte[]> seeds() throws ReflectiveOperationException {
        List<byte[]> seeds = new ArrayList<>();
        for (RequestHandler<?> handler : broker.handlers.all()) {
            for (int version = handler.minVersion(); version <= handler.maxVersion(); version++) {
                ApiMessage request = ApiMessages.newRequest(handler.apiKey());
                fill(request, request, version);
                seeds.add(FrameClient.request(request, version, 1));
            }
        }
        return seeds;
    }

    /** Sets the fields that the version has, and gives each list one element. */
    private static void fill(Object struct, ApiMessage request, int version) throws ReflectiveOperationException {
        for (Field field : struct.getClass().getDeclaredFields()) {
            Type type = field.getGenericType() instanceof ParameterizedType list
                    ? list.getActualTypeArguments()[0]
                    : field.getType();
            Object value = Message.class.isAssignableFrom((Class<?>) type)
                    ? ((Class<?>) type).getConstructor().newInstance()
                    : SAMPLES.get(type);
            if (value == null || Modifier.isStatic(field.getModifiers())) {
                continue;
            }
            field.setAccessible(true);
            Object before = field.get(struct);
            field.set(struct, field.getType() == List.class ? List.of(value) : value);
            try {
                FrameClient.request(request, version, 1);
                if (value instanceof Message) {
                    fill(value, request, version);
                }
            } catch (UnsupportedVersionException e) {
                field.set(struct, before);
            }
        }
    }
}
