package io.barnabas.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import io.barnabas.schema.Unit;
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
 * Compares two Protobuf schemas by the rules of Confluent's registry: fields by number and encoding, messages by their name in
 * their package. Names of fields, constants of enums, reserved numbers, options and services may change. Beyond those
 * rules, it refuses changes after which a reader would get another value without an error.
 */
final class ProtobufCompatibility {
    /** Messages of one name in many packages can form many more pairs than there are messages. */
    private static final int MAX_FIELDS = 1_000_000;

    private static final Set<String> DECIMALS = Set.of(".google.type.Decimal", ".confluent.type.Decimal");

    /** @param localName the name without the package */
    private record Message(String localName, DescriptorProto descriptor) {}

    /** The full names of two messages. */
    private record Pair(String reader, String writer) {}

    private final Map<String, Message> readerMessages;
    private final Map<String, Message> writerMessages;
    private final Map<String, EnumDescriptorProto> readerEnums;
    private final Map<String, EnumDescriptorProto> writerEnums;
    private final List<String> reasons = new ArrayList<>();
    /** Messages can contain themselves, and chains of them can be longer than the stack. */
    private final Queue<Pair> toCompare = new ArrayDeque<>();

    private final Set<Pair> seen = new HashSet<>();
    /** The number of fields and constants that have been compared. */
    private long compared;

    private ProtobufCompatibility(List<FileDescriptorProto> reader, List<FileDescriptorProto> writer) {
        readerMessages = messages(reader);
        writerMessages = messages(writer);
        readerEnums = enums(reader, readerMessages);
        writerEnums = enums(writer, writerMessages);
    }

    /** Each list has the imports of a schema, and then the schema itself, all with full names. */
    static List<String> reasons(List<FileDescriptorProto> readerFiles, List<FileDescriptorProto> writerFiles) {
        FileDescriptorProto reader = readerFiles.get(readerFiles.size() - 1);
        FileDescriptorProto writer = writerFiles.get(writerFiles.size() - 1);
        if (!reader.getPackage().equals(writer.getPackage())) {
            return List.of(
                    "the package is '" + reader.getPackage() + "', but the records have '" + writer.getPackage() + "'");
        }
        return new ProtobufCompatibility(readerFiles, writerFiles).compareFiles(reader, writer);
    }

    private static Map<String, Message> messages(List<FileDescriptorProto> files) {
        Map<String, Message> messages = new LinkedHashMap<>();
        files.forEach(file -> collect(
                file.getPackage().isEmpty() ? "" : "." + file.getPackage(), "", file.getMessageTypeList(), messages));
        return messages;
    }

    private static Map<String, EnumDescriptorProto> enums(
            List<FileDescriptorProto> files, Map<String, Message> messages) {
        Map<String, EnumDescriptorProto> enums = new HashMap<>();
        for (FileDescriptorProto file : files) {
            String scope = file.getPackage().isEmpty() ? "." : "." + file.getPackage() + ".";
            file.getEnumTypeList().forEach(type -> enums.put(scope + type.getName(), type));
        }
        messages.forEach((name, message) ->
                message.descriptor().getEnumTypeList().forEach(type -> enums.put(name + "." + type.getName(), type)));
        return enums;
    }

    private static void collect(
            String inPackage, String scope, List<DescriptorProto> types, Map<String, Message> messages) {
        for (DescriptorProto type : types) {
            String localName = scope + "." + type.getName();
            messages.put(inPackage + localName, new Message(localName, type));
            collect(inPackage, localName, type.getNestedTypeList(), messages);
        }
    }

    private List<String> compareFiles(FileDescriptorProto reader, FileDescriptorProto writer) {
        Set<String> readerNames = messages(List.of(reader)).keySet();
        messages(List.of(writer)).forEach((name, message) -> {
            if (readerNames.contains(name)) {
                compareLater(new Pair(name, name));
            } else if (!Normalizer.isMapEntry(message.descriptor())) {
                reasons.add("the message " + name.substring(1) + " is missing");
            }
        });
        while (!toCompare.isEmpty()) {
            Pair pair = toCompare.remove();
            DescriptorProto readerMessage = readerMessages.get(pair.reader()).descriptor();
            DescriptorProto writerMessage = writerMessages.get(pair.writer()).descriptor();
            compared += readerMessage.getFieldCount() + writerMessage.getFieldCount();
            if (compared > MAX_FIELDS) {
                return List.of("the schemas are too complex to be compared");
            }
            compareMessages(pair.reader().substring(1), readerMessage, writerMessage);
        }
        return reasons;
    }

