package io.barnabas.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a file in the form that {@link ProtoParser} returns. Messages keep their order, because records name them by position. */
final class ProtoPrinter {
    /** Without a limit, the indentation of a deep schema would be many times its size. */
    private static final int MAX_INDENTS = 10;

    private final StringBuilder text = new StringBuilder();
    private final boolean isEdition;
    private int depth;
    private boolean isAtStart = true;
    private boolean needsGap;

    private ProtoPrinter(boolean isEdition) {
        this.isEdition = isEdition;
    }

    static String print(FileDescriptorProto file) {
        ProtoPrinter printer = new ProtoPrinter(file.hasEdition());
        printer.file(file);
        return printer.text.toString();
    }

    private void file(FileDescriptorProto file) {
        if (isEdition) {
            line("edition = " + Tokens.quote(ProtoParser.keyword(file.getEdition())) + ";");
        } else if (!file.getSyntax().isEmpty()) {
            line("syntax = " + Tokens.quote(file.getSyntax()) + ";");
        }
        if (!file.getPackage().isEmpty()) {
            line("package " + file.getPackage() + ";");
        }
        gap();
        imports(file).forEach(this::line);
        optionLines(file);
        Map<String, DescriptorProto> inline = inlineTypes(file.getMessageTypeList(), file.getExtensionList().stream());
        types(file.getMessageTypeList(), file.getEnumTypeList(), Map.of(), inline);
        extensions(file.getExtensionList(), inline);
        gap();
        file.getServiceList().forEach(this::service);
    }

