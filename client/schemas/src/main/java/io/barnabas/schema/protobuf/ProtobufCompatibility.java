package io.barnabas.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares two Protobuf schemas by the rules of Confluent's registry: fields by number and encoding, messages by name. Names of
 * fields, constants of enums, reserved numbers, options and services may change.
 */
final class ProtobufCompatibility {
    private final Map<String, DescriptorProto> readerMessages;
    private final Map<String, DescriptorProto> writerMessages;
    private final List<String> reasons = new ArrayList<>();
    /** Messages can contain themselves, and chains of them can be longer than the stack. */
    private final Queue<String> toCompare = new ArrayDeque<>();

    private final Set<String> seen = new HashSet<>();

    private ProtobufCompatibility(List<FileDescriptorProto> reader, List<FileDescriptorProto> writer) {
        readerMessages = messages(reader);
        writerMessages = messages(writer);
    }

    /** Each list has the imports of a schema, and then the schema itself, all with full names. */
    static List<String> reasons(List<FileDescriptorProto> reader, List<FileDescriptorProto> writer) {
        FileDescriptorProto ours = reader.get(reader.size() - 1);
        FileDescriptorProto theirs = writer.get(writer.size() - 1);
        if (!ours.getPackage().equals(theirs.getPackage())) {
            return List.of(
                    "the package is '" + ours.getPackage() + "', but the records have '" + theirs.getPackage() + "'");
        }
        return new ProtobufCompatibility(reader, writer).compareFiles(ours, theirs);
    }

    private static Map<String, DescriptorProto> messages(List<FileDescriptorProto> files) {
        Map<String, DescriptorProto> messages = new LinkedHashMap<>();
        files.forEach(file -> collect(
                file.getPackage().isEmpty() ? "" : "." + file.getPackage(), file.getMessageTypeList(), messages));
        return messages;
    }

    private static void collect(String scope, List<DescriptorProto> types, Map<String, DescriptorProto> messages) {
        for (DescriptorProto type : types) {
            messages.put(scope + "." + type.getName(), type);
            collect(scope + "." + type.getName(), type.getNestedTypeList(), messages);
        }
    }

    private List<String> compareFiles(FileDescriptorProto ours, FileDescriptorProto theirs) {
        Set<String> ourNames = messages(List.of(ours)).keySet();
        messages(List.of(theirs)).forEach((name, message) -> {
            if (ourNames.contains(name)) {
                compareLater(name);
            } else if (!Normalizer.isMapEntry(message)) {
                reasons.add("the message " + name.substring(1) + " is missing");
            }
        });
        while (!toCompare.isEmpty()) {
            String name = toCompare.remove();
            compareMessages(name.substring(1), readerMessages.get(name), writerMessages.get(name));
        }
        return reasons;
    }

    private void compareLater(String name) {
        DescriptorProto theirs = writerMessages.get(name);
        if (theirs != null && !Normalizer.isMapEntry(theirs) && readerMessages.containsKey(name) && seen.add(name)) {
            toCompare.add(name);
        }
    }

    private void compareMessages(String message, DescriptorProto ours, DescriptorProto theirs) {
        Map<Integer, FieldDescriptorProto> ourFields = byNumber(ours);
        Map<Integer, FieldDescriptorProto> theirFields = byNumber(theirs);
        Set<String> ourOneOfs = oneOfs(ours);
        for (FieldDescriptorProto their : theirFields.values()) {
            FieldDescriptorProto our = ourFields.get(their.getNumber());
            if (our != null) {
                compareFields(name(message, our), our, their);
            } else if (their.getLabel() == Label.LABEL_REQUIRED) {
                reasons.add(name(message, their) + " is required in the records, but was removed");
            }
            // A reader cannot tell a removed member of a oneof from no member.
            String oneOf = oneOf(theirs, their);
            if (ourOneOfs.contains(oneOf) && (our == null || !oneOf(ours, our).equals(oneOf))) {
                reasons.add(name(message, their) + " was removed from the oneof '" + oneOf + "'");
            }
        }
        for (FieldDescriptorProto our : ourFields.values()) {
            if (our.getLabel() == Label.LABEL_REQUIRED && !theirFields.containsKey(our.getNumber())) {
                reasons.add(name(message, our) + " is required, but records may lack it");
            }
        }
        checkMovesIntoOneOfs(message, ours, theirs, theirFields);
    }

