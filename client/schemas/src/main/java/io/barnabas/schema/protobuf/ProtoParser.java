package io.barnabas.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.Edition;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MessageOptions;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Reads a {@code .proto} text, for which Protobuf's Java library has no parser. Source: the language specifications on
 * protobuf.dev.
 *
 * <p>The result has names, labels and options as they are written, also {@code default} and {@code json_name}. Only the message
 * for the entries of a {@code map<>} has an interpreted option.
 */
final class ProtoParser {
    static final int MAX_FIELD_NUMBER = 536_870_911;

    private static final Map<String, Type> SCALARS =
            EnumSet.complementOf(EnumSet.of(Type.TYPE_GROUP, Type.TYPE_MESSAGE, Type.TYPE_ENUM)).stream()
                    .collect(Collectors.toMap(ProtoParser::keyword, type -> type));

    private final Tokens tokens;
    private final FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder();

    private ProtoParser(String text) {
        tokens = new Tokens(text);
    }

    /** @throws IllegalArgumentException if the text has a syntax error */
    static FileDescriptorProto parse(String text) {
        ProtoParser parser = new ProtoParser(text);
        parser.statements(parser.file, "", parser::fileStatement);
        return parser.file.build();
    }

    /** How a text writes a type or a label: {@code int32} for {@code TYPE_INT32}. */
    static String keyword(Enum<?> constant) {
        return constant.name().substring(constant.name().indexOf('_') + 1).toLowerCase(Locale.ROOT);
    }

    private void statements(Message.Builder owner, String end, Runnable statement) {
        List<UninterpretedOption> options = new ArrayList<>();
        while (!tokens.skip(end)) {
            if (tokens.skip("option")) {
                options.addAll(OptionValue.readOption(tokens));
                tokens.expect(";");
            } else if (!tokens.skip(";")) {
                statement.run();
            }
        }
        Declarations.setWrittenOptions(owner, options);
    }

    private void block(Message.Builder owner, Runnable statement) {
        tokens.expect("{");
        tokens.enter();
        statements(owner, "}", statement);
        tokens.leave();
    }

    private void fileStatement() {
        if (tokens.skip("message")) {
            file.addMessageType(message(tokens.word()));
        } else if (tokens.skip("enum")) {
            file.addEnumType(enumeration());
        } else if (tokens.skip("service")) {
            ServiceDescriptorProto.Builder service =
                    ServiceDescriptorProto.newBuilder().setName(tokens.word());
            block(service, () -> service.addMethod(method()));
            file.addService(service);
        } else if (tokens.skip("extend")) {
            extend(file::addExtension, file::addMessageType);
        } else {
            header();
            tokens.expect(";");
        }
    }

    private void header() {
        if (tokens.skip("import")) {
            if (tokens.skip("public")) {
                file.addPublicDependency(file.getDependencyCount());
            } else if (tokens.skip("weak")) {
                file.addWeakDependency(file.getDependencyCount());
            }
            file.addDependencyBytes(tokens.string());
        } else if (!file.hasPackage() && tokens.skip("package")) {
            file.setPackage(tokens.word());
        } else if (!file.hasSyntax() && tokens.skip("syntax")) {
            file.setSyntax(version("proto2", "proto3"));
        } else if (!file.hasSyntax() && tokens.skip("edition")) {
            file.setSyntax("editions").setEdition(Edition.valueOf("EDITION_" + version("2023", "2024")));
        } else {
            throw tokens.unexpected("a declaration");
        }
    }

    private String version(String... supported) {
        tokens.expect("=");
        String version = tokens.string().toStringUtf8();
        if (!List.of(supported).contains(version)) {
            throw new IllegalArgumentException("its syntax or edition is none of " + List.of(supported));
        }
        return version;
    }

    private DescriptorProto message(String name) {
        DescriptorProto.Builder message = DescriptorProto.newBuilder().setName(name);
        block(message, () -> messageStatement(message));
        return message.build();
    }

    private void messageStatement(DescriptorProto.Builder message) {
        if (tokens.skip("message")) {
            message.addNestedType(message(tokens.word()));
        } else if (tokens.skip("enum")) {
            message.addEnumType(enumeration());
        } else if (tokens.skip("extend")) {
            extend(message::addExtension, message::addNestedType);
        } else if (tokens.skip("oneof")) {
            OneofDescriptorProto.Builder oneOf =
                    OneofDescriptorProto.newBuilder().setName(tokens.word());
            int index = message.getOneofDeclCount();
            block(oneOf, () -> message.addField(field(message::addNestedType).setOneofIndex(index)));
            message.addOneofDecl(oneOf);
        } else if (tokens.skip("reserved")) {
            reserved(
                    message::addReservedName,
                    MAX_FIELD_NUMBER,
                    (first, last) -> message.addReservedRange(DescriptorProto.ReservedRange.newBuilder()
                            .setStart(first)
                            .setEnd(last + 1)));
        } else if (tokens.skip("extensions")) {
            extensionRanges(message);
        } else {
            message.addField(field(message::addNestedType));
        }
    }

