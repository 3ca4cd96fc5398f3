package io.barnabas.registry.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.registry.model.Content;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.service.SchemaTexts;
import io.barnabas.registry.service.Schemas;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaReference;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.protobuf.ProtobufSchema;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;

/** Shows a stored schema as the parameters {@code format}, {@code referenceFormat} and {@code findTags} ask. */
record SchemaView(SchemaTexts texts, Schemas schemas) {
    /** Returns the schema's text in the requested format, or as it is stored if its type has no such format. */
    String text(Call call, SchemaVersion version) {
        Content stored = version.content();
        return switch (stored.type() + " " + call.request().parameter("format")) {
            case "PROTOBUF serialized" -> ((ProtobufSchema) parse(version)).serializedText();
            case "AVRO resolved" -> ((AvroSchema) parse(version)).resolvedText();
            default -> stored.text();
        };
    }

    /**
     * Returns a version as the JSON of a response.
     *
     * @param fields chooses the fields of the answer
     */
    ObjectNode json(Call call, SchemaVersion version, BiFunction<SchemaVersion, UUID, ObjectNode> fields) {
        boolean qualifies = call.request().parameter("referenceFormat").equals("qualified");
        ObjectNode json = fields.apply(qualifies ? qualified(version) : version, schemas.guidOf(version))
                .put("schema", text(call, version));
        List<String> wanted = call.parameters("findTags");
        return wanted.isEmpty()
                ? json
                : json.set("schemaTags", SchemaJson.of(parse(version).tags(), wanted));
    }

    /** Returns the version with references that name their contexts. */
    static SchemaVersion qualified(SchemaVersion version) {
        List<SchemaReference> references = version.content().references().stream()
                .map(reference -> version.subject().isInDefaultContext()
                                || reference.subject().startsWith(":.")
                        ? reference
                        : new SchemaReference(
                                reference.name(),
                                version.subject().resolve(reference.subject()).toString(),
                                reference.version()))
                .toList();
        return version.withContent(version.content().withReferences(references));
    }

    private ParsedSchema parse(SchemaVersion version) {
        return texts.parse(version.subject(), version.content());
    }
}
