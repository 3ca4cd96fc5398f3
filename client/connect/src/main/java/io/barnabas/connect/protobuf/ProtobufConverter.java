package io.barnabas.connect.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import io.barnabas.connect.converter.ConverterSettings;
import io.barnabas.connect.converter.Mapping;
import io.barnabas.connect.converter.Reading;
import io.barnabas.connect.converter.RegistryConverter;
import io.barnabas.schema.BoundedCache;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.protobuf.ProtobufSchema;
import io.barnabas.schema.serde.BinaryInput;
import io.barnabas.schema.serde.MessageIndexes;
import io.barnabas.schema.serde.ProtobufToJson;
import io.barnabas.schema.serde.SchemaPrefix;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.SchemaAndValue;

/** Reads keys and values in Protobuf for sink connectors. It cannot write them. */
public final class ProtobufConverter extends RegistryConverter {
    private static final Map<String, String> FIXED = Map.of(
            "int.for.enums", "false",
            "optional.for.proto2", "true",
            "generate.struct.for.nulls", "false",
            "use.latest.version", "false",
            "use.latest.with.metadata", "");

    private final BoundedCache<Key, Reader> readers = new BoundedCache<>(CACHED_SCHEMAS, CACHED_CHARS, Reader::chars);
    private MessageMappings.Options options;
    private MessageIndexes messages;

    private record Key(String topic, SchemaId id, List<Integer> indexes) {}

    private record Reader(Descriptor message, Mapping mapping, long chars) {}

    public ProtobufConverter() {
        super(SchemaType.PROTOBUF);
    }

    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
        super.configure(settings, isKey);
        ConverterSettings.throwIfChanged(settings, FIXED);
        options = MessageMappings.Options.of(settings);
        Map<String, String> texts = new HashMap<>();
        settings.forEach((name, value) -> texts.put(name, String.valueOf(value)));
        messages = new MessageIndexes(texts);
    }

    @Override
    protected SchemaAndValue decode(String topic, byte[] data, Reading reading) {
        SchemaId id = SchemaPrefix.schemaId(data);
        // Only Protobuf has message indexes. In another format they would seem to be damaged, which hides the reason.
        throwIfOtherFormat(id, schemaOf(topic, id));
        BinaryInput input = new BinaryInput(data, SchemaPrefix.size(data));
        Reader reader = reader(new Key(topic, id, MessageIndexes.read(input)));
        return reader.mapping().convert(ProtobufToJson.asDeclared(reader.message(), input), reading);
    }

    private Reader reader(Key key) {
        Reader reader = readers.get(key);
        if (reader == null) {
            SchemaText text = schemaOf(key.topic(), key.id());
            ProtobufSchema schema = (ProtobufSchema) parse(key.id(), text);
            Descriptor message = messages.message(schema, key.indexes());
            Mapping mapping = new MessageMappings(options, schema.fieldParameters()).outermost(message);
            Integer version = registry().versionOf(subjectOf(key.topic(), key.id(), message.getFullName()), text);
            reader = new Reader(message, mapping.outermost(version), text.chars());
            readers.put(key, reader);
        }
        return reader;
    }
}
