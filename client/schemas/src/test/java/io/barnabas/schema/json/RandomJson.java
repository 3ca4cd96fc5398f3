package io.barnabas.schema.json;

import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Small random schemas and values that often fit each other. They lack what Confluent's rules do not check completely: oneOf,
 * contains, propertyNames, patternProperties, and keywords without their type.
 */
final class RandomJson {
    private static final List<String> NAMES = List.of("a", "b", "ab");

    private final Random random;

    RandomJson(Random random) {
        this.random = random;
    }

    private <T> T one(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String list(int max, Supplier<String> element) {
        return IntStream.range(0, random.nextInt(max + 1))
                .mapToObj(i -> element.get())
                .collect(Collectors.joining(",", "[", "]"));
    }

    private String object(Supplier<String> value) {
        return NAMES.stream()
                .filter(name -> random.nextBoolean())
                .map(name -> "\"" + name + "\":" + value.get())
                .collect(Collectors.joining(",", "{", "}"));
    }

    String value(int depth) {
        return switch (random.nextInt(depth == 0 ? 5 : 9)) {
            case 0 -> "null";
            case 1 -> String.valueOf(random.nextBoolean());
            case 2 -> one(List.of("\"\"", "\"a\"", "\"abc\""));
            case 3 -> String.valueOf(random.nextInt(5));
            case 4 -> one(List.of("0.5", "2.5"));
            case 5 -> list(3, () -> value(depth - 1));
            default -> object(() -> value(depth - 1));
        };
    }

    String schema(int depth) {
        if (random.nextInt(8) == 0) {
            return String.valueOf(random.nextInt(4) > 0);
        }
        String type = one(List.of("null", "boolean", "string", "integer", "number", "array", "object", "object"));
        return IntStream.range(0, depth == 0 ? 1 : 1 + random.nextInt(3))
                .mapToObj(i -> i == 0 ? "\"type\":\"" + type + "\"" : keyword(type, depth))
                .collect(Collectors.toMap(
                        keyword -> keyword.substring(0, keyword.indexOf(':')), keyword -> keyword, (one, other) -> one))
                .values()
                .stream()
                .collect(Collectors.joining(",", "{", "}"));
    }

    /** The same schema with one keyword or value changed. */
    String changed(String schema) {
        return switch (random.nextInt(5)) {
            case 0 -> schema.replaceFirst("integer", "number");
            case 1 -> schema.replaceFirst("(?<!multipleOf\"):1", ":" + random.nextInt(4));
            case 2 -> schema.replaceFirst("\"(a|b)\":", "\"ab\":").replaceAll("(\"ab\":.*)\"ab\":", "$1\"c\":");
            case 3 -> schema.replaceFirst("(?<!uniqueItems\":)(true|false)", Matcher.quoteReplacement(schema(1)));
            default ->
                schema.replaceFirst(
                                "\"type\":\"(\\w+)\"", "\"type\":[\"$1\",\"null\"]".replace("null\",\"null", "null"))
                        .replace("[\"null\",\"null\"]", "\"null\"");
        };
    }

    private String keyword(String type, int depth) {
        String count = String.valueOf(random.nextInt(3));
        return switch (random.nextInt(9)) {
            case 0 -> one(List.of("\"enum\":[" + value(1) + ",7]", "\"const\":" + value(1)));
            case 1 -> "\"not\":" + schema(depth - 1);
            case 2, 3 ->
                "\"" + one(List.of("anyOf", "allOf")) + "\":[" + schema(depth - 1) + "," + schema(depth - 1) + "]";
            default ->
                switch (type) {
                    case "string" -> "\"" + one(List.of("maxLength", "minLength")) + "\":" + count;
                    case "integer", "number" -> numberKeyword(count);
                    case "array" -> arrayKeyword(count, depth);
                    case "object" -> objectKeyword(count, depth);
                    default -> "\"title\":\"t\"";
                };
        };
    }

    private String numberKeyword(String count) {
        return random.nextInt(3) == 0
                ? "\"multipleOf\":" + one(List.of("1", "2", "0.5"))
                : "\"" + one(List.of("maximum", "minimum", "exclusiveMaximum", "exclusiveMinimum")) + "\":" + count;
    }

    private String arrayKeyword(String count, int depth) {
        return switch (random.nextInt(4)) {
            case 0 -> "\"" + one(List.of("maxItems", "minItems")) + "\":" + count;
            case 1 -> "\"uniqueItems\":true";
            case 2 -> "\"items\":" + schema(depth - 1);
            default -> "\"items\":[" + schema(depth - 1) + "],\"additionalItems\":" + schema(depth - 1);
        };
    }

    private String objectKeyword(String count, int depth) {
        return switch (random.nextInt(6)) {
            case 0 -> "\"" + one(List.of("maxProperties", "minProperties")) + "\":" + count;
            case 1 -> "\"required\":[\"" + one(NAMES) + "\"]";
            case 2 -> "\"additionalProperties\":" + one(List.of("false", schema(depth - 1)));
            default -> "\"properties\":" + object(() -> schema(depth - 1));
        };
    }
}
