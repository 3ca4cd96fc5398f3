package io.barnabas.connect.elasticsearch;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;

/**
 * Recognises errors that a document causes. The status 400 is not enough: a server also answers with it if an index is closed or
 * cannot be created. An unknown error does not count, so that no valid record is skipped.
 */
final class DocumentErrors {
    private static final Set<String> TYPES = Set.of(
            "action_request_validation_exception",
            "document_parsing_exception",
            "illegal_argument_exception",
            "mapper_exception",
            "mapper_parsing_exception",
            "parse_exception",
            "script_exception",
            "strict_dynamic_mapping_exception",
            "x_content_parse_exception");
    /** Problems of the cluster or the index that have the type {@code illegal_argument_exception}, too. */
    private static final List<String> REASONS_OF_SERVER = List.of(
            "Validation Failed: 1: this action would add", "no write index", "pipeline with id", "only write ops");

    private DocumentErrors() {}

    /** Whether a document is invalid or too large. */
    static boolean isCausedByDocument(int status, JsonNode error) {
        if (status != 400) {
            return status == 413;
        }
        String reason = error.path("reason").asText();
        return TYPES.contains(error.path("type").asText())
                && REASONS_OF_SERVER.stream().noneMatch(reason::startsWith);
    }
}
