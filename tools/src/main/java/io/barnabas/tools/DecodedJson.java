package io.barnabas.tools;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.ArrayList;
import java.util.List;

/** Reads values from a user's JSON document, and reports errors in Apache's words. */
public final class DecodedJson {
    private static final String MAPPING = "com.fasterxml.jackson.databind.JsonMappingException";

    private DecodedJson() {}

    /**
     * Parses a document. A field that is there twice and text after the end are errors, because a part of the file would be ignored.
     * Fractions keep all their digits.
     */
    public static JsonNode parse(String text) throws JsonProcessingException {
        return JsonMapper.builder()
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .enable(
                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                        DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                .build()
                .readTree(text);
    }

    /** Says where and why {@link #parse} has failed. */
    public static String reason(JsonProcessingException failure) {
        String reason = failure instanceof MismatchedInputException
                ? "More text follows the document"
                : failure.getOriginalMessage();
        return reason
                + (failure.getLocation() == null
                        ? ""
                        : " in line " + failure.getLocation().getLineNr()) + ".";
    }

    /** @throws ToolException when it is something else */
    public static JsonNode object(JsonNode node) {
        throwIfNot(node.isObject(), "Expected JSON object, received " + node);
        return node;
    }

    /** @throws ToolException when it is something else */
    public static JsonNode array(JsonNode node) {
        throwIfNot(node.isArray(), "Expected JSON array, received " + node);
        return node;
    }

    /** @throws ToolException when the object has no such field */
    public static JsonNode field(JsonNode object, String name) {
        JsonNode field = object.get(name);
        throwIfNot(field != null, "No such field exists: `" + name + "`");
        return field;
    }

    /** @throws ToolException when it is something else */
    public static String string(JsonNode node) {
        throwIfNot(node.isTextual(), "Expected `String` value, received " + node);
        return node.textValue();
    }

    /** @throws ToolException when it is something else */
    public static int integer(JsonNode node) {
        throwIfNot(node.isIntegralNumber() && node.canConvertToInt(), "Expected `Integer` value, received " + node);
        return node.intValue();
    }

    /** @throws ToolException when it is something else */
    public static long longInteger(JsonNode node) {
        throwIfNot(node.isIntegralNumber() && node.canConvertToLong(), "Expected `Long` value, received " + node);
        return node.longValue();
    }

    /** @throws ToolException when it is something else */
    public static List<Integer> integers(JsonNode node) {
        throwIfNot(node.isArray(), "Expected `JSON array` value, received " + node);
        List<Integer> integers = new ArrayList<>(node.size());
        for (JsonNode each : node) {
            integers.add(integer(each));
        }
        return integers;
    }

    /** @throws ToolException when it is something else */
    public static List<String> strings(JsonNode node) {
        throwIfNot(node.isArray(), "Expected `JSON array` value, received " + node);
        List<String> strings = new ArrayList<>(node.size());
        for (JsonNode each : node) {
            strings.add(string(each));
        }
        return strings;
    }

    private static void throwIfNot(boolean expected, String message) {
        if (!expected) {
            throw new ToolException(MAPPING, message);
        }
    }
}
