package io.barnabas.sql.format;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.json.JsonSchema;
import java.io.IOException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.BooleanType;
import org.apache.flink.table.types.logical.DateType;
import org.apache.flink.table.types.logical.DoubleType;
import org.apache.flink.table.types.logical.LocalZonedTimestampType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;

/**
 * Finds the SQL type of a JSON schema. Its alternatives and parts have a common type as in {@link JsonTypes}. A value for which SQL
 * has no type, such as a recursive one, is its JSON text.
 */
final class JsonSchemaTypes {
    private final UnaryOperator<JsonNode> references;
    /** The enclosing schemas, to detect recursion. */
    private final Set<JsonNode> open = Collections.newSetFromMap(new IdentityHashMap<>());

    private int count;

    private JsonSchemaTypes(JsonSchema document) {
        references = document.newReferenceResolver();
    }

    /** Null if the schema names no properties. */
    static RowType row(JsonSchema schema) throws IOException {
        return JsonTypes.complete(new JsonSchemaTypes(schema).type(schema.root())) instanceof RowType row ? row : null;
    }

    /** A schema does not say whether a number is an amount. It is a DOUBLE where a sample of the records has one. */
    static LogicalType withMeasurements(LogicalType declared, LogicalType sample) {
        if (declared instanceof RowType row && sample instanceof RowType found) {
            return new RowType(row.getFields().stream()
                    .map(field -> {
                        int index = found.getFieldIndex(field.getName());
                        return index < 0
                                ? field
                                : new RowType.RowField(
                                        field.getName(), withMeasurements(field.getType(), found.getTypeAt(index)));
                    })
                    .toList());
        } else if (declared instanceof ArrayType array && sample instanceof ArrayType found) {
            return new ArrayType(withMeasurements(array.getElementType(), found.getElementType()));
        } else if (declared instanceof MapType map && sample instanceof RowType found) {
            return new MapType(
                    JsonTypes.TEXT,
                    found.getChildren().stream().reduce(map.getValueType(), JsonSchemaTypes::withMeasurements));
        }
        return declared.equals(Numbers.AMOUNT) && sample instanceof DoubleType ? sample : declared;
    }

    private LogicalType type(JsonNode schema) throws IOException {
        if (!schema.isObject()) {
            return JsonTypes.UNKNOWN;
        }
        if (++count > FieldPath.MAX_FIELDS) {
            throw new IOException("its schema has more than " + FieldPath.MAX_FIELDS + " parts");
        }
        if (open.size() >= FieldPath.MAX_DEPTH || !open.add(schema)) {
            return JsonTypes.TEXT;
        }
        LogicalType type = ownType(schema);
        if (schema.has("$ref")) {
            type = JsonTypes.merge(type, type(references.apply(schema)));
        }
        for (String keyword : List.of("allOf", "anyOf", "oneOf")) {
            for (JsonNode part : schema.path(keyword)) {
                type = JsonTypes.merge(type, type(part));
            }
        }
        open.remove(schema);
        return type;
    }

    private LogicalType ownType(JsonNode schema) throws IOException {
        JsonNode names = schema.path("type");
        LogicalType type = JsonTypes.UNKNOWN;
        if (!names.isMissingNode()) {
            for (JsonNode name : names.isArray() ? names : List.of(names)) {
                type = JsonTypes.merge(type, named(name.asText(), schema));
            }
            return type;
        }
        for (JsonNode value : schema.has("const") ? List.of(schema.get("const")) : schema.path("enum")) {
            type = JsonTypes.merge(type, JsonTypes.of(value, 1));
        }
        return schema.has("properties") ? object(schema) : type;
    }

    private LogicalType named(String name, JsonNode schema) throws IOException {
        return switch (name) {
            case "boolean" -> new BooleanType();
            case "integer" -> new BigIntType();
            case "number" -> Numbers.AMOUNT;
            case "string" ->
                switch (schema.path("format").asText()) {
                    case "date-time" -> new LocalZonedTimestampType(LocalZonedTimestampType.MAX_PRECISION);
                    case "date" -> new DateType();
                    default -> JsonTypes.TEXT;
                };
            // The items of a tuple have different types.
            case "array" -> new ArrayType(schema.has("prefixItems") ? JsonTypes.TEXT : type(schema.path("items")));
            case "object" -> object(schema);
            default -> JsonTypes.UNKNOWN;
        };
    }

    private LogicalType object(JsonNode schema) throws IOException {
        Map<String, LogicalType> fields = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
            fields.put(property.getKey(), type(property.getValue()));
        }
        JsonNode others = schema.path("additionalProperties");
        return fields.isEmpty() && others.isObject() && !others.isEmpty()
                ? new MapType(JsonTypes.TEXT, JsonTypes.complete(type(others)))
                : JsonTypes.rowOrText(fields);
    }
}