    /** Public imports come after the others. */
    private static List<String> imports(FileDescriptorProto file) {
        Set<Integer> publics = Set.copyOf(file.getPublicDependencyList());
        Set<Integer> weak = Set.copyOf(file.getWeakDependencyList());
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < file.getDependencyCount(); i++) {
            String kind = publics.contains(i) ? "public " : weak.contains(i) ? "weak " : "";
            lines.add("import " + kind + Tokens.quote(file.getDependency(i)) + ";");
        }
        lines.sort(Comparator.comparing(line -> line.startsWith("import public")));
        return lines;
    }

    /** The messages that are written as part of a field, by name: entries of maps, and groups. */
    private static Map<String, DescriptorProto> inlineTypes(
            List<DescriptorProto> types, Stream<FieldDescriptorProto> fields) {
        Set<String> groups = fields.filter(ProtoPrinter::isGroup)
                .map(ProtoPrinter::simpleType)
                .collect(Collectors.toSet());
        Map<String, DescriptorProto> inline = new HashMap<>();
        types.stream()
                .filter(type -> type.getOptions().getMapEntry() || groups.contains(type.getName()))
                .forEach(type -> inline.put(type.getName(), type));
        return inline;
    }

    private static boolean isGroup(FieldDescriptorProto field) {
        return field.getType() == FieldDescriptorProto.Type.TYPE_GROUP;
    }

    private static String simpleType(FieldDescriptorProto field) {
        return field.getTypeName().substring(field.getTypeName().lastIndexOf('.') + 1);
    }

    /**
     * @param groups the group fields by the name of their message. They are written among the messages, because they
     *     count as such.
     */
    private void types(
            List<DescriptorProto> messages,
            List<EnumDescriptorProto> enums,
            Map<String, FieldDescriptorProto> groups,
            Map<String, DescriptorProto> inline) {
        gap();
        for (DescriptorProto message : messages) {
            if (groups.containsKey(message.getName())) {
                field(groups.get(message.getName()), inline);
            } else if (!inline.containsKey(message.getName())) {
                message("message " + message.getName(), message);
            }
        }
        enums.forEach(this::enumeration);
    }

    private void message(String head, DescriptorProto message) {
        open(head);
        reserved(
                message.getReservedRangeList().stream()
                        .map(range -> range(range.getStart(), range.getEnd() - 1, ProtoParser.MAX_FIELD_NUMBER)),
                message.getReservedNameList());
        optionLines(message);
        Map<String, DescriptorProto> inline = inlineTypes(
                message.getNestedTypeList(),
                Stream.concat(message.getFieldList().stream(), message.getExtensionList().stream()));
        Map<String, FieldDescriptorProto> groups = new HashMap<>();
        for (FieldDescriptorProto field : message.getFieldList()) {
            if (!field.hasOneofIndex() && (!isGroup(field) || groups.putIfAbsent(simpleType(field), field) != null)) {
                field(field, inline);
            }
        }
        gap();
        groupBy(
                        message.getFieldList().stream().filter(FieldDescriptorProto::hasOneofIndex),
                        FieldDescriptorProto::getOneofIndex)
                .forEach((index, members) -> {
                    open("oneof " + message.getOneofDecl(index).getName());
                    optionLines(message.getOneofDecl(index));
                    members.forEach(member -> field(member, inline));
                    close();
                });
        gap();
        for (DescriptorProto.ExtensionRange range : message.getExtensionRangeList()) {
            String numbers = range(range.getStart(), range.getEnd() - 1, ProtoParser.MAX_FIELD_NUMBER);
            line("extensions " + numbers + optionsInBrackets(range) + ";");
        }
        extensions(message.getExtensionList(), inline);
        types(message.getNestedTypeList(), message.getEnumTypeList(), groups, inline);
        close();
    }

    private void extensions(List<FieldDescriptorProto> extensions, Map<String, DescriptorProto> inline) {
        gap();
        groupBy(extensions.stream(), FieldDescriptorProto::getExtendee).forEach((extended, fields) -> {
            open("extend " + extended);
            fields.forEach(field -> field(field, inline));
            close();
        });
    }

    private static <K> Map<K, List<FieldDescriptorProto>> groupBy(
            Stream<FieldDescriptorProto> fields, Function<FieldDescriptorProto, K> key) {
        return fields.collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    private void field(FieldDescriptorProto field, Map<String, DescriptorProto> inline) {
        String label = field.hasLabel() ? ProtoParser.keyword(field.getLabel()) + " " : "";
        String rest = " = " + field.getNumber() + optionsInBrackets(field);
        DescriptorProto type = inline.get(simpleType(field));
        if (type != null && isGroup(field)) {
            // A forged descriptor could have a group written again and again, on each level.
            inline.put(type.getName(), null);
            message(label + "group " + type.getName() + rest, type);
        } else if (type != null
                && type.getOptions().getMapEntry()
                && type.getName().equals(ProtobufNames.mapEntry(field.getName()))) {
            inline.put(type.getName(), null);
            line("map<" + type(type.getField(0)) + ", " + type(type.getField(1)) + "> " + field.getName() + rest + ";");
        } else {
            line(label + type(field) + " " + field.getName() + rest + ";");
        }
    }

    static String type(FieldDescriptorProto field) {
        return field.hasTypeName() ? field.getTypeName() : ProtoParser.keyword(field.getType());
    }

    private void enumeration(EnumDescriptorProto type) {
        open("enum " + type.getName());
        reserved(
                type.getReservedRangeList().stream()
                        .map(range -> range(range.getStart(), range.getEnd(), Integer.MAX_VALUE)),
                type.getReservedNameList());
        optionLines(type);
        type.getValueList()
                .forEach(value -> line(value.getName() + " = " + value.getNumber() + optionsInBrackets(value) + ";"));
        close();
    }

    private void reserved(Stream<String> ranges, List<String> names) {
        ranges.forEach(range -> line("reserved " + range + ";"));
        names.forEach(name ->
                line("reserved " + (isEdition && name.matches("[A-Za-z_]\\w*") ? name : Tokens.quote(name)) + ";"));
    }

    private static String range(int first, int last, int max) {
        return first == last
                ? Integer.toString(first)
                : first + " to " + (last == max ? "max" : Integer.toString(last));
    }

    private void service(ServiceDescriptorProto service) {
        open("service " + service.getName());
        optionLines(service);
        for (MethodDescriptorProto method : service.getMethodList()) {
            String head = "rpc " + method.getName() + " (" + (method.getClientStreaming() ? "stream " : "")
                    + method.getInputType() + ") returns (" + (method.getServerStreaming() ? "stream " : "")
                    + method.getOutputType() + ")";
            if (method.hasOptions()) {
                open(head);
                optionLines(method);
                close();
            } else {
                line(head + ";");
            }
        }
        close();
    }

    private void optionLines(Message declaration) {
        gap();
        Declarations.writtenOptions(declaration).forEach(option -> line("option " + option(option) + ";"));
        gap();
    }

    /** A descriptor has no position for {@code default} and {@code json_name}, so they come last. */
    private static String optionsInBrackets(Message declaration) {
        List<UninterpretedOption> options = Declarations.writtenOptions(declaration);
        return options.isEmpty()
                ? ""
                : options.stream()
                        .sorted(Comparator.comparing(
                                option -> List.of("default", "json_name").indexOf(OptionValue.name(option))))
                        .map(ProtoPrinter::option)
                        .collect(Collectors.joining(", ", " [", "]"));
    }

    private static String option(UninterpretedOption option) {
        return OptionValue.name(option) + " = " + option.getAggregateValue();
    }

    private void open(String head) {
        line(head + " {");
        depth++;
        isAtStart = true;
    }

    private void close() {
        depth--;
        needsGap = false;
        line("}");
    }

    /** Asks for an empty line, if more lines follow in the same block. */
    private void gap() {
        needsGap = !isAtStart;
    }

    private void line(String line) {
        text.append(needsGap ? "\n" : "")
                .append("  ".repeat(Math.min(depth, MAX_INDENTS)))
                .append(line)
                .append('\n');
        isAtStart = false;
        needsGap = false;
    }
}
