package io.barnabas.sql.format;

import io.barnabas.schema.BoundedCache;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.client.SchemaRegistryException;
import io.barnabas.schema.parser.SchemaParser;
import java.util.function.Function;

/** Parses the schemas of the registry, and remembers them. */
final class Schemas {
    private static final int CACHED_SCHEMAS = 200;
    private static final int CACHED_CHARS = 4 << 20;

    private final Function<SchemaId, SchemaText> registry;
    private final BoundedCache<SchemaId, Parsed> parsed =
            new BoundedCache<>(CACHED_SCHEMAS, CACHED_CHARS, Parsed::chars);

    private record Parsed(ParsedSchema schema, long chars) {}

    Schemas(Function<SchemaId, SchemaText> registry) {
        this.registry = registry;
    }

    /** @throws SchemaRegistryException if the registry does not answer with a schema */
    ParsedSchema get(SchemaId id) {
        Parsed known = parsed.get(id);
        if (known == null) {
            SchemaText text = registry.apply(id);
            try {
                known = new Parsed(SchemaParser.parse(text), text.chars());
            } catch (InvalidSchemaException e) {
                // A registry stores only valid schemas. So the answer is at fault, and not the record.
                throw new SchemaRegistryException(
                        "The schema registry's answer for the schema " + id + " cannot be used. " + e.getMessage(),
                        0,
                        e);
            }
            parsed.put(id, known);
        }
        return known.schema();
    }

    /** Like {@link #get}, but null if the registry says that it has no such schema. Only that is a fault of a record. */
    ParsedSchema find(SchemaId id) {
        try {
            return get(id);
        } catch (SchemaRegistryException e) {
            if (e.isUnknownSchema()) {
                return null;
            }
            throw e;
        }
    }
}