    private void compareLater(Pair pair) {
        Message writer = writerMessages.get(pair.writer());
        if (writer != null
                && !Normalizer.isMapEntry(writer.descriptor())
                && readerMessages.containsKey(pair.reader())
                && seen.add(pair)) {
            toCompare.add(pair);
        }
    }

    /**
     * An imported message may move to another package: records contain no names. But the decimals of Google and
     * Confluent have different encodings under one name.
     */
    private boolean hasSameName(Pair pair) {
        Message reader = readerMessages.get(pair.reader());
        Message writer = writerMessages.get(pair.writer());
        return pair.reader().equals(pair.writer())
                || (reader != null
                        && writer != null
                        && reader.localName().equals(writer.localName())
                        && !(DECIMALS.contains(pair.reader()) && DECIMALS.contains(pair.writer())));
    }

    private void compareMessages(String message, DescriptorProto reader, DescriptorProto writer) {
        Map<Integer, FieldDescriptorProto> readerFields = byNumber(reader);
        Map<Integer, FieldDescriptorProto> writerFields = byNumber(writer);
        Set<String> readerOneOfs = oneOfs(reader);
        for (FieldDescriptorProto writerField : writerFields.values()) {
            FieldDescriptorProto readerField = readerFields.get(writerField.getNumber());
            if (readerField != null) {
                compareFields(name(message, readerField), readerField, writerField);
            } else if (writerField.getLabel() == Label.LABEL_REQUIRED) {
                reasons.add(name(message, writerField) + " is required in the records, but was removed");
            }
            // A reader cannot tell a removed member of a oneof from no member.
            String oneOf = oneOf(writer, writerField);
            if (readerOneOfs.contains(oneOf)
                    && (readerField == null || !oneOf(reader, readerField).equals(oneOf))) {
                reasons.add(name(message, writerField) + " was removed from the oneof '" + oneOf + "'");
            }
        }
        for (FieldDescriptorProto readerField : readerFields.values()) {
            if (readerField.getLabel() == Label.LABEL_REQUIRED && !writerFields.containsKey(readerField.getNumber())) {
                reasons.add(name(message, readerField) + " is required, but records may lack it");
            }
        }
        checkMovesIntoOneOfs(message, reader, writer, writerFields);
        Set<String> writerNames = writerFields.values().stream()
                .map(FieldDescriptorProto::getName)
                .collect(Collectors.toSet());
        for (FieldDescriptorProto field : readerFields.values()) {
            FieldDescriptorProto written = writerFields.get(field.getNumber());
            if (written != null
                    && !written.getName().equals(field.getName())
                    && writerNames.contains(field.getName())) {
                refuseMeaning(name(message, field) + " would get the values of '" + written.getName() + "'");
            }
        }
    }

    private void refuseMeaning(String reason) {
        reasons.add(reason + " (" + Unit.MEANING_CHANGED + ")");
    }

    /** Constants may be renamed, added and removed, but a name that stays must keep its number. */
    private void compareEnums(String name, Pair types) {
        EnumDescriptorProto reader = readerEnums.get(types.reader());
        EnumDescriptorProto writer = writerEnums.get(types.writer());
        if (reader == null || writer == null || compared > MAX_FIELDS || !seen.add(types)) {
            return;
        }
        compared += reader.getValueCount() + writer.getValueCount();
        Map<String, Integer> numbers = new HashMap<>();
        writer.getValueList().forEach(constant -> numbers.put(constant.getName(), constant.getNumber()));
        for (EnumValueDescriptorProto constant : reader.getValueList()) {
            int written = numbers.getOrDefault(constant.getName(), constant.getNumber());
            if (written != constant.getNumber()) {
                refuseMeaning("the constant " + constant.getName() + " of " + name + " has the number "
                        + constant.getNumber() + ", but the records have " + written);
            }
        }
    }

