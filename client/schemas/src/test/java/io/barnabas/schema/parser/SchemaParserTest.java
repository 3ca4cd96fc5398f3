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

    /** The parsers copy a long name for each short part. Each row is allowed with a few parts. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "AVRO|{\"type\":\"fixed\",\"size\":1,\"name\":\"X.F\",\"aliases\":[PARTS\"a\"]}|\"a\",",
                "PROTOBUF|option (X) = [PARTS 1];|1,"
            })
    void shouldRefuseShortTextsThatTakeMuchMemory(SchemaType type, String pattern, String part)
            throws InvalidSchemaException {
        String text = pattern.replace("X", "n".repeat(490));
        SchemaParser.parse(SchemaText.of(type, text.replace("PARTS", part.repeat(10))));

        SchemaText bomb = SchemaText.of(type, text.replace("PARTS", part.repeat(900)));
        String message = assertThrows(InvalidSchemaException.class, () -> SchemaParser.parse(bomb))
                .getMessage();

        assertTrue(message.contains("its full names"), message);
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
