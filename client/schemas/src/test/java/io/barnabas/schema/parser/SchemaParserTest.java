package io.barnabas.schema.parser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaParserTest {
    @Test
    void shouldNotCountBracketsInStringsAsLevels() throws InvalidSchemaException {
        String text = "{\"description\":\"\\\"" + "[".repeat(500) + "\"}";

        assertEquals(
                text, SchemaParser.parse(SchemaText.of(SchemaType.JSON, text)).canonicalText());
    }

    /** With thousands of types inside, such a name takes gigabytes. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "AVRO|{\"type\":\"fixed\",\"size\":1,\"name\":\"F\",\"namespace\":\"XX\"}",
                "AVRO|/* a comment */ {\"type\":\"fixed\",\"size\":1,\"name\":\"XX.F\"}",
                "PROTOBUF|package XX; message M {}",
                "PROTOBUF|message X { message X {} }"
            })
    void shouldRefuseVeryLongNames(SchemaType type, String pattern) throws InvalidSchemaException {
        SchemaParser.parse(SchemaText.of(type, pattern.replace("X", "n".repeat(200))));

        SchemaText text = SchemaText.of(type, pattern.replace("X", "n".repeat(300)));
        String message = assertThrows(InvalidSchemaException.class, () -> SchemaParser.parse(text))
                .getMessage();

        assertTrue(message.contains("more than 500 characters"), message);
    }
}