    private void extensionRanges(DescriptorProto.Builder message) {
        List<DescriptorProto.ExtensionRange.Builder> ranges = new ArrayList<>();
        do {
            range(
                    MAX_FIELD_NUMBER,
                    (first, last) -> ranges.add(DescriptorProto.ExtensionRange.newBuilder()
                            .setStart(first)
                            .setEnd(last + 1)));
        } while (tokens.skip(","));
        // Only the last range gets the options: a copy for each range would let a small text fill the memory.
        optionsInBrackets(ranges.get(ranges.size() - 1));
        tokens.expect(";");
        ranges.forEach(message::addExtensionRange);
    }

    private void extend(Consumer<FieldDescriptorProto.Builder> fields, Consumer<DescriptorProto> types) {
        String extended = tokens.word();
        block(DescriptorProto.newBuilder(), () -> fields.accept(field(types).setExtendee(extended)));
    }

    /** @param types gets the message that a map or a group declares */
    private FieldDescriptorProto.Builder field(Consumer<DescriptorProto> types) {
        FieldDescriptorProto.Builder field = FieldDescriptorProto.newBuilder();
        for (Label label : Label.values()) {
            if (!field.hasLabel() && tokens.skip(keyword(label))) {
                field.setLabel(label);
            }
        }
        String type = tokens.word();
        DescriptorProto.Builder entry = type.equals("map") && !field.hasLabel() && tokens.skip("<") ? mapEntry() : null;
        String name = tokens.word();
        tokens.expect("=");
        field.setName(name).setNumber(tokens.number());
        optionsInBrackets(field);
        if (type.equals("group") && tokens.isAt("{")) {
            types.accept(message(name));
            return field.setName(name.toLowerCase(Locale.ROOT))
                    .setType(Type.TYPE_GROUP)
                    .setTypeName(name);
        }
        tokens.expect(";");
        if (entry == null) {
            return withType(field, type);
        }
        types.accept(entry.setName(ProtobufNames.mapEntry(name)).build());
        return field.setLabel(Label.LABEL_REPEATED).setTypeName(entry.getName());
    }

    private DescriptorProto.Builder mapEntry() {
        DescriptorProto.Builder entry = DescriptorProto.newBuilder()
                .setOptions(MessageOptions.newBuilder().setMapEntry(true));
        entry.addField(withType(FieldDescriptorProto.newBuilder().setName("key").setNumber(1), tokens.word()));
        tokens.expect(",");
        entry.addField(
                withType(FieldDescriptorProto.newBuilder().setName("value").setNumber(2), tokens.word()));
        tokens.expect(">");
        return entry;
    }

    private static FieldDescriptorProto.Builder withType(FieldDescriptorProto.Builder field, String type) {
        return SCALARS.containsKey(type) ? field.setType(SCALARS.get(type)) : field.setTypeName(type);
    }

    private void optionsInBrackets(Message.Builder owner) {
        if (tokens.skip("[")) {
            List<UninterpretedOption> options = new ArrayList<>();
            while (!tokens.skip("]")) {
                options.addAll(OptionValue.readOption(tokens));
                tokens.skip(",");
            }
            Declarations.setWrittenOptions(owner, options);
        }
    }

    private void reserved(Consumer<String> names, int max, BiConsumer<Integer, Integer> ranges) {
        do {
            if (tokens.isAtString()) {
                names.accept(tokens.string().toStringUtf8());
            } else if (file.hasEdition() && tokens.peek().matches("[A-Za-z_]\\w*")) {
                names.accept(tokens.word());
            } else {
                range(max, ranges);
            }
        } while (tokens.skip(","));
        tokens.expect(";");
    }

    private void range(int max, BiConsumer<Integer, Integer> ranges) {
        int first = tokens.number();
        int last = first;
        if (tokens.skip("to")) {
            last = tokens.skip("max") ? max : tokens.number();
        }
        ranges.accept(first, last);
    }

    private EnumDescriptorProto enumeration() {
        EnumDescriptorProto.Builder type = EnumDescriptorProto.newBuilder().setName(tokens.word());
        block(type, () -> {
            if (tokens.skip("reserved")) {
                reserved(type::addReservedName, Integer.MAX_VALUE, (first, last) -> type.addReservedRangeBuilder()
                        .setStart(first)
                        .setEnd(last));
            } else {
                String name = tokens.word();
                tokens.expect("=");
                optionsInBrackets(type.addValueBuilder().setName(name).setNumber(tokens.number()));
                tokens.expect(";");
            }
        });
        return type.build();
    }

    private MethodDescriptorProto method() {
        tokens.expect("rpc");
        MethodDescriptorProto.Builder method =
                MethodDescriptorProto.newBuilder().setName(tokens.word());
        tokens.expect("(");
        if (tokens.skip("stream")) {
            method.setClientStreaming(true);
        }
        method.setInputType(tokens.word());
        List.of(")", "returns", "(").forEach(tokens::expect);
        if (tokens.skip("stream")) {
            method.setServerStreaming(true);
        }
        method.setOutputType(tokens.word());
        tokens.expect(")");
        if (!tokens.skip(";")) {
            block(method, () -> tokens.expect("option"));
        }
        return method.build();
    }
}
