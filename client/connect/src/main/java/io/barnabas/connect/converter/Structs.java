package io.barnabas.connect.converter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;

/** The mappings from objects to structs. */
public final class Structs {
    /**
     * A field of a struct.
     *
     * @param source finds the field's value in the JSON of the struct, or returns null
     */
    public record Member(String name, Mapping mapping, UnaryOperator<JsonNode> source) {
        public Member(String name, Mapping mapping) {
            this(name, mapping, object -> object.get(name));
        }
    }

    private Structs() {}

    /**
     * A struct for a whole object.
     *
     * @param declared the names in the object that the members read
     */
    public static Mapping of(SchemaBuilder struct, List<Member> members, Set<String> declared, MappingOptions options) {
        members.forEach(member -> struct.field(member.name(), member.mapping().schema()));
        String undeclared = options.undeclaredField();
        if (!undeclared.isEmpty()) {
            while (struct.field(undeclared) != null) {
                undeclared += "_";
            }
            struct.field(undeclared, Schema.OPTIONAL_STRING_SCHEMA);
        }
        return new Mapping(struct.optional().build(), conversion(members, declared));
    }

    /** A struct for some names of an object, whose other names another struct reads. */
    public static Mapping ofPart(SchemaBuilder struct, List<Member> members) {
        members.forEach(member -> struct.field(member.name(), member.mapping().schema()));
        return new Mapping(struct.optional().build(), (schema, json, reading) -> read(members, schema, json, reading));
    }

    /**
     * The conversion of {@link #of}.
     *
     * @param members may still be incomplete, so that a struct can contain itself
     */
    public static Mapping.Conversion conversion(List<Member> members, Set<String> declared) {
        return (schema, json, reading) -> {
            Struct struct = read(members, schema, json, reading);
            ObjectNode undeclared = JsonNodeFactory.instance.objectNode();
            json.forEachEntry((name, value) -> {
                if (!declared.contains(name)) {
                    undeclared.set(name, value);
                }
            });
            if (undeclared.isEmpty()) {
                return struct;
            }
            List<Field> fields = schema.fields();
            if (fields.size() > members.size()) {
                return struct.put(fields.get(members.size()), undeclared.toString());
            }
            reading.enter(undeclared.fieldNames().next());
            reading.leaveOut(Loss.UNDECLARED);
            reading.leave();
            return struct;
        };
    }

    private static Struct read(List<Member> members, Schema schema, JsonNode json, Reading reading) {
        if (!json.isObject()) {
            throw reading.unfit("an object");
        }
        Struct struct = new Struct(schema);
        for (Member member : members) {
            reading.enter(member.name());
            struct.put(member.name(), member.mapping().read(member.source().apply(json), reading));
            reading.leave();
        }
        return struct;
    }
}
