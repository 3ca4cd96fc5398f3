package io.barnabas.schema.filter;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonParser.NumberType;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.google.common.primitives.UnsignedLong;
import dev.cel.common.values.NullValue;
import dev.cel.runtime.CelVariableResolver;
import io.barnabas.common.FieldFilter.Content;
import io.barnabas.common.FieldFilter.Fields;
import io.barnabas.common.FieldFilter.Outcome;
import io.barnabas.common.FieldNames;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The parts of one record as values of CEL. Each is decoded at its first use. */
final class Variables implements CelVariableResolver {
    private static final int MAX_DEPTH = 100;
    /** Two bytes of JSON can become 50 bytes of heap. */
    private static final int MAX_TOKENS = 100_000;

    private static final JsonFactory PARSERS = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxTokenCount(MAX_TOKENS)
                    .build())
            // Names come from records, and must not be kept.
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
            .build();

    private final Fields record;
    private final Set<String> usedNames;
    private final Set<String> usedWhole;
    private final Map<String, Optional<Object>> known = new HashMap<>();
    private Outcome failure;

    /**
     * @param usedNames the names by which the expression can select a field
     * @param usedWhole the variables whose other fields it needs, too
     */
    Variables(Fields record, Set<String> usedNames, Set<String> usedWhole) {
        this.usedWhole = usedWhole;
        this.record = record;
        this.usedNames = usedNames;
    }

    /** Why a part of the record was not available. */
    Optional<Outcome> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public Optional<Object> find(String name) {
        Optional<Object> value = known.computeIfAbsent(name, same -> Optional.ofNullable(read(name)));
        if (value.isEmpty()) {
            // An error lets the other side of || or && decide.
            throw new IllegalStateException("The " + name + " cannot be decoded");
        }
        return value;
    }

    private Object read(String name) {
        return switch (name) {
            case "key" -> content(record.key(), usedWhole.contains(name));
            case "value" -> content(record.value(), usedWhole.contains(name));
            case "headers" -> headers(record.headers());
            case "partition" -> Long.valueOf(record.partition());
            case "offset" -> Long.valueOf(record.offset());
            case "timestamp" -> Instant.ofEpochMilli(record.timestampMs());
            default -> null;
        };
    }

    private Object headers(Map<String, String> headers) {
        if (headers == null) {
            failure = Outcome.UNDECODABLE;
            return null;
        }
        Map<String, Object> values = new LinkedHashMap<>();
        headers.forEach((name, value) -> values.put(name, value == null ? NullValue.NULL_VALUE : value));
        return values;
    }

    private Object content(Content content, boolean isWhole) {
        if (content == null) {
            failure = Outcome.UNDECODABLE;
            return null;
        } else if (!content.isJson()) {
            return content.text() == null ? NullValue.NULL_VALUE : content.text();
        }
        try (JsonParser json = PARSERS.createParser(content.text())) {
            Object value = json.nextToken() == null ? null : parse(json, content.names(), isWhole);
            return value != null && json.nextToken() == null ? value : content.text();
        } catch (StreamConstraintsException | NumberFormatException e) {
            failure = Outcome.OVER_LIMIT;
            return null;
        } catch (IOException e) {
            // A line of a log can begin with a bracket, too.
            return content.text();
        }
    }

    /** @param isWhole false to leave out the members of this object that the expression does not name, which saves time */
    private Object parse(JsonParser json, FieldNames names, boolean isWhole) throws IOException {
        return switch (json.currentToken()) {
            case START_OBJECT -> {
                Map<String, Object> members = new LinkedHashMap<>();
                Set<String> wanted = isWhole ? null : namesInJson(names);
                for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                    json.nextToken();
                    if (isWhole || wanted.contains(name)) {
                        boolean isScalar = json.currentToken().isScalarValue();
                        members.put(name, parse(json, isScalar ? FieldNames.NONE : names.inside(name), true));
                    } else {
                        json.skipChildren();
                    }
                }
                if (names != FieldNames.NONE) {
                    // A field also gets its declared name, but only if the expression asks for it.
                    usedNames.forEach(name -> members.computeIfAbsent(name, same -> members.get(names.inJson(name))));
                }
                yield members;
            }
            case START_ARRAY -> {
                List<Object> elements = new ArrayList<>();
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    elements.add(parse(json, names, true));
                }
                yield elements;
            }
            case VALUE_NUMBER_INT ->
                json.getNumberType() == NumberType.BIG_INTEGER
                        ? integer(json.getBigIntegerValue())
                        : Long.valueOf(json.getLongValue());
            case VALUE_NUMBER_FLOAT -> Comparisons.decimal(json.getText());
            case VALUE_TRUE, VALUE_FALSE -> json.getBooleanValue();
            case VALUE_NULL -> NullValue.NULL_VALUE;
            default -> json.getText();
        };
    }

    /** The members of an object that the expression can select, by their declared name or by that in JSON. */
    private Set<String> namesInJson(FieldNames names) {
        if (names == FieldNames.NONE) {
            return usedNames;
        }
        Set<String> both = new HashSet<>(usedNames);
        usedNames.forEach(name -> both.add(names.inJson(name)));
        return both;
    }

    /** CEL's integers have 64 bits. */
    static Object integer(BigInteger number) {
        if (number.bitLength() < Long.SIZE) {
            return number.longValue();
        } else if (number.bitLength() == Long.SIZE && number.signum() > 0) {
            return UnsignedLong.valueOf(number);
        }
        return Comparisons.decimal(number.toString());
    }
}
