package io.barnabas.schema.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UninitializedMessageException;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Converts between a file as {@link ProtoParser} returns it and a descriptor as {@code protoc} writes it. A descriptor has only the
 * numbers of options, so an option without a known definition is lost in both directions.
 */
final class DescriptorForm {
    private DescriptorForm() {}

    /** @param qualified a parsed file with full names */
    static FileDescriptorProto encode(FileDescriptorProto qualified, ExtensionRegistry extensions) {
        boolean isProto3 = qualified.getSyntax().equals("proto3");
        return Declarations.edit(qualified, (scope, declaration) -> {
            OptionValue options = OptionValue.merge(Declarations.writtenOptions(declaration));
            if (declaration instanceof FieldDescriptorProto.Builder field) {
                if (isProto3
                        && field.hasLabel()
                        && field.getLabel() == Label.LABEL_OPTIONAL
                        && !field.hasOneofIndex()) {
                    field.setProto3Optional(true);
                }
                if (!field.hasLabel()) {
                    field.setLabel(Label.LABEL_OPTIONAL);
                }
                options.values("json_name").forEach(name -> field.setJsonName(name.content()));
                options.values("default")
                        .forEach(value -> field.setDefaultValue(encodeDefault(field.getType(), value)));
            } else if (declaration instanceof DescriptorProto.Builder message) {
                addSyntheticOneOfs(message);
            }
            if (Declarations.options(declaration).getSerializedSize() > 0) {
                encodeOptions(options, declaration, extensions);
            }
        });
    }

    private static String encodeDefault(Type type, OptionValue value) {
        String content = value.content();
        if (type == Type.TYPE_BYTES && value.toString().startsWith("\"")) {
            return TextFormat.escapeBytes(new Tokens(value.toString()).string());
        }
        if (type == Type.TYPE_STRING || type == Type.TYPE_ENUM) {
            return content;
        }
        // The time to parse a number grows with the square of its length.
        Declarations.checkLength("a default", content.length());
        if (content.matches("-?0[xX]\\p{XDigit}+")) {
            return new BigInteger(content.replaceFirst("0[xX]", ""), 16).toString();
        }
        return content.matches("-?0[0-7]+") ? new BigInteger(content, 8).toString() : content;
    }

    /** In a descriptor, an {@code optional} field of proto3 is the only member of a oneof. */
    private static void addSyntheticOneOfs(DescriptorProto.Builder message) {
        Set<String> names = new HashSet<>();
        message.getFieldBuilderList().forEach(field -> names.add(field.getName()));
        message.getOneofDeclBuilderList().forEach(oneOf -> names.add(oneOf.getName()));
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            if (field.getProto3Optional()) {
                String name = "_" + field.getName();
                field.setOneofIndex(message.getOneofDeclCount());
                message.addOneofDeclBuilder().setName(names.add(name) ? name : "X" + field.getNumber() + name);
            }
        }
    }

    private static void encodeOptions(OptionValue options, Message.Builder declaration, ExtensionRegistry extensions) {
        Declarations.setWrittenOptions(declaration, List.of());
        Message.Builder all = Declarations.options(declaration).toBuilder();
        options.members().forEach((name, values) -> {
            boolean isKnown = name.startsWith("(")
                    ? extensions.findImmutableExtensionByName(name.substring(1, name.length() - 1)) != null
                    : all.getDescriptorForType().findFieldByName(name) != null;
            if (isKnown) {
                values.forEach(value -> merge(OptionValue.memberName(name) + ": " + value, extensions, all));
            }
        });
        Declarations.setOptions(declaration, all.buildPartial());
    }

    private static void merge(String option, ExtensionRegistry extensions, Message.Builder options) {
        try {
            Message.Builder one = DynamicMessage.newBuilder(options.getDescriptorForType());
            TextFormat.merge(option, extensions, one);
            // As bytes, extensions stay unknown fields, which need no definition from here on.
            options.mergeFrom(one.build().toByteString());
        } catch (TextFormat.ParseException | InvalidProtocolBufferException | UninitializedMessageException e) {
            // Confluent's registry accepts any value for an option. One that does not fit has no encoding.
        }
    }

    /** The text of a descriptor. Entries of maps remain messages, because the client counts them when it names a message by position. */
    static String toText(FileDescriptorProto descriptor, ExtensionRegistry extensions) {
        boolean isProto2 = !descriptor.hasEdition() && !descriptor.getSyntax().equals("proto3");
        return ProtoPrinter.print(Declarations.edit(descriptor, (scope, declaration) -> {
            Message encoded = Declarations.options(declaration);
            OptionValue options;
            try {
                options = decode(
                        DynamicMessage.parseFrom(encoded.getDescriptorForType(), encoded.toByteString(), extensions));
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalArgumentException("an option does not fit its definition", e);
            }
            options.members().remove("uninterpreted_option");
            if (declaration instanceof FieldDescriptorProto.Builder field) {
                decodeField(field, options, isProto2);
            }
            Declarations.setOptions(declaration, encoded.getDefaultInstanceForType());
            Declarations.setWrittenOptions(declaration, options.toOptions());
        }));
    }

    private static void decodeField(FieldDescriptorProto.Builder field, OptionValue options, boolean isProto2) {
        if (field.getProto3Optional()) {
            field.clearOneofIndex();
        } else if (field.hasOneofIndex() || (!isProto2 && field.getLabel() == Label.LABEL_OPTIONAL)) {
            field.clearLabel();
        }
        if (field.hasDefaultValue()) {
            String literal =
                    switch (field.getType()) {
                        case TYPE_STRING -> Tokens.quote(field.getDefaultValueBytes());
                        case TYPE_BYTES -> '"' + field.getDefaultValue() + '"';
                        default -> field.getDefaultValue();
                    };
            options.values("default").add(OptionValue.of(literal));
        }
        if (field.hasJsonName() && !field.getJsonName().equals(ProtobufNames.json(field.getName()))) {
            options.values("json_name").add(OptionValue.of(Tokens.quote(field.getJsonName())));
        }
    }

    private static OptionValue decode(Message message) {
        OptionValue decoded = OptionValue.message();
        message.getAllFields().forEach((field, content) -> {
            String name = field.isExtension() ? "(" + field.getFullName() + ")" : field.getName();
            if (field.isRepeated()) {
                decoded.lists().add(name);
            }
            for (Object element : field.isRepeated() ? (List<?>) content : List.of(content)) {
                decoded.values(name).add(decode(field, element));
            }
        });
        return decoded;
    }

    private static OptionValue decode(FieldDescriptor field, Object value) {
        return switch (field.getType()) {
            case MESSAGE, GROUP -> decode((Message) value);
            case STRING -> OptionValue.of(Tokens.quote((String) value));
            case BYTES -> OptionValue.of(Tokens.quote((ByteString) value));
            case UINT32, FIXED32 -> OptionValue.of(Integer.toUnsignedString((Integer) value));
            case UINT64, FIXED64 -> OptionValue.of(Long.toUnsignedString((Long) value));
            case FLOAT, DOUBLE ->
                OptionValue.of(value.toString().replace("Infinity", "inf").replace("NaN", "nan"));
            default -> OptionValue.of(value.toString());
        };
    }
}