    /** Records may have several of the fields that a oneof combines. A reader would lose all but one. */
    private void checkMovesIntoOneOfs(
            String message,
            DescriptorProto ours,
            DescriptorProto theirs,
            Map<Integer, FieldDescriptorProto> theirFields) {
        Map<String, String> origins = new HashMap<>();
        oneOfs(theirs).forEach(oneOf -> origins.put(oneOf, oneOf));
        for (FieldDescriptorProto our : ours.getFieldList()) {
            FieldDescriptorProto their = theirFields.get(our.getNumber());
            if (our.hasOneofIndex() && their != null) {
                String origin = their.hasOneofIndex() ? oneOf(theirs, their) : "field " + their.getNumber();
                if (!origins.computeIfAbsent(oneOf(ours, our), oneOf -> origin).equals(origin)) {
                    reasons.add(name(message, our) + " was moved into the oneof '" + oneOf(ours, our)
                            + "', which combines existing fields. Records may have several of them");
                }
            }
        }
    }

    private void compareFields(String name, FieldDescriptorProto our, FieldDescriptorProto their) {
        DescriptorProto ourEntry = mapEntry(readerMessages, our);
        DescriptorProto theirEntry = mapEntry(writerMessages, their);
        if (ourEntry != null && theirEntry != null) {
            compareTypes("the key of " + name, ourEntry.getField(0), theirEntry.getField(0));
            compareTypes("the value of " + name, ourEntry.getField(1), theirEntry.getField(1));
        } else if (ourEntry != null || theirEntry != null) {
            reasons.add(name + " is " + (ourEntry == null ? "not " : "") + "a map, unlike in the records");
        } else {
            compareTypes(name, our, their);
            // Confluent's registry accepts any change from or to a field without a label.
            boolean isNumber = !our.getType().equals(Type.TYPE_GROUP)
                    && !Set.of(Type.TYPE_BYTES, Type.TYPE_MESSAGE).contains(encoding(our));
            if (isNumber && our.hasLabel() && their.hasLabel() && our.getLabel() != their.getLabel()) {
                reasons.add(name + " is " + ProtoParser.keyword(our.getLabel())
                        + ", unlike in the records. Only strings, bytes and messages allow this");
            }
        }
    }

    private void compareTypes(String name, FieldDescriptorProto our, FieldDescriptorProto their) {
        boolean isMessage = our.getType() == Type.TYPE_MESSAGE || our.getType() == Type.TYPE_GROUP;
        if (encoding(our) != encoding(their) || (isMessage && !our.getTypeName().equals(their.getTypeName()))) {
            reasons.add(name + " has the type " + ProtoPrinter.type(our) + ", but the records have "
                    + ProtoPrinter.type(their));
        } else if (isMessage) {
            compareLater(our.getTypeName());
        }
    }

    /** One type for all that have the same encoding. Values that do not fit are truncated, as Protobuf's documentation describes. */
    private static Type encoding(FieldDescriptorProto field) {
        return switch (field.getType()) {
            case TYPE_INT32, TYPE_UINT32, TYPE_UINT64, TYPE_BOOL, TYPE_ENUM -> Type.TYPE_INT64;
            case TYPE_SINT32 -> Type.TYPE_SINT64;
            case TYPE_SFIXED32 -> Type.TYPE_FIXED32;
            case TYPE_SFIXED64 -> Type.TYPE_FIXED64;
            case TYPE_STRING -> Type.TYPE_BYTES;
            default -> field.getType();
        };
    }

    /** Null if the field is no map. */
    private static DescriptorProto mapEntry(Map<String, DescriptorProto> messages, FieldDescriptorProto field) {
        DescriptorProto type = messages.get(field.getTypeName());
        return type != null && Normalizer.isMapEntry(type) ? type : null;
    }

    private static Map<Integer, FieldDescriptorProto> byNumber(DescriptorProto message) {
        Map<Integer, FieldDescriptorProto> fields = new LinkedHashMap<>();
        message.getFieldList().forEach(field -> fields.put(field.getNumber(), field));
        return fields;
    }

    private static Set<String> oneOfs(DescriptorProto message) {
        return message.getOneofDeclList().stream()
                .map(OneofDescriptorProto::getName)
                .collect(Collectors.toSet());
    }

    /** Empty if the field is in no oneof. */
    private static String oneOf(DescriptorProto message, FieldDescriptorProto field) {
        return field.hasOneofIndex()
                ? message.getOneofDecl(field.getOneofIndex()).getName()
                : "";
    }

    private static String name(String message, FieldDescriptorProto field) {
        return "field " + field.getNumber() + " '" + field.getName() + "' of " + message;
    }
}
