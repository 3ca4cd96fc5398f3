package io.barnabas.schema.serde;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.barnabas.common.FieldNames;
import java.util.HashMap;
import java.util.Map;

/**
 * The declared names of a Protobuf message's fields. Not thread-safe.
 *
 * @param indexes the fields of each message type by their names in JSON, as far as they were needed
 */
record ProtobufFieldNames(Descriptor message, Map<Descriptor, Map<String, FieldDescriptor>> indexes)
        implements FieldNames {
    @Override
    public String inJson(String name) {
        FieldDescriptor field = isMap() ? null : message.findFieldByName(name);
        return field == null || field.getJsonName().equals(name) || byJsonName().containsKey(name)
                ? name
                : field.getJsonName();
    }

    @Override
    public FieldNames inside(String name) {
        FieldDescriptor field =
                isMap() ? message.findFieldByNumber(2) : byJsonName().get(name);
        return field == null || field.getJavaType() != FieldDescriptor.JavaType.MESSAGE
                ? NONE
                : new ProtobufFieldNames(field.getMessageType(), indexes);
    }

    /** The members of a map are named by its keys, which are data. */
    private boolean isMap() {
        return message.getOptions().getMapEntry();
    }

    private Map<String, FieldDescriptor> byJsonName() {
        return indexes.computeIfAbsent(message, same -> {
            Map<String, FieldDescriptor> fields = new HashMap<>();
            message.getFields().forEach(field -> fields.put(field.getJsonName(), field));
            return fields;
        });
    }
}