    /**
     * Whether the reader's type has all values of another type with the same encoding. Protobuf would truncate the
     * others.
     */
    private static boolean holds(Type reader, Type writer) {
        return reader == writer
                || switch (writer) {
                    case TYPE_INT32, TYPE_ENUM ->
                        Set.of(Type.TYPE_INT32, Type.TYPE_ENUM, Type.TYPE_INT64).contains(reader);
                    case TYPE_UINT32 -> reader == Type.TYPE_UINT64 || reader == Type.TYPE_INT64;
                    case TYPE_BOOL, TYPE_SINT32, TYPE_STRING, TYPE_BYTES -> true;
                    default -> false;
                };
    }

    /** Records may have several of the fields that a oneof combines. A reader would lose all but one. */
    private void checkMovesIntoOneOfs(
            String message,
            DescriptorProto reader,
            DescriptorProto writer,
            Map<Integer, FieldDescriptorProto> writerFields) {
        Map<String, String> origins = new HashMap<>();
        oneOfs(writer).forEach(oneOf -> origins.put(oneOf, oneOf));
        for (FieldDescriptorProto readerField : reader.getFieldList()) {
            FieldDescriptorProto writerField = writerFields.get(readerField.getNumber());
            if (readerField.hasOneofIndex() && writerField != null) {
                String origin =
                        writerField.hasOneofIndex() ? oneOf(writer, writerField) : "field " + writerField.getNumber();
                if (!origins.computeIfAbsent(oneOf(reader, readerField), oneOf -> origin)
                        .equals(origin)) {
                    reasons.add(name(message, readerField) + " was moved into the oneof '" + oneOf(reader, readerField)
                            + "', which combines existing fields. Records may have several of them");
                }
            }
        }
    }

    private void compareFields(String name, FieldDescriptorProto readerField, FieldDescriptorProto writerField) {
        DescriptorProto readerEntry = mapEntry(readerMessages, readerField);
        DescriptorProto writerEntry = mapEntry(writerMessages, writerField);
        if (readerEntry != null && writerEntry != null) {
            compareTypes("the key of " + name, readerEntry.getField(0), writerEntry.getField(0));
            compareTypes("the value of " + name, readerEntry.getField(1), writerEntry.getField(1));
        } else if (readerEntry != null || writerEntry != null) {
            reasons.add(name + " is " + (readerEntry == null ? "not " : "") + "a map, unlike in the records");
        } else {
            compareTypes(name, readerField, writerField);
            // Confluent's registry accepts any change from or to a field without a label.
            boolean isNumber = !readerField.getType().equals(Type.TYPE_GROUP)
                    && !Set.of(Type.TYPE_BYTES, Type.TYPE_MESSAGE).contains(encoding(readerField));
            if (isNumber
                    && readerField.hasLabel()
                    && writerField.hasLabel()
                    && readerField.getLabel() != writerField.getLabel()) {
                reasons.add(name + " is " + ProtoParser.keyword(readerField.getLabel())
                        + ", unlike in the records. Only strings, bytes and messages allow this");
            } else if (writerField.getLabel() == Label.LABEL_REPEATED
                    && readerField.getLabel() != Label.LABEL_REPEATED) {
                refuseMeaning(name + " has one value, but the records have a list");
            }
        }
    }

    private void compareTypes(String name, FieldDescriptorProto readerField, FieldDescriptorProto writerField) {
        boolean isMessage = readerField.getType() == Type.TYPE_MESSAGE || readerField.getType() == Type.TYPE_GROUP;
        Pair types = new Pair(readerField.getTypeName(), writerField.getTypeName());
        if (encoding(readerField) != encoding(writerField) || (isMessage && !hasSameName(types))) {
            reasons.add(name + " has the type " + ProtoPrinter.type(readerField) + ", but the records have "
                    + ProtoPrinter.type(writerField));
        } else if (isMessage) {
            compareLater(types);
        } else if (!holds(readerField.getType(), writerField.getType())) {
            refuseMeaning(name + " has the type " + ProtoPrinter.type(readerField) + ", which cannot hold each "
                    + ProtoPrinter.type(writerField) + " of the records");
        } else {
            compareEnums(name, types);
        }
    }

    /** One type for all that have the same encoding. */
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
    private static DescriptorProto mapEntry(Map<String, Message> messages, FieldDescriptorProto field) {
        Message type = messages.get(field.getTypeName());
        return type != null && Normalizer.isMapEntry(type.descriptor()) ? type.descriptor() : null;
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
