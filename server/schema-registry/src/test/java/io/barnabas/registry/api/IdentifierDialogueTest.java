package io.barnabas.registry.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An id or a GUID names the same schema for ever, whichever registry gave it out. */
class IdentifierDialogueTest extends Dialogues {
    private static final String USES_PART = "'schema':'[`P`]','references':[{'name':'P','subject':'p','version':1}]";
    /** Confluent's GUID for that schema in every context. */
    private static final String SHARED = "59c210b0-02a3-393e-38ce-b2c11b4fe238";
    /** Its GUIDs in format version 1. */
    private static final String FORMER_IN_EU = "aed5a92a-0eb6-f7e7-58f9-0226507c8135";

    private static final String FORMER_IN_US = "6371a7d2-dee1-e92e-88ae-a2869e57920a";

    private static String part(int size) {
        return "'schema':'{`type`:`fixed`,`name`:`P`,`size`:" + size + "}'";
    }

    private static String record(String name, String type) {
        return "'schema':'{`type`:`record`,`name`:`" + name + "`,`fields`:[{`name`:`a`,`type`:`" + type + "`}]}'";
    }

    private String field(String name, String method, String path, String fields) throws Exception {
        String body = "{" + fields.replace('\'', '"').replace("`", "\\\"") + "}";
        return new ObjectMapper()
                .readTree(text(send(method, path, body)))
                .path(name)
                .asText();
    }

    private String register(String subject, String fields) throws Exception {
        return field("guid", "POST", "/subjects/" + subject + "/versions", fields);
    }

    private void assertPartSize(int size, String path) throws Exception {
        String schema = field("schema", "GET", path + "?format=resolved", "");
        assertTrue(schema.contains("\"size\":" + size), path + " -> " + schema);
    }

    private void delete(String path) throws Exception {
        assertEquals(200, send("DELETE", path, "").status());
        assertEquals(200, send("DELETE", path + "?permanent=true", "").status());
    }

