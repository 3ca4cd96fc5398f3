package io.barnabas.schema.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.InvalidSchemaException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;

/** Checks the defaults of fields. Avro's own check takes exponential time for nested records and unions. This one gives up in time. */
final class AvroDefaults {
    private static final int MAX_STEPS = 2_000_000;

    private int steps;

    private AvroDefaults() {}

    static void validate(Schema root) throws InvalidSchemaException {
        AvroDefaults check = new AvroDefaults();
        Set<String> seen = new HashSet<>();
        Queue<Schema> types = new ArrayDeque<>(List.of(root));
        while (!types.isEmpty()) {
            Schema type = types.remove();
            switch (type.getType()) {
                case ARRAY -> types.add(type.getElementType());
                case MAP -> types.add(type.getValueType());
                case UNION -> types.addAll(type.getTypes());
                case RECORD -> {
                    if (seen.add(type.getFullName())) {
                        check.validateFields(type);
                        type.getFields().forEach(field -> types.add(field.schema()));
                    }
                }
                default -> {}
            }
        }
    }

    private void validateFields(Schema record) throws InvalidSchemaException {
        for (Schema.Field field : record.getFields()) {
            if (field.hasDefaultValue() && !fits(field.schema(), Accessor.defaultValue(field))) {
                throw new InvalidSchemaException("Invalid Avro schema: the default of " + record.getFullName() + "."
                        + field.name()
                        + (steps > MAX_STEPS ? " is too complex to be checked" : " does not have the field's type"));
            }
        }
    }

    private boolean fits(Schema type, JsonNode value) {
        if (++steps > MAX_STEPS) {
            return false;
        }
        return switch (type.getType()) {
            case ARRAY -> value.isArray() && value.valueStream().allMatch(item -> fits(type.getElementType(), item));
            case MAP -> value.isObject() && value.valueStream().allMatch(item -> fits(type.getValueType(), item));
            case UNION -> type.getTypes().stream().anyMatch(branch -> fits(branch, value));
            case RECORD -> value.isObject() && type.getFields().stream().allMatch(field -> hasField(value, field));
            default -> type.isValidDefault(value);
        };
    }

    /** The default that stands in for a missing field is checked with its own record. */
    private boolean hasField(JsonNode record, Schema.Field field) {
        JsonNode value = record.get(field.name());
        return value == null ? ++steps <= MAX_STEPS && field.hasDefaultValue() : fits(field.schema(), value);
    }
}
