package io.barnabas.server.handler;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;

/** Writes responses in the notation of the recording: names, errors and authorized operations. Apache's classes read them. */
final class RecordedResponses {
    /** What an element is called, in this order. */
    private static final List<String> NAMES =
            List.of("name", "topic", "topicName", "resourceName", "groupId", "key", "transactionalId");

    /** The lists that the notation mentions even when they are empty. */
    private static final Set<String> COUNTED =
            Set.of("topics", "partitions", "results", "groups", "resources", "transactionStates", "tokens", "entries");

    /** They need no permission of their own. Apache's brokers with ZooKeeper have no features. */
    private static final Set<String> IGNORED =
            Set.of("configs", "matchingAcls", "supportedFeatures", "finalizedFeatures");

    private final Map<String, String> topicsById = new TreeMap<>();

    RecordedResponses(Map<String, Uuid> topicIds) {
        topicIds.forEach(
                (topic, id) -> topicsById.put(id.toString(), topic.equals("unknown-id") ? topic : "id of " + topic));
    }

    String describe(ApiKeys api, ByteBuffer response, short version) throws ReflectiveOperationException {
        return describe(json(api, response, version));
    }

    /** The fields that the version has. */
    static JsonNode json(ApiKeys api, ByteBuffer response, short version) throws ReflectiveOperationException {
        ApiMessage message = org.apache.kafka.common.protocol.ApiKeys.forId(api.id)
                .messageType
                .newResponse();
        message.read(new ByteBufferAccessor(response), version);
        return (JsonNode) Class.forName(message.getClass().getName() + "JsonConverter")
                .getMethod("write", message.getClass(), short.class)
                .invoke(null, message, version);
    }

    private String describe(JsonNode struct) {
        List<String> words = new ArrayList<>();
        String name = nameOf(struct);
        if (!name.isEmpty()) {
            words.add(name);
        }
        for (Map.Entry<String, JsonNode> field : struct.properties()) {
            String key = field.getKey();
            if (key.endsWith("rrorCode")) {
                words.add(Errors.forCode(field.getValue().shortValue()).name());
            } else if (key.endsWith("uthorizedOperations") && field.getValue().intValue() != Integer.MIN_VALUE) {
                words.add("ops="
                        + AclOperation.ofBits(field.getValue().intValue())
                                .toString()
                                .replace(" ", ""));
            } else if (field.getValue().isArray() && !IGNORED.contains(key)) {
                describe(key, field.getValue(), words);
            }
        }
        return String.join(" ", words);
    }

    private void describe(String key, JsonNode list, List<String> words) {
        if (list.isEmpty() && COUNTED.contains(key)) {
            words.add(key + "=0");
        }
        List<String> elements = new ArrayList<>();
        for (JsonNode element : list) {
            String text = describe(element);
            if (!text.isEmpty()) {
                elements.add(text);
            }
        }
        if (!elements.isEmpty()) {
            elements.sort(null);
            words.add(elements.toString());
        }
    }

    private String nameOf(JsonNode struct) {
        for (String field : NAMES) {
            if (!struct.path(field).asText("").isEmpty() && !struct.path(field).isNull()) {
                return struct.path(field).asText();
            }
        }
        return topicsById.getOrDefault(struct.path("topicId").asText(), "");
    }
}