    /** The GUIDs follow from the hash in the source of Confluent's registry 8.3.1. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "s      | User  | Plain  | ,'references':[{'name':'Plain','subject':'plain','version':1}] | 927df6ad-faec-98b6-c1e9-e9b3a510cde9",
                ":.eu:s | Buyer | Plain  | ,'references':[{'name':'Plain','subject':'plain','version':1}] | 88b2adac-50be-3544-b243-62b516329175",
                "s      | Owned | string | ,'metadata':{'properties':{'owner':'shop'}} | a1c118a2-d8d0-77fc-70be-360d0c655320",
                "s      | Ruled | string | ,'ruleSet':{'domainRules':[{'name':'r','kind':'CONDITION','mode':'WRITE','type':'CEL','expr':'true'}]} | abb041d5-d103-cd8a-1be9-54ed72fc76c3",
                "s      | Ruled | string | ,'ruleSet':{'enableAt':'CLIENT','domainRules':[{'name':'r','type':'CEL'}]} | 330754c5-86ce-6ae9-a2e1-9255eaa6c86b"
            })
    void shouldComputeGuidsAsConfluentDoes(String subject, String name, String type, String more, String guid)
            throws Exception {
        assertEquals("d1182970-1271-be42-f4be-17d57a592b2f", register("plain", record("Plain", "string")));
        register(":.eu:plain", record("Plain", "string"));

        assertEquals(guid, register(subject, record(name, type) + more));
    }

    @Test
    void shouldResolveBothGuidsOfARecordThatStatesNone() throws Exception {
        topic.writeSchema("s", 1, "'schema':'`int`','metadata':{'properties':{'a':'b'}}");
        String dialogue =
                """
                GET /schemas/guids/04bf90ee-86a9-05c9-301a-a13beba056eb
                  200 ...{"guid":"04bf90ee-86a9-05c9-301a-a13beba056eb"}
                GET /schemas/guids/87ad965b-815f-4df7-1a6d-07a91848cef1
                  200 ...{"guid":"04bf90ee-86a9-05c9-301a-a13beba056eb"}
                """;

        play(dialogue);
        send("DELETE", "/subjects/s/versions/1", "");
        topic.compactAndReload();
        play(dialogue);
    }

    @Test
    void shouldTakeTheGuidFromTheFieldMd5() throws Exception {
        topic.writeSchema("s", 1, "'schema':'`int`','md5':'AAAAAAAAAAAAAAAAAAAACg=='");

        assertEquals("00000000-0000-0000-0000-00000000000a", register("other", "'schema':'`int`'"));
        delete("/subjects/s");
        topic.compactAndReload();

        assertEquals("\"int\"", field("schema", "GET", "/schemas/guids/00000000-0000-0000-0000-00000000000a", ""));
        assertEquals("\"int\"", field("schema", "GET", "/schemas/guids/ef524ea1-b91e-7317-3d93-8ade36c1db32", ""));
    }

    @Test
    void shouldStateANewGuidForRegistriesThatDeriveAnotherOne() throws Exception {
        register("s", "'schema':'`int`','metadata':{'properties':{'a':'b'}}");

        String value = new String(topic.records().get(0).value(), StandardCharsets.UTF_8);

        assertTrue(
                value.contains(
                        "\"guid\":\"04bf90ee-86a9-05c9-301a-a13beba056eb\",\"md5\":\"BL+Q7oapBckwGqE766BW6w==\""),
                value);
    }

    @Test
    void shouldShareAGuidBetweenContextsOnlyIfTheReferencesLeadToTheSameTexts() throws Exception {
        register(":.eu:p", part(1));
        register(":.uk:p", part(1));
        register(":.us:p", part(2));

        assertEquals(SHARED, register(":.eu:s", USES_PART));
        assertEquals(SHARED, register(":.uk:s", USES_PART));
        String own = register(":.us:s", USES_PART);
        topic.compactAndReload();

        assertPartSize(1, "/schemas/guids/" + SHARED);
        assertPartSize(2, "/schemas/guids/" + own);
    }

    @Test
    void shouldNotGuessBetweenStoredSchemasWithOneGuid() throws Exception {
        // Given
        topic.writeSchema(":.eu:p", 1, part(1));
        topic.writeSchema(":.eu:s", 2, USES_PART);
        topic.writeSchema(":.us:p", 1, part(2));
        topic.writeSchema(":.us:s", 2, USES_PART);

        // Then
        assertEquals(FORMER_IN_EU, register(":.eu:s", USES_PART));
        assertEquals(FORMER_IN_US, register(":.us:s", USES_PART));
        assertPartSize(1, "/schemas/guids/" + FORMER_IN_EU);
        assertPartSize(2, "/schemas/guids/" + FORMER_IN_US);
        assertPartSize(2, "/contexts/.us/schemas/ids/2");
        assertPartSize(2, "/contexts/.us/schemas/guids/" + SHARED);
        assertEquals("422", field("error_code", "GET", "/schemas/guids/" + SHARED, ""));
    }

    @Test
    void shouldKeepAGuidWithTheSchemaThatHadItInFormatVersion1() throws Exception {
        topic.writeSchema(":.eu:p", 1, part(1));
        topic.writeSchema(":.eu:s", 2, USES_PART);
        topic.writeSchema("p", 1, part(2));
        topic.writeSchema("s", 2, USES_PART);

        assertPartSize(2, "/contexts/.eu/schemas/guids/" + SHARED);
        assertEquals(SHARED, register("s", USES_PART));
        assertEquals(FORMER_IN_EU, register(":.eu:s", USES_PART));
    }

    @Test
    void shouldGiveTheGuidOfARemovedSchemaOnlyToTheSameSchema() throws Exception {
        // Given
        register("p", part(1));
        register("s", USES_PART);
        delete("/subjects/s");
        delete("/subjects/p");
        topic.compactAndReload();

        // When
        register("p", part(2));
        register(":.eu:p", part(1));

        // Then
        assertNotEquals(SHARED, register("s", USES_PART));
        assertEquals(SHARED, register(":.eu:s", USES_PART));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/subjects/b", "/subjects/b/versions/1", "/contexts/.eu/subjects/b"})
    void shouldNotGiveTheIdOfARemovedSchemaAgain(String path) throws Exception {
        String subjects = path.substring(0, path.indexOf("/b"));
        field("id", "POST", subjects + "/a/versions", part(1));
        field("id", "POST", subjects + "/b/versions", part(2));

        delete(path);
        topic.compactAndReload();

        assertEquals("3", field("id", "POST", subjects + "/c/versions", part(3)));
    }

    @Test
    void shouldNotGiveAnIdAgainThatAnImportHasCleared() throws Exception {
        register("a", part(1));
        send("DELETE", "/subjects/a/versions/1", "");
        field("mode", "PUT", "/mode/a", "'mode':'IMPORT'");
        // The cleared version stays in the topic until a tombstone replaces it.
        topic.writeSchema("a", 1, null);

        topic.compactAndReload();

        assertEquals("2", field("id", "POST", "/subjects/b/versions", part(2)));
    }

    @Test
    void shouldNotGiveOutTheIdOfARecordThatItCannotRead() throws Exception {
        topic.writeSchema("a", 7, "'renamed':'`int`'");

        assertEquals("8", field("id", "POST", "/subjects/b/versions", part(2)));
    }

    @Test
    void shouldReserveAnIdThatAnotherRegistryHasRemoved() throws Exception {
        topic.writeSchema("a", 7, part(1));
        topic.writeSchema("a", 7, null);

        field("compatibility", "PUT", "/config", "'compatibility':'FULL'");
        topic.compactAndReload();

        assertEquals("8", field("id", "POST", "/subjects/b/versions", part(2)));
    }

    /** The requests with which the readers of Barnabas find a schema and the context of its references. */
    @Test
    void shouldNameTheContextInWhichASubjectHasAnId() throws Exception {
        register("p", part(1));
        register("users-value", USES_PART);
        register(":.eu:p", part(2));
        register(":.eu:payments-value", USES_PART);
        send("DELETE", "/subjects/:.eu:payments-value", "");

        play(
                """
                GET /schemas/ids/2?subject=payments-value&format=resolved
                  200 ...{"schema":"[{`type`:`fixed`,`name`:`P`,`size`:2}]"}
                GET /schemas/ids/2/versions?deleted=true&subject=payments-value
                  200 [{"subject":":.eu:payments-value","version":1}]
                GET /schemas/ids/2/versions?deleted=true&subject=dead-letters-value
                  200 [{"subject":"users-value","version":1}]
                """);
    }
}
