package io.barnabas.tests.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.common.Json;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Message;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.handler.ClientInformation;
import io.barnabas.server.handler.ObservedRequest;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.request.LoggableMessage;
import io.barnabas.server.request.RequestLogger;
import io.barnabas.server.security.KafkaPrincipal;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import kafka.network.RequestConvertToJson;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.network.Session;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import scala.Option;

/** Compares our request log with Apache Kafka's, secrets aside. */
@Tag("slow")
class RequestLoggerContractTest {
    private static final long SEED = Long.getLong("seed", 1);
    private static final int ROUNDS = Integer.getInteger("barnabas.rounds", 10);
    private static final ObjectMapper MAPPER = new ObjectMapper();

    static List<Class<?>> messages() {
        return OurMessages.ofApis();
    }

    @ParameterizedTest
    @MethodSource("messages")
    void shouldDescribeMessagesAsApacheDoes(Class<?> type) {
        ApiMessage sample = OurMessages.create(type);
        for (short version = sample.lowestSupportedVersion(); version <= Release.newestVersion(sample); version++) {
            for (int round = 0; round < ROUNDS; round++) {
                // Given
                long seed = SEED + round;
                Message random =
                        new RandomMessages(seed).fill(OurMessages.create(type), KafkaMessages.schema(type, version));
                byte[] bytes = OurMessages.write(random, version);
                JsonNode theirs = KafkaMessages.json(KafkaMessages.read(type, bytes, version), version);

                // When
                Map<String, Object> ours =
                        LoggableMessage.of((ApiMessage) OurMessages.read(type, bytes, version), version);

                // Then
                hideWhatIsHidden(parse(Json.text(ours)), theirs);
                assertEquals(theirs.toString(), Json.text(ours), () -> type.getSimpleName() + " -Dseed=" + seed);
            }
        }
    }

    /** Fails for a new bytes field in Kafka's specifications until it is classified as secret or harmless. */
    @Test
    void shouldHideAllBytesThatAreNotKnownToBeHarmless() {
        // When
        Set<String> shown = new TreeSet<>();
        for (Class<?> type : OurMessages.ofApis()) {
            ApiMessage message = withBytes(OurMessages.create(type));
            collectBytes(LoggableMessage.of(message, message.highestSupportedVersion()), "", shown);
        }

        // Then
        assertEquals(
                Set.of(
                        // Group data: topics, partitions and user data.
                        "protocols.metadata",
                        "members.metadata",
                        "assignments.assignment",
                        "assignment",
                        "groups.members.memberMetadata",
                        "groups.members.memberAssignment",
                        // Fields of KRaft and of client telemetry.
                        "requestPrincipal",
                        "clientHostAddress",
                        "metrics"),
                shown);
    }

    private static <T extends Message> T withBytes(T message) {
        for (Reflection.Property property : Reflection.properties(message.getClass())) {
            if (property.type() == byte[].class) {
                property.set(message, new byte[] {1});
            } else if (property.type() == ByteBuffer.class) {
                property.set(message, ByteBuffer.wrap(new byte[] {1}));
            } else if (property.type() == List.class && Message.class.isAssignableFrom(property.elementType())) {
                property.set(message, List.of(withBytes((Message) Reflection.create(property.elementType()))));
            }
        }
        return message;
    }

    private static void collectBytes(Object json, String path, Set<String> found) {
        if (json instanceof Map<?, ?> object) {
            object.forEach((name, value) -> collectBytes(value, path.isEmpty() ? "" + name : path + "." + name, found));
        } else if (json instanceof List<?> list) {
            list.forEach(element -> collectBytes(element, path, found));
        } else if (json instanceof byte[] || json instanceof ByteBuffer) {
            found.add(path);
        }
    }

    /** Puts our replacement of secrets into Apache's text. */
    private static void hideWhatIsHidden(JsonNode ours, JsonNode theirs) {
        for (int i = 0; i < ours.size() && ours.isArray(); i++) {
            hideWhatIsHidden(ours.get(i), theirs.path(i));
        }
        ours.properties().forEach(field -> {
            if (field.getValue().asText().equals(LoggableMessage.HIDDEN)
                    && theirs.path(field.getKey()).isValueNode()) {
                ((ObjectNode) theirs).put(field.getKey(), LoggableMessage.HIDDEN);
            } else {
                hideWhatIsHidden(field.getValue(), theirs.path(field.getKey()));
            }
        });
    }

    private static JsonNode parse(String json) {
        try {
            return MAPPER.readTree(json);
        } catch (JsonProcessingException e) {
            throw new AssertionError(json, e);
        }
    }

