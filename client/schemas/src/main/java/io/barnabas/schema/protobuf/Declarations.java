package io.barnabas.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import io.barnabas.schema.ParsedSchema;
import java.util.List;
import java.util.function.BiConsumer;

/** Treats the parts of a file alike: the file itself, messages, fields, oneofs, enums, constants, services and methods. */
final class Declarations {
    private Declarations() {}

    /**
     * A copy of a file with changes.
     *
     * @param change gets each declaration after those inside it, with the full name of the package or message around it
     */
    static FileDescriptorProto edit(FileDescriptorProto original, BiConsumer<String, Message.Builder> change) {
        FileDescriptorProto.Builder file = original.toBuilder();
        String scope = file.getPackage().isEmpty() ? "" : fullName("", file.getPackage());
        file.getMessageTypeBuilderList().forEach(message -> edit(scope, message, change));
        file.getEnumTypeBuilderList().forEach(type -> edit(scope, type, change));
        file.getExtensionBuilderList().forEach(field -> change.accept(scope, field));
        for (ServiceDescriptorProto.Builder service : file.getServiceBuilderList()) {
            String name = fullName(scope, service.getName());
            service.getMethodBuilderList().forEach(method -> change.accept(name, method));
            change.accept(scope, service);
        }
        change.accept(scope, file);
        return file.build();
    }

    private static void edit(
            String scope, DescriptorProto.Builder message, BiConsumer<String, Message.Builder> change) {
        String name = fullName(scope, message.getName());
        message.getFieldBuilderList().forEach(field -> change.accept(name, field));
        message.getOneofDeclBuilderList().forEach(oneOf -> change.accept(name, oneOf));
        message.getNestedTypeBuilderList().forEach(nested -> edit(name, nested, change));
        message.getEnumTypeBuilderList().forEach(type -> edit(name, type, change));
        message.getExtensionBuilderList().forEach(field -> change.accept(name, field));
        message.getExtensionRangeBuilderList().forEach(range -> change.accept(name, range));
        change.accept(scope, message);
    }

    private static void edit(
            String scope, EnumDescriptorProto.Builder type, BiConsumer<String, Message.Builder> change) {
        String name = fullName(scope, type.getName());
        type.getValueBuilderList().forEach(constant -> change.accept(name, constant));
        change.accept(scope, type);
    }

    /** A full name begins with a dot, as in descriptors. */
    static String fullName(String scope, String name) {
        checkLength("a full name", scope.length() + name.length());
        return scope + "." + name;
    }

    static void checkLength(String what, int chars) {
        if (chars > ParsedSchema.MAX_NAME_CHARS) {
            throw new IllegalArgumentException(what + " has more than " + ParsedSchema.MAX_NAME_CHARS + " characters");
        }
    }

    /** The options of a declaration, such as a {@code FieldOptions}. */
    static Message options(MessageOrBuilder declaration) {
        return (Message) declaration.getField(field(declaration, "options"));
    }

    static void setOptions(Message.Builder declaration, Message options) {
        if (options.getSerializedSize() == 0) {
            declaration.clearField(field(declaration, "options"));
        } else {
            declaration.setField(field(declaration, "options"), options);
        }
    }

    /** The options of a declaration as the text has them. */
    static List<UninterpretedOption> writtenOptions(MessageOrBuilder declaration) {
        Message options = options(declaration);
        return ((List<?>) options.getField(field(options, "uninterpreted_option")))
                .stream().map(UninterpretedOption.class::cast).toList();
    }

    static void setWrittenOptions(Message.Builder declaration, List<UninterpretedOption> written) {
        Message.Builder options = options(declaration).toBuilder();
        setOptions(
                declaration,
                options.setField(field(options, "uninterpreted_option"), written)
                        .build());
    }

    private static FieldDescriptor field(MessageOrBuilder message, String name) {
        return message.getDescriptorForType().findFieldByName(name);
    }
}
