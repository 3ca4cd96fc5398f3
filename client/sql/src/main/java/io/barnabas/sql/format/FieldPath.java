package io.barnabas.sql.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The position of a field while a schema is converted to columns. It finds recursive types, and limits the result: a short schema
 * that uses each type twice in the next one has billions of fields.
 *
 * @param name a name such as {@code geo.city}
 * @param types the named types around the field
 * @param count the fields of the whole schema so far
 */
record FieldPath(String name, List<String> types, AtomicInteger count) {
    static final int MAX_FIELDS = 10_000;
    static final int MAX_DEPTH = 50;

    FieldPath() {
        this("", List.of(), new AtomicInteger());
    }

    /** The path of a field of the type that is at this position. */
    FieldPath enter(String type, String field) throws IOException {
        if (types.contains(type)) {
            throw unsupported("the recursive type " + type);
        }
        if (count.incrementAndGet() > MAX_FIELDS || types.size() >= MAX_DEPTH) {
            throw new IOException(
                    "its schema has more than " + MAX_FIELDS + " fields or more than " + MAX_DEPTH + " levels");
        }
        List<String> around = new ArrayList<>(types);
        around.add(type);
        return new FieldPath(name.isEmpty() ? field : name + "." + field, around, count);
    }

    IOException unsupported(String type) {
        return new IOException("the field " + name + " has " + type + ", which SQL does not support");
    }
}
