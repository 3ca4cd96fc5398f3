package io.barnabas.connect.elasticsearch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DocumentErrorsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            false | illegal_argument | explicit index in bulk is not allowed |
            false | illegal_argument | number of documents in the index cannot exceed 2147483519 |
            false | illegal_argument | Limit of total fields [1000] has been exceeded |
            false | illegal_argument | a text of a future server |
            false | document_parsing | [1:9] failed to parse: Limit of total fields | Limit of total fields [1000] has been exceeded
            false | mapper_parsing | Failed to parse mapping [_doc]: wrong template | name cannot be empty string
            false | mapper_parsing | failed to parse | analyzer [a] has not been configured in mappings
            false | action_request_validation | Validation Failed: 1: index is missing; |
            false | script | compile error |
            true | mapper_parsing | failed to parse field [n] of type [long] | For input string
            true | document_parsing | [1:6] failed to parse field [n] of type [long] |
            true | mapper_parsing | failed to parse | field name cannot be an empty string
            true | illegal_argument | mapper [n] cannot be changed from type [long] to [text] |
            true | action_request_validation | Validation Failed: 1: id [x] is too long, must be no longer than 512 bytes |
            """)
    void shouldBlameADocumentOnlyForKnownErrors(boolean isBlamed, String type, String reason, String cause) {
        ObjectNode error = JsonNodeFactory.instance.objectNode();
        error.put("type", type + "_exception").put("reason", reason);
        if (cause != null) {
            error.putObject("caused_by")
                    .put("type", "illegal_argument_exception")
                    .put("reason", cause);
        }

        assertEquals(isBlamed, DocumentErrors.isCausedByDocument(400, error));
    }
}