    @Test
    void shouldWriteTheLineThatApacheWrites() throws Exception {
        // Given
        short version = 12;
        MetadataRequestData request = new MetadataRequestData();
        MetadataResponseData response =
                new MetadataResponseData().setClusterId("c1").setThrottleTimeMs(25);
        List<String> lines = new ArrayList<>();

        // When
        new RequestLogger(logger("DEBUG", lines))
                .onEnd(new Ended(context(ApiKeys.METADATA, version), request, response, 25));

        // Then
        assertEquals(
                List.of("DEBUG Completed request:"
                        + apachesLine(org.apache.kafka.common.protocol.ApiKeys.METADATA, version, request, response)),
                lines);
    }

    private static String apachesLine(
            org.apache.kafka.common.protocol.ApiKeys api, short version, ApiMessage request, ApiMessage response)
            throws Exception {
        AbstractRequest theirRequest = AbstractRequest.parseRequest(
                        api, version, ByteBuffer.wrap(OurMessages.write(request, version)))
                .request;
        AbstractResponse theirResponse =
                AbstractResponse.parseResponse(api, ByteBuffer.wrap(OurMessages.write(response, version)), version);
        RequestHeader header = new RequestHeader(api, version, "a client", 7);
        org.apache.kafka.common.security.auth.KafkaPrincipal principal =
                new org.apache.kafka.common.security.auth.KafkaPrincipal("User", "alice");
        InetAddress address = InetAddress.getLoopbackAddress();
        org.apache.kafka.common.requests.RequestContext context = new org.apache.kafka.common.requests.RequestContext(
                header,
                "a-connection",
                address,
                principal,
                new ListenerName("CLIENTS"),
                org.apache.kafka.common.security.auth.SecurityProtocol.SASL_SSL,
                new org.apache.kafka.common.network.ClientInformation("apache-kafka-java", "3.9.2"),
                false);
        return RequestConvertToJson.requestDescMetrics(
                        header,
                        Option.apply(RequestConvertToJson.request(theirRequest)),
                        Option.apply(RequestConvertToJson.response(theirResponse, version)),
                        context,
                        new Session(principal, address),
                        false,
                        3.235,
                        1.234,
                        2.0,
                        0.0,
                        25,
                        0.0,
                        0.0,
                        0,
                        0.0)
                .toString();
    }

    @Test
    void shouldLogDeprecatedVersionsAtInfo() {
        // Given
        List<String> lines = new ArrayList<>();
        RequestLogger log = new RequestLogger(logger("INFO", lines));

        // When
        log.onEnd(new Ended(context(ApiKeys.FETCH, (short) 3), new FetchRequestData(), null, 0));
        log.onEnd(new Ended(context(ApiKeys.FETCH, (short) 4), new FetchRequestData(), null, 0));

        // Then
        assertEquals(1, lines.size());
        assertTrue(
                lines.get(0).startsWith("INFO Completed request:{\"isForwarded\":false,\"requestHeader\":{")
                        && lines.get(0).contains("\"requestApiVersionDeprecated\":true},")
                        && lines.get(0).contains(",\"response\":\"\","),
                lines.get(0));
    }

    /** A request that was queued for 1.2 ms and processed for 2 ms. */
    private record Ended(RequestContext context, ApiMessage request, ApiMessage response, int throttleMs)
            implements ObservedRequest {
        @Override
        public int bodyBytes() {
            return 50;
        }

        @Override
        public int responseBytes() {
            return 100;
        }

        @Override
        public long queuedNs() {
            return 1_234_567;
        }

        @Override
        public long processingNs() {
            return 2_000_000;
        }

        @Override
        public long waitingNs() {
            return 0;
        }

        @Override
        public long responseQueuedNs() {
            return 0;
        }

        @Override
        public long sendingNs() {
            return 999;
        }
    }

    private static RequestContext context(ApiKeys api, short version) {
        Map<String, Object> answers = Map.of(
                "apiKey",
                api,
                "apiVersion",
                version,
                "correlationId",
                7,
                "clientId",
                "a client",
                "connectionId",
                "a-connection",
                "securityProtocol",
                SecurityProtocol.SASL_SSL,
                "principal",
                new KafkaPrincipal("User", "alice"),
                "listenerName",
                "CLIENTS",
                "clientInformation",
                new ClientInformation("apache-kafka-java", "3.9.2"));
        return (RequestContext) Proxy.newProxyInstance(
                RequestLoggerContractTest.class.getClassLoader(),
                new Class<?>[] {RequestContext.class},
                (proxy, method, arguments) -> answers.get(method.getName()));
    }

    /** A logger of that level, DEBUG or INFO, which collects its lines. */
    private static Logger logger(String level, List<String> lines) {
        return (Logger) Proxy.newProxyInstance(
                RequestLoggerContractTest.class.getClassLoader(),
                new Class<?>[] {Logger.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "isInfoEnabled" -> true;
                    case "isDebugEnabled" -> level.equals("DEBUG");
                    default ->
                        lines.add(method.getName().toUpperCase(Locale.ROOT) + " "
                                + ((String) arguments[0]).replace("{}", (String) arguments[1]));
                });
    }
}
