package io.barnabas.connect.elasticsearch;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognises errors that a document causes. An unknown error does not count, so that no valid record is skipped.
 *
 * <p>Neither the status 400 nor the type of the error is enough. A server also answers with {@code
 * illegal_argument_exception} if a shard is full, and with {@code mapper_parsing_exception} if the template for a new
 * index is wrong.
 */
final class DocumentErrors {
    /** Other types can have the same texts. For example, a pipeline can fail with any text. */
    private static final Set<String> TYPES = Set.of(
            "action_request_validation_exception",
            "document_parsing_exception",
            "illegal_argument_exception",
            "mapper_parsing_exception",
            "strict_dynamic_mapping_exception");

    private static final String REASONS_OF_DOCUMENT = String.join(
            "|",
            // The id or the version.
            "id (\\[.*] )?is too long",
            "id is missing",
            "if _id is specified it must not be empty",
            "illegal version value",
            // The name of a field.
            "(field )?name cannot (be|contain)",
            "object field (cannot contain|starting or ending)",
            "Field \\[.*] is a metadata field",
            "mapping set to \\w+, dynamic introduction of",
            // The type of a value.
            "failed to parse field \\[",
            "object mapping for \\[",
            "Could not dynamically add mapping for field",
            "mapper \\[.*] (cannot be changed from type|of different type)",
            "can't merge a non object mapping",
            // The size of the document. The limit for the number of fields is missing, because all documents share it.
            "Document contains at least one immense term",
            "Limit of mapping depth",
            "The depth of the (nested array )?field has exceeded",
            "The number of nested documents has exceeded");
    /** Elasticsearch 8 begins with the line and column. */
    private static final Pattern REASON =
            Pattern.compile("(\\[\\d+:\\d+] |Validation Failed: 1: )?(" + REASONS_OF_DOCUMENT + ")", Pattern.DOTALL);

    private DocumentErrors() {}

    /** Whether a document is invalid or too large. */
    static boolean isCausedByDocument(int status, JsonNode error) {
        if (status != 400) {
            return status == 413;
        }
        for (JsonNode cause = error; TYPES.contains(cause.path("type").asText()); cause = cause.path("caused_by")) {
            String reason = cause.path("reason").asText();
            if (REASON.matcher(reason).lookingAt()) {
                return true;
            }
            // Only this wrapper leaves the question to its cause. "Failed to parse mapping" is about a template.
            if (!reason.matches("(?s)(\\[\\d+:\\d+] )?failed to parse(: .*)?")) {
                return false;
            }
        }
        return false;
    }
}
