package io.barnabas.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MessageOptions;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Removes differences of order and spelling. Messages keep their order, because records name them by position. */
final class Normalizer {
    private static final Comparator<FieldDescriptorProto> BY_NUMBER =
            Comparator.comparing(FieldDescriptorProto::getExtendee).thenComparing(FieldDescriptorProto::getNumber);

    private Normalizer() {}

    /** @param qualified a parsed file with full names */
    static FileDescriptorProto normalize(FileDescriptorProto qualified) {
        return Declarations.edit(qualified, (scope, declaration) -> {
            Declarations.setWrittenOptions(
                    declaration,
                    OptionValue.merge(Declarations.writtenOptions(declaration))
                            .sorted()
                            .toOptions());
            if (declaration instanceof FileDescriptorProto.Builder file) {
                file(file);
            } else if (declaration instanceof DescriptorProto.Builder message) {
                message(scope + "." + message.getName(), message);
            } else if (declaration instanceof EnumDescriptorProto.Builder type) {
                enumeration(type);
            }
        });
    }

    private static void file(FileDescriptorProto.Builder file) {
        if (!file.hasSyntax()) {
            file.setSyntax("proto2");
        }
        Set<String> publics =
                file.getPublicDependencyList().stream().map(file::getDependency).collect(Collectors.toSet());
        List<String> imports =
                file.getDependencyList().stream().distinct().sorted().toList();
        file.clearDependency().clearPublicDependency().clearWeakDependency();
        for (String path : imports) {
            if (publics.contains(path)) {
                file.addPublicDependency(file.getDependencyCount());
            }
            file.addDependency(path);
        }
        sort(file.getExtensionList(), BY_NUMBER, list -> file.clearExtension().addAllExtension(list));
    }

    private static void message(String name, DescriptorProto.Builder message) {
        sort(message.getFieldList(), BY_NUMBER, list -> message.clearField().addAllField(list));
        sort(message.getExtensionList(), BY_NUMBER, list -> message.clearExtension()
                .addAllExtension(list));
        sort(
                message.getExtensionRangeList(),
                Comparator.comparing(DescriptorProto.ExtensionRange::getStart),
                list -> message.clearExtensionRange().addAllExtensionRange(list));
        sort(
                message.getReservedRangeList(),
                Comparator.comparing(DescriptorProto.ReservedRange::getStart),
                list -> message.clearReservedRange().addAllReservedRange(list));
        sort(message.getReservedNameList(), String::compareTo, list -> message.clearReservedName()
                .addAllReservedName(list));
        Set<String> entries = new HashSet<>();
        for (FieldDescriptorProto field : message.getFieldList()) {
            String entry = ProtobufNames.mapEntry(field.getName());
            if (field.getLabel() == FieldDescriptorProto.Label.LABEL_REPEATED
                    && field.getTypeName().equals(name + "." + entry)) {
                entries.add(entry);
            }
        }
        for (DescriptorProto.Builder nested : message.getNestedTypeBuilderList()) {
            if (entries.contains(nested.getName()) && isMapEntry(nested.build())) {
                // With this option, it is printed as map<>.
                nested.setOptions(MessageOptions.newBuilder().setMapEntry(true));
            }
        }
    }

    /** Whether a parsed message stands for the entries of a map, with {@code map<>} or with the option in the text. */
    static boolean isMapEntry(DescriptorProto message) {
        return message.getFieldCount() == 2
                && (message.getOptions().getMapEntry()
                        || message.getOptions().getUninterpretedOptionList().stream()
                                .anyMatch(option -> OptionValue.name(option).equals("map_entry")
                                        && option.getAggregateValue().equals("true")));
    }

    private static void enumeration(EnumDescriptorProto.Builder type) {
        // Without the sign, 0 stays the first constant, as proto3 demands.
        sort(
                type.getValueList(),
                Comparator.comparing(EnumValueDescriptorProto::getNumber, Integer::compareUnsigned)
                        .thenComparing(EnumValueDescriptorProto::getName),
                list -> type.clearValue().addAllValue(list));
        sort(
                type.getReservedRangeList(),
                Comparator.comparing(EnumDescriptorProto.EnumReservedRange::getStart),
                list -> type.clearReservedRange().addAllReservedRange(list));
        sort(type.getReservedNameList(), String::compareTo, list -> type.clearReservedName()
                .addAllReservedName(list));
    }

    private static <T> void sort(List<T> values, Comparator<T> order, Consumer<List<T>> replace) {
        replace.accept(values.stream().sorted(order).toList());
    }
}
