package io.barnabas.schema.protobuf;

import com.squareup.wire.schema.ErrorCollector;
import com.squareup.wire.schema.Linker;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.MessageType;
import com.squareup.wire.schema.ProtoFile;
import com.squareup.wire.schema.Schema;
import com.squareup.wire.schema.Type;
import com.squareup.wire.schema.internal.SchemaEncoder;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import com.squareup.wire.schema.internal.parser.TypeElement;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A Protobuf schema.
 *
 * @param types all types, also imported ones, with resolved names
 */
public record ProtobufSchema(Schema types, String canonicalText) implements ParsedSchema {
    /** The path of the schema itself among its imports. */
    static final String PATH = "schema.proto";

    /** Clients in Python send descriptors in this encoding instead of a text. No valid text consists only of these characters. */
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/=\\s]+");
    /** Wire writes comments and an empty line first. */
    private static final String HEADER = "// Proto schema formatted by Wire";

    /** Reads a text, or a descriptor in Base64, and the files that it imports. */
    public static ProtobufSchema parse(SchemaText text) throws InvalidSchemaException {
        try {
            Map<String, ProtoFileElement> imports = new HashMap<>();
            for (Map.Entry<String, String> referenced : text.resolved().entrySet()) {
                imports.put(referenced.getKey(), element(referenced.getKey(), referenced.getValue()));
            }
            ProtoFileElement element = element(PATH, text.text());
            Schema types = new Linker(new ImportLoader(imports), new ErrorCollector(), true, true)
                    .link(List.of(ProtoFile.Companion.get(element)));
            return new ProtobufSchema(types, withoutHeader(element.toSchema()));
        } catch (RuntimeException e) {
            // Wire reports mistakes with several types of exceptions.
            throw new InvalidSchemaException("Invalid Protobuf schema: " + e.getMessage(), e);
        }
    }

    private static ProtoFileElement element(String path, String text) {
        if (text.isBlank()) {
            throw new IllegalArgumentException("it is empty");
        }
        ProtoFileElement file = BASE64.matcher(text).matches()
                ? DescriptorReader.read(path, text)
                : ProtoParser.Companion.parse(Location.get(path), text);
        throwIfLongName(
                file.getPackageName() == null ? 0 : file.getPackageName().length(), file.getTypes());
        return file;
    }

    private static void throwIfLongName(int outerChars, List<TypeElement> types) {
        if (outerChars > MAX_NAME_CHARS) {
            throw new IllegalArgumentException("a full name has more than " + MAX_NAME_CHARS + " characters");
        }
        for (TypeElement type : types) {
            throwIfLongName(outerChars + 1 + type.getName().length(), type.getNestedTypes());
        }
    }

    private static String withoutHeader(String text) {
        return text.startsWith(HEADER) ? text.substring(text.indexOf("\n\n") + 2) : text;
    }

    /** The file itself, without its imports. */
    ProtoFile file() {
        return types.protoFile(PATH);
    }

    /**
     * The message at a position of the file, or null.
     *
     * @param path the position of the outermost message, and then of each message in the one around it
     */
    public MessageType message(List<Integer> path) {
        List<Type> siblings = file().getTypes();
        MessageType message = null;
        for (int index : path) {
            List<MessageType> messages = siblings.stream()
                    .filter(MessageType.class::isInstance)
                    .map(MessageType.class::cast)
                    .toList();
            int position = index < messages.size() ? index : index - mapCount(message);
            if (position < 0 || position >= messages.size()) {
                return null;
            }
            message = messages.get(position);
            siblings = message.getNestedTypes();
        }
        return message;
    }

    /** Clients in Python and Go also count the messages that Protobuf generates for the entries of maps, and Java's do not. */
    private static int mapCount(MessageType message) {
        return message == null
                ? 0
                : (int) message.getFieldsAndOneOfFields().stream()
                        .filter(field -> field.getType().isMap())
                        .count();
    }

    /** A {@code FileDescriptorProto} in Base64: what the REST API calls the format {@code serialized}. */
    public String serializedText() {
        return new SchemaEncoder(types).encode(file()).base64();
    }

    @Override
    public SchemaType type() {
        return SchemaType.PROTOBUF;
    }

    @Override
    public List<String> reasonsAgainstReading(ParsedSchema writer) {
        return new ProtobufCompatibility(types, ((ProtobufSchema) writer).types(), PATH).reasons();
    }
}
