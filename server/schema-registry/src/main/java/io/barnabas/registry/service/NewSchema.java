package io.barnabas.registry.service;

import io.barnabas.registry.model.Content;
import io.barnabas.schema.SchemaEntity;
import java.util.Map;
import java.util.Set;

/**
 * A schema as a client sends it.
 *
 * @param content the schema. Without a text, it means the latest schema of the subject. So does the version -1 in a
 *     reference
 * @param id the id that it must have; -1 for any
 * @param version the version that it must have; 0 for any, and -1 for the latest
 * @param normalize whether the request asks for normalization
 */
public record NewSchema(Content content, int id, int version, boolean normalize, TagChanges tags) {
    /**
     * Changes of the tags in the text.
     *
     * @param propagate whether parts first get the tags that they have in the latest version
     */
    public record TagChanges(
            Map<SchemaEntity, Set<String>> toAdd, Map<SchemaEntity, Set<String>> toRemove, boolean propagate) {
        public boolean isEmpty() {
            return toAdd.isEmpty() && toRemove.isEmpty() && !propagate;
        }
    }
}
