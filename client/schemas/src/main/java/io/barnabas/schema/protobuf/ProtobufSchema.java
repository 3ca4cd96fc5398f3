package io.barnabas.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.ExtensionRegistry;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaEntity;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A Protobuf schema. It only needs a correct syntax: other registries have stored schemas with unknown types. Such a schema can be
 * found and compared, but it is refused as a new one, and it decodes no records. Thread-safe.
 */
public final class ProtobufSchema implements ParsedSchema {
    private static final String PATH = "schema.proto";
    private static final String INVALID = "Invalid Protobuf schema: ";

    private final Linker.File file;
    /** The imports, and then the file itself. */
    private final List<FileDescriptorProto> qualifiedFiles;

    private final ExtensionRegistry extensions;
    private final String canonicalText;
    /** Nearly every record names the same message as the one before. */
    private volatile Found lastFound;

    private ProtobufSchema(SchemaText text) {
        Linker linker = new Linker();
        text.resolved().forEach(linker::addReference);
        file = linker.read(text.resolved().containsKey(PATH) ? "default" : PATH, text.text());
        qualifiedFiles = Stream.concat(linker.imports().stream(), Stream.of(file))
                .map(Linker.File::qualified)
                .toList();
        extensions = linker.extensions();
        canonicalText = ProtoPrinter.print(file.written());
        if (canonicalText.isEmpty()) {
            throw new IllegalArgumentException("it is empty");
        }
    }

    /** Reads a text, or a descriptor in Base64, and the files that it imports. */
    public static ProtobufSchema parse(SchemaText text) throws InvalidSchemaException {
        try {
            return new ProtobufSchema(text);
        } catch (RuntimeException e) {
            // Protobuf's library reports a forged descriptor with several types of exceptions.
            throw new InvalidSchemaException(INVALID + e.getMessage(), e);
        }
    }

    @Override
    public void validateAsNew() throws InvalidSchemaException {
        throwIfNotLinked();
        if (file.written().getSyntax().equals("proto3")
                && hasRequiredField(file.written().getMessageTypeList())) {
            throw new InvalidSchemaException(INVALID + "proto3 has no required fields");
        }
    }

    private static boolean hasRequiredField(List<DescriptorProto> messages) {
        return messages.stream()
                .anyMatch(message -> hasRequiredField(message.getNestedTypeList())
                        || message.getFieldList().stream()
                                .anyMatch(field -> field.getLabel() == FieldDescriptorProto.Label.LABEL_REQUIRED));
    }

    private void throwIfNotLinked() throws InvalidSchemaException {
        if (file.problem() != null) {
            throw new InvalidSchemaException(INVALID + file.problem());
        }
    }

    /**
     * The messages that a record can mean with its message indexes. There can be several beside a {@code map<>}: some serializers
     * count its hidden entry type and others do not, and the stored text does not say where the entry type stood.
     *
     * @param indexes the position of the outermost message, and then of each message in the one around it; not empty
     * @throws InvalidSchemaException if the schema cannot decode records, for example because it uses an unknown type
     */
    public List<Descriptor> messages(List<Integer> indexes) throws InvalidSchemaException {
        throwIfNotLinked();
        Found last = lastFound;
        if (last == null || !last.indexes().equals(indexes)) {
            last = new Found(List.copyOf(indexes), find(indexes));
            lastFound = last;
        }
        return last.messages();
    }

    private record Found(List<Integer> indexes, List<Descriptor> messages) {}

    private List<Descriptor> find(List<Integer> indexes) {
        List<Message> found = at(
                indexes.get(0),
                file.written().getMessageTypeList(),
                file.linked().getMessageTypes());
        for (int index : indexes.subList(1, indexes.size())) {
            found = found.stream()
                    .flatMap(outer ->
                            at(
                                    index,
                                    outer.written().getNestedTypeList(),
                                    outer.linked().getNestedTypes())
                                    .stream())
                    .toList();
        }
        return found.stream()
                .map(Message::linked)
                .filter(message -> !message.getOptions().getMapEntry())
                .toList();
    }

    private record Message(DescriptorProto written, Descriptor linked) {}

    /** An entry type that the text declares as a message has its true position. Only those of {@code map<>} are hidden. */
    private static List<Message> at(int index, List<DescriptorProto> written, List<Descriptor> linked) {
        List<Message> declared = IntStream.range(0, written.size())
                .filter(i -> !written.get(i).getOptions().getMapEntry())
                .mapToObj(i -> new Message(written.get(i), linked.get(i)))
                .toList();
        if (index < 0 || index >= written.size()) {
            return List.of();
        }
        int hidden = written.size() - declared.size();
        return declared.subList(Math.max(0, index - hidden), Math.min(index + 1, declared.size()));
    }

    /** The {@code params} in the option {@code confluent.field_meta}, such as a decimal's scale, by the full name of their field. */
    public Map<String, Map<String, String>> fieldParameters() {
        Map<String, Map<String, String>> parameters = new HashMap<>();
        qualifiedFiles.forEach(each -> ProtobufTags.addFieldParameters(each, parameters));
        return parameters;
    }

    /** A {@code FileDescriptorProto} in Base64: what the REST API calls the format {@code serialized}. */
    public String serializedText() {
        FileDescriptorProto descriptor = DescriptorForm.encode(file.qualified(), extensions).toBuilder()
                .setName(file.linked() == null ? PATH : file.linked().getName())
                .build();
        return Base64.getEncoder().encodeToString(descriptor.toByteArray());
    }

    @Override
    public SchemaType type() {
        return SchemaType.PROTOBUF;
    }

    @Override
    public String canonicalText() {
        return canonicalText;
    }

    @Override
    public String normalizedText() {
        return ProtoPrinter.print(Normalizer.normalize(file.qualified()));
    }

    @Override
    public Set<String> topLevelFields() {
        return file.written().getMessageTypeList().stream()
                .flatMap(message -> message.getFieldList().stream())
                .map(FieldDescriptorProto::getName)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    @Override
    public Map<SchemaEntity, Set<String>> tags() {
        return ProtobufTags.read(file.qualified());
    }

    @Override
    public String withTags(Map<SchemaEntity, Set<String>> toAdd, Map<SchemaEntity, Set<String>> toRemove)
            throws InvalidSchemaException {
        return ProtoPrinter.print(ProtobufTags.change(file.written(), toAdd, toRemove));
    }

    @Override
    public List<String> reasonsAgainstReading(ParsedSchema writer) {
        return ProtobufCompatibility.reasons(qualifiedFiles, ((ProtobufSchema) writer).qualifiedFiles);
    }
}
