package io.barnabas.connect.protobuf;

import static io.barnabas.connect.converter.ConverterSettings.isTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.barnabas.connect.converter.Mapping;
import io.barnabas.connect.converter.MappingOptions;
import io.barnabas.connect.converter.Scalars;
import io.barnabas.connect.converter.Structs;
import io.barnabas.connect.converter.Structs.Member;
import io.barnabas.schema.serde.ProtobufToJson;
import io.barnabas.schema.serde.RecordFormatException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.connect.data.SchemaBuilder;

/** Makes the mapping for one Protobuf message. Its structs and fields have the names that Confluent's converter gives them. */
final class MessageMappings {
    private static final String UNION = "io.confluent.connect.protobuf.Union.";
    private static final String WRAPPER = "google\\.protobuf\\.(Double|Float|U?Int(32|64)|Bool|String|Bytes)Value";
    /** This class calls itself for each level. */
    private static final int MAX_DEPTH = 200;
    // The decoder puts numbers of 64 bits, and all keys of maps, in quotes.
    private static final Mapping BOOLEAN = Scalars.BOOLEAN.from(json -> BooleanNode.valueOf(json.asBoolean()));
    private static final Mapping INT32 = Scalars.INT32.from(MessageMappings::unquoted);
    private static final Mapping INT64 = Scalars.INT64.from(MessageMappings::unquoted);
    /** Half of the values do not fit Connect's int64. */
    private static final Mapping UNSIGNED_64 =
            Scalars.decimal("0", "20", Scalars::number).from(MessageMappings::unquoted);

    private final Options options;
    private final Map<String, Map<String, String>> parameters;
    private final Map<Descriptor, Mapping> structs = new HashMap<>();
    private int depth;

    /** The settings that shape the schemas. docs/develop/connect.md explains them. */
    record Options(
            boolean hasFullNames,
            boolean unwrapsFields,
            boolean unwrapsOutermost,
            boolean hasRequiredFields,
            boolean flattensOneofs,
            boolean numbersOneofs,
            MappingOptions common) {
        static Options of(Map<String, ?> settings) {
            boolean unwrapsFields = isTrue(settings, "wrapper.for.nullables", false);
            return new Options(
                    isTrue(settings, "enhanced.protobuf.schema.support", false),
                    unwrapsFields,
                    isTrue(settings, "wrapper.for.raw.primitives", true),
                    isTrue(settings, "optional.for.nullables", false) || unwrapsFields,
                    isTrue(settings, "flatten.unions", false),
                    isTrue(settings, "generate.index.for.unions", true),
                    MappingOptions.of(settings));
        }
    }

    /** @param parameters the parameters of fields, by the full name of the field */
    MessageMappings(Options options, Map<String, Map<String, String>> parameters) {
        this.options = options;
        this.parameters = parameters;
    }

    /** The mapping for a whole key or value. */
    Mapping outermost(Descriptor message) {
        return message(
                message, options.unwrapsOutermost(), Map.of(), options.common().isText(MappingOptions.WHOLE));
    }

    private Mapping message(Descriptor message, boolean unwraps, Map<String, String> declared, boolean isText) {
        if (unwraps && isWrapper(message)) {
            return single(message.getFields().get(0), isText).from(wrapper -> wrapper.get("value"));
        }
        Mapping logical =
                LogicalTypes.find(message, declared, isText, options.common().hasTextTimes());
        if (logical != null) {
            return logical;
        }
        return isText ? Scalars.TEXT : struct(message);
    }

    private static JsonNode unquoted(JsonNode number) {
        return number.isTextual() ? new DecimalNode(new BigDecimal(number.textValue())) : number;
    }

    /** A schema can declare its own message of such a name, with other fields. */
    private static boolean isWrapper(Descriptor message) {
        FieldDescriptor value = message.findFieldByName("value");
        return message.getFullName().matches(WRAPPER)
                && message.getFields().size() == 1
                && value != null
                && !value.hasPresence()
                && !value.isRepeated();
    }

    private Mapping struct(Descriptor message) {
        if (structs.containsKey(message)) {
            return structs.get(message);
        }
        if (++depth > MAX_DEPTH) {
            throw new RecordFormatException("its schema has more than " + MAX_DEPTH + " levels");
        }
        SchemaBuilder struct = SchemaBuilder.struct()
                .optional()
                .name(options.hasFullNames() ? message.getFullName() : message.getName());
        List<Member> members = new ArrayList<>();
        Set<String> declared =
                message.getFields().stream().map(FieldDescriptor::getName).collect(Collectors.toSet());
        // A built schema cannot contain itself. A builder is a schema too, so it stands for the message in recursive
        // fields.
        structs.put(message, new Mapping(struct, Structs.conversion(members, declared)));
        if (!options.flattensOneofs()) {
            message.getRealOneofs().forEach(oneof -> members.add(union(oneof)));
        }
        for (FieldDescriptor field : message.getFields()) {
            if (options.flattensOneofs() || field.getRealContainingOneof() == null) {
                members.add(member(field));
            }
        }
        depth--;
        structs.put(message, Structs.of(struct, members, declared, options.common()));
        return structs.get(message);
    }

    /** A struct with a field for each alternative. It is null if the record has none of them. */
    private Member union(OneofDescriptor oneof) {
        List<Member> members = oneof.getFields().stream().map(this::member).toList();
        SchemaBuilder struct =
                SchemaBuilder.struct().name(UNION + (options.hasFullNames() ? oneof.getFullName() : oneof.getName()));
        return new Member(
                options.numbersOneofs() ? oneof.getName() + "_" + oneof.getIndex() : oneof.getName(),
                Structs.ofPart(struct, members),
                message -> members.stream().anyMatch(member -> message.has(member.name())) ? message : null);
    }

    private Member member(FieldDescriptor field) {
        boolean isText = options.common().isText(field.getName());
        Mapping mapping;
        if (ProtobufToJson.isMap(field)) {
            Descriptor entry = field.getMessageType();
            mapping = Mapping.map(
                    single(entry.findFieldByNumber(1), false).required(), single(entry.findFieldByNumber(2), isText));
        } else if (field.isRepeated()) {
            mapping = Mapping.array(single(field, isText));
        } else {
            mapping = options.hasRequiredFields() && !field.hasPresence()
                    ? single(field, isText).required()
                    : single(field, isText);
        }
        return new Member(field.getName(), mapping);
    }

    /** The mapping for one value of a field, which may be repeated. */
    private Mapping single(FieldDescriptor field, boolean isText) {
        if (isText && field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            return Scalars.TEXT;
        }
        return switch (field.getType()) {
            case BOOL -> BOOLEAN;
            case INT32, SINT32, SFIXED32 -> INT32;
            case UINT32, FIXED32, INT64, SINT64, SFIXED64 -> INT64;
            case UINT64, FIXED64 -> UNSIGNED_64;
            case FLOAT -> Scalars.FLOAT32;
            case DOUBLE -> Scalars.FLOAT64;
            case STRING, ENUM -> Scalars.TEXT;
            case BYTES -> Scalars.BYTES;
            case MESSAGE, GROUP ->
                message(
                        field.getMessageType(),
                        options.unwrapsFields(),
                        parameters.getOrDefault(field.getFullName(), Map.of()),
                        isText);
        };
    }
}
