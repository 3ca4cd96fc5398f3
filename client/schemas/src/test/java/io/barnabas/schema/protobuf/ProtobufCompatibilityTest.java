package io.barnabas.schema.protobuf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtobufCompatibilityTest {
    private static List<String> reasons(String reader, String writer) throws InvalidSchemaException {
        return parse(reader).reasonsAgainstReading(parse(writer));
    }

    private static ProtobufSchema parse(String members) throws InvalidSchemaException {
        String text = members.startsWith("package") ? members : "message M { " + members + " }";
        return ProtobufSchema.parse(SchemaText.of(
                SchemaType.PROTOBUF,
                "syntax = \"" + (members.contains("required") ? "proto2" : "proto3") + "\"; " + text));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "int32 a = 1;               | int32 b = 1;",
                "int32 a = 1; string b = 2; | int32 a = 1;",
                "int32 a = 1;               | int32 a = 1; string b = 2;",
                "reserved 2; int32 a = 1;   | int32 a = 1; string b = 2;",
                "int64 a = 1;               | uint32 a = 1;",
                "int32 a = 1;               | bool a = 1;",
                "sint64 a = 1;              | sint32 a = 1;",
                "bytes a = 1;               | string a = 1;",
                "E a = 1; enum E { X = 0; } | int32 a = 1;",
                "E a = 1; enum E { X = 0; } | E a = 1; enum E { X = 0; Y = 1; }",
                "repeated string a = 1;     | string a = 1;",
                "oneof x { int32 a = 1; }   | int32 a = 1;",
                "oneof x { int32 a = 1; int32 b = 2; } | oneof x { int32 a = 1; }",
                "M a = 1;                   | M a = 1;",
                "package n; message A { } message M { } | package n; message M { }",
                "package n; message M { .n.M m = 1; } | package n; message M { M m = 1; }",
                "optional string a = 1;     | required string a = 1;",
                "repeated int32 a = 1;      | int32 a = 1;",
                "E a = 1; enum E { X = 0; Z = 1; } | E a = 1; enum E { X = 0; Y = 1; }",
                "int32 b = 2;               | reserved 1 to 3; int32 c = 4;",
                "int32 k = 1;               | int32 k = 1; oneof x { int32 a = 2; int32 b = 3; }",
                "oneof y { int32 a = 1; int32 b = 2; } | oneof x { int32 a = 1; int32 b = 2; }",
                "F a = 1; enum F { X = 0; } | E a = 1; enum E { X = 0; }",
                "int32 k = 2;               | map<string, int32> a = 1;",
                "map<string, int64> b = 1;  | repeated AEntry a = 1; message AEntry { option map_entry = true; string key = 1; int32 value = 2; }"
            })
    void shouldAcceptWhatConfluentAccepts(String reader, String writer) throws InvalidSchemaException {
        assertEquals(List.of(), reasons(reader, writer));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "string a = 1;   | int32 a = 1;        | has the type string, but the records have int32",
                "sint32 a = 1;   | int32 a = 1;        | has the type sint32",
                "double a = 1;   | float a = 1;        | has the type double",
                "N a = 1; message N { string s = 1; } | N a = 1; message N { int32 s = 1; } | field 1 's' of M.N",
                "N a = 1; message N { string s = 1; } | O a = 1; message O { int32 s = 1; } | the message M.O is missing",
                "N a = 1; message N {} message O {} | O a = 1; message N {} message O {} | has the type .M.N",
                "package n; message M { } | package o; message M { } | the package is 'n'",
                "map<string, int32> a = 1; | map<string, string> a = 1; | has the type int32",
                "map<string, int32> a = 1; | string a = 1; | is a map",
                "repeated int32 a = 1; | optional int32 a = 1; | is repeated, unlike in the records",
                "optional int32 a = 1; | repeated int32 a = 1; | is optional, unlike in the records",
                "optional int32 b = 2; | required int32 a = 1; | is required in the records, but was removed",
                "oneof x { int32 a = 1; } int32 b = 2; | oneof x { int32 a = 1; int32 b = 2; } | was removed from the oneof",
                "oneof x { int32 a = 1; } | oneof x { int32 a = 1; int32 b = 2; } | was removed from the oneof 'x'",
                "oneof x { int32 a = 1; int32 b = 2; } | int32 a = 1; int32 b = 2; | combines existing fields",
                "oneof x { int32 a = 1; int32 b = 2; } | oneof x { int32 a = 1; } int32 b = 2; | combines existing"
                        + " fields",
                "required int32 a = 1; | optional int32 b = 2; | is required, but records may lack it",
                "package n; message A { } | package n; message M { } | the message n.M is missing"
            })
    void shouldExplainOtherChanges(String reader, String writer, String reason) throws InvalidSchemaException {
        List<String> reasons = reasons(reader, writer);

        assertTrue(reasons.size() > 0 && reasons.get(0).contains(reason), reasons.toString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "int32 a = 1;   | int64 a = 1;    | int32, which cannot hold each int64",
                "uint64 a = 1;  | int32 a = 1;    | uint64, which cannot hold each int32",
                "int64 a = 1;   | uint64 a = 1;   | cannot hold each uint64",
                "sint32 a = 1;  | sint64 a = 1;   | cannot hold each sint64",
                "bool a = 1;    | int32 a = 1;    | bool, which cannot hold",
                "fixed32 a = 1; | sfixed32 a = 1; | cannot hold each sfixed32",
                "map<string, int32> a = 1; | map<string, int64> a = 1; | the value of field 1",
                "int32 a = 1;   | repeated int32 a = 1;  | the records have a list",
                "string a = 1;  | repeated string a = 1; | the records have a list",
                "string payee = 1; string payer = 2; | string payer = 1; string payee = 2; | would get the values of 'payer'",
                "E a = 1; enum E { NEW = 0; OPEN = 1; PAID = 2; } | E a = 1; enum E { NEW = 0; PAID = 1; } | PAID of field 1"
            })
    void shouldRefuseChangesThatGiveOtherValuesWithoutAnError(String reader, String writer, String reason)
            throws InvalidSchemaException {
        String reasons = reasons(reader, writer).toString();

        assertTrue(reasons.contains(reason) && reasons.contains("(MEANING_CHANGED)"), reasons);
    }

    @Test
    void shouldTellTheDecimalsOfGoogleAndConfluentApart() throws InvalidSchemaException {
        String text = "package p; import 'X/type/decimal.proto'; message M { X.type.Decimal d = 1; }";

        assertEquals(
                List.of(
                        "field 1 'd' of p.M has the type .confluent.type.Decimal, but the records have .google.type.Decimal"),
                reasons(text.replace("X", "confluent"), text.replace("X", "google")));
    }

    @Test
    void shouldCompareTheMessagesOfReferences() throws InvalidSchemaException {
        assertEquals(List.of(), using("int64").reasonsAgainstReading(using("int32")));
        assertEquals(
                List.of("field 1 'v' of Other has the type string, but the records have int32"),
                using("string").reasonsAgainstReading(using("int32")));
    }

    private static ProtobufSchema using(String type) throws InvalidSchemaException {
        return ProtobufSchema.parse(new SchemaText(
                SchemaType.PROTOBUF,
                "import 'o.proto'; message M { optional Other o = 1; }",
                List.of(),
                Map.of("o.proto", "message Other { optional " + type + " v = 1; }")));
    }

    @Test
    void shouldCompareAnImportedMessageThatMovesToAnotherPackage() throws InvalidSchemaException {
        ProtobufSchema old = importing("a", "Place", "int32");

        assertEquals(List.of(), importing("b.c", "Place", "int64").reasonsAgainstReading(old));
        assertEquals(
                List.of("field 1 'v' of b.Place has the type string, but the records have int32"),
                importing("b", "Place", "string").reasonsAgainstReading(old));
        assertEquals(
                List.of("field 1 'o' of M has the type .b.Town, but the records have .a.Place"),
                importing("b", "Town", "int32").reasonsAgainstReading(old));
    }

    private static ProtobufSchema importing(String inPackage, String name, String type) throws InvalidSchemaException {
        return ProtobufSchema.parse(new SchemaText(
                SchemaType.PROTOBUF,
                "import 'o.proto'; message M { optional %s.%s o = 1; }".formatted(inPackage, name),
                List.of(),
                Map.of(
                        "o.proto",
                        "package %s; message %s { optional %s v = 1; optional %2$s next = 2; }"
                                .formatted(inPackage, name, type))));
    }
}
