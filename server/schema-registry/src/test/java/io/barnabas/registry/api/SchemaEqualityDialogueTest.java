package io.barnabas.registry.api;

import io.barnabas.registry.storage.Change;
import io.barnabas.registry.storage.Store;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** When two schemas are the same, and how ids and GUIDs name them. */
class SchemaEqualityDialogueTest extends Dialogues {
    private static final String WRONG_DEFAULT =
            "\"schema\":\"{`type`:`record`,`name`:`R`,`fields`:[{`name`:`n`,`type`:`int`,`default`:`none`}]}\"";

    @Test
    void shouldIgnoreTheOrderOfJsonKeysOnlyWithNormalization() throws Exception {
        play(
                """
                POST /subjects/j/versions {"schemaType":"JSON","schema":"{`type`:`string`,`title`:`t`}"}
                  200 {"id":1}
                POST /subjects/j {"schemaType":"JSON","schema":"{`title`:`t`,`type`:`string`}"}
                  404 ...{"error_code":40403}
                POST /subjects/j?normalize=true {"schemaType":"JSON","schema":"{`title`:`t`,`type`:`string`}"}
                  200 ...{"id":1}
                PUT /config {"normalize":true}
                  200 {"normalize":true}
                POST /subjects/j/versions {"schemaType":"JSON","schema":"{`title`:`t`,`type`:`string`}"}
                  200 {"id":1}
                POST /subjects/a/versions {"schema":"{`type`:`int`,`y`:1,`x`:2}"}
                  200 {"id":2}
                POST /subjects/b/versions {"schema":"{`type`:`int`,`x`:2,`y`:1}"}
                  200 {"id":2}
                PUT /config/j {"normalize":false}
                  200 {"normalize":false}
                POST /subjects/j/versions {"schemaType":"JSON","schema":"{`title`:`t`,`type`:`string`}"}
                  200 {"id":3}
                """);
    }

    @Test
    void shouldIgnoreTheOrderOfAvroPropertiesWithinASubject() throws Exception {
        play(
                """
                POST /subjects/a/versions {"schema":"{`type`:`int`,`y`:1,`x`:{`q`:1,`p`:2}}"}
                  200 {"id":1}
                POST /subjects/a/versions {"schema":"{`type`:`int`,`x`:{`p`:2,`q`:1},`y`:1}"}
                  200 {"id":1}
                POST /subjects/a {"schema":"{`type`:`int`,`x`:{`p`:2,`q`:1},`y`:1}"}
                  200 ...{"id":1,"schema":"{`type`:`int`,`y`:1,`x`:{`q`:1,`p`:2}}"}
                POST /subjects/a/versions {"schema":"{`type`:`int`,`x`:{`p`:1,`q`:2},`y`:1}"}
                  200 {"id":2}
                """);
    }

    @Test
    void shouldIgnoreTheOrderOfAvroPropertiesOnlyWithTheSameReferences() throws Exception {
        stored("p", 1, 1, "AVRO", "{\"type\":\"enum\",\"name\":\"P\",\"symbols\":[\"A\"]}");
        stored("p", 2, 2, "AVRO", "{\"type\":\"enum\",\"name\":\"P\",\"symbols\":[\"A\",\"B\"]}");

        play(
                """
                POST /subjects/a/versions {"schema":"{MAP,`y`:1,`x`:2}","references":[{PART,"version":1}]}
                  200 {"id":3}
                POST /subjects/a/versions {"schema":"{MAP,`x`:2,`y`:1}","references":[{PART,"version":1}]}
                  200 {"id":3}
                POST /subjects/a/versions {"schema":"{MAP,`x`:2,`y`:1}","references":[{PART,"version":2}]}
                  200 {"id":4}
                """
                        .replace("MAP", "`type`:`map`,`values`:`P`")
                        .replace("PART", "\"name\":\"P\",\"subject\":\"p\""));
    }

    @Test
    void shouldKeepTheIdsOfStoredVersionsThatDifferOnlyInTheOrderOfProperties() throws Exception {
        stored("a", 1, 1, "AVRO", "{\"type\":\"int\",\"y\":1,\"x\":2}");
        stored("a", 2, 2, "AVRO", "{\"type\":\"int\",\"x\":2,\"y\":1}");

        play(
                """
                POST /subjects/a/versions {"schema":"{ `type`:`int`,`y`:1,`x`:2 }"}
                  200 {"id":1}
                POST /subjects/a {"schema":"{ `type`:`int`,`y`:1,`x`:2 }"}
                  200 ...{"id":1}
                POST /subjects/a/versions {"schema":"{ `type`:`int`,`x`:2,`y`:1 }"}
                  200 {"id":2}
                """);
    }

    @Test
    void shouldFindANormalizedProtobufSchemaWithoutNormalization() throws Exception {
        play(
                """
                POST /subjects/p/versions?normalize=true {PROTO { int32 b = 2; int32 a = 1; }"}
                  200 {"id":1}
                POST /subjects/p {PROTO { int32 b = 2; int32 a = 1; }"}
                  200 ...{"id":1}
                POST /subjects/p {PROTO { int32 b = 1; int32 a = 2; }"}
                  404 ...{"error_code":40403}
                """
                        .replace("PROTO", "\"schemaType\":\"PROTOBUF\",\"schema\":\"syntax = 'proto3'; message M"));
    }

    @Test
    void shouldRefuseOnlyANewSchemaThatUsesATypeBeforeItsDefinition() throws Exception {
        String fields = "[{`name`:`a`,`type`:`F`},{`name`:`b`,`type`:{`type`:`fixed`,`name`:`F`,`size`:1}}]";
        String schema = "{`type`:`record`,`name`:`R`,`fields`:" + fields + "}";
        stored("old", 1, 1, "AVRO", schema.replace('`', '"'));

        play(
                """
                POST /subjects/old/versions {"schema":" EARLY"}
                  200 {"id":1}
                POST /subjects/old {"schema":" EARLY"}
                  200 ...{"id":1}
                POST /subjects/new/versions {"schema":"EARLY"}
                  422 ...{"error_code":42201}
                POST /subjects/old/versions {"schema":"{`type`:`record`,`name`:`R`,`fields`:[]}"}
                  200 {"id":2}
                """
                        .replace("EARLY", schema));
    }

    @Test
    void shouldFindSchemasWhoseKeysKarapaceHasSorted() throws Exception {
        stored("j", 1, 1, "JSON", "{\"title\":\"t\",\"type\":\"string\"}");
        stored("a", 1, 2, "AVRO", "{\"a\":1,\"b\":2,\"type\":\"int\"}");

        play(
                """
                POST /subjects/j {"schemaType":"JSON","schema":"{`type`:`string`,`title`:`t`}"}
                  200 ...{"id":1}
                POST /subjects/a {"schema":"{`type`:`int`,`b`:2,`a`:1}"}
                  200 ...{"id":2}
                """);
    }

    @Test
    void shouldFindAvroWithItsReferencesWrittenOut() throws Exception {
        play(
                """
                POST /subjects/part/versions {"schema":"PART"}
                  200 {"id":1}
                POST /subjects/all/versions {"schema":"[`P`]","references":[{"name":"P","subject":"part","version":1}]}
                  200 {"id":2}
                POST /subjects/all/versions {"schema":"[PART]"}
                  200 {"id":2}
                GET /schemas/ids/2?format=resolved
                  200 ...{"schema":"[PART]"}
                """
                        .replace("PART", "{`type`:`fixed`,`name`:`P`,`size`:1}"));
    }

    @Test
    void shouldContinueASubjectWhoseSchemaWouldBeRefusedToday() throws Exception {
        stored("s", 1, 1, "AVRO", "{\"type\":\"enum\",\"name\":\"a-b.E\",\"symbols\":[\"x-y\"]}");

        play(
                """
                POST /subjects/s/versions {"schema":"{`type`:`enum`,`name`:`E`,`namespace`:`a-b`,`symbols`:[`x-y`]}"}
                  200 {"id":1}
                POST /subjects/new/versions {"schema":"{`type`:`enum`,`name`:`a-b.E`,`symbols`:[`x-y`]}"}
                  422 ...{"error_code":42201}
                POST /subjects/s/versions {"schema":"{`type`:`enum`,`name`:`a-b.E`,`symbols`:[`x`],`default`:`x`}"}
                  200 {"id":2}
                """);
    }

    /** The GUIDs are the output of md5sum for the texts. */
    @Test
    void shouldDeriveGuidsFromTheContent() throws Exception {
        play(
                """
                POST /subjects/a/versions {"schema":"`int`"}
                  200 {"id":1,"guid":"GUID1"}
                POST /subjects/:.x:b/versions {"schema":"`int`","metadata":{"properties":{"k":"v"}}}
                  200 ...{"id":1,"guid":"GUID2"}
                POST /subjects/:.x:c/versions {"schema":"{`type`:`int`}"}
                  200 {"id":2,"guid":"GUID1"}
                GET /subjects/a/versions/1
                  200 {"subject":"a","version":1,"id":1,"guid":"GUID1","schema":"`int`"}
                GET /schemas/guids/GUID1
                  200 {"guid":"GUID1","schema":"`int`"}
                GET /schemas/guids/GUID1/ids
                  200 [{"context":".","id":1},{"context":".x","id":2}]
                DELETE /subjects/:.x:b
                  200 [1]
                GET /schemas/guids/GUID2
                  200 ...{"metadata":{"properties":{"k":"v"}}}
                DELETE /subjects/:.x:b?permanent=true
                  200 [1]
                GET /schemas/guids/GUID2
                  404 ...{"error_code":40403}
                GET /schemas/guids/nonsense
                  404 ...{"error_code":40403}
                """
                        .replace("GUID1", "ef524ea1-b91e-7317-3d93-8ade36c1db32")
                        .replace("GUID2", "1971c938-f93c-9a8e-c077-629ff020f4b7"));
    }

    @Test
    void shouldNotGiveOneGuidToTwoSchemas() throws Exception {
        play(
                """
                POST /subjects/a/versions {"schema":"{`type`:`string`,`a`:1}"}
                  200 {"id":1,"guid":"GUID"}
                POST /subjects/j/versions {"schemaType":"JSON","schema":"{`type`:`string`,`a`:1}"}
                  200 {"id":2}
                GET /schemas/guids/GUID/ids
                  200 [{"context":".","id":1}]
                """
                        .replace("GUID", "d1e20bf1-8d05-6af6-c445-c15cc032fe52"));
    }

    @Test
    void shouldNotReorderReferencesThatLeadToTwoVersionsOfAType() throws Exception {
        play(
                """
                PUT /config {"compatibility":"NONE","normalize":true}
                  200 ...{}
                POST /subjects/c/versions {"schema":"{`type`:`fixed`,`name`:`C`,`size`:1}"}
                  200 {"id":1}
                POST /subjects/c/versions {"schema":"{`type`:`fixed`,`name`:`C`,`size`:2}"}
                  200 {"id":2}
                POST /subjects/b/versions {"schema":"[`C`]","references":[{"name":"C","subject":"c","version":1}]}
                  200 {"id":3}
                POST /subjects/s/versions {"schema":"[`C`]","references":[NEW,OLD]}
                  200 {"id":4}
                GET /schemas/ids/4?format=resolved
                  200 ...{"schema":"[{`type`:`fixed`,`name`:`C`,`size`:2}]"}
                POST /subjects/s {"schema":"[`C`]","references":[OLD,NEW]}
                  404 ...{"error_code":40403}
                """
                        .replace("NEW", "{\"name\":\"C\",\"subject\":\"c\",\"version\":2}")
                        .replace("OLD", "{\"name\":\"B\",\"subject\":\"b\",\"version\":1}"));
    }

    @Test
    void shouldKeepWhatASoftlyDeletedSchemaUses() throws Exception {
        play(
                """
                POST /subjects/p/versions {"schema":"PART"}
                  200 {"id":1}
                POST /subjects/s/versions {"schema":"[`P`]","references":[{"name":"P","subject":"p","version":1}]}
                  200 {"id":2}
                DELETE /subjects/s
                  200 [1]
                DELETE /subjects/p
                  200 [1]
                DELETE /subjects/p?permanent=true
                  422 ...{"error_code":42206}
                POST /subjects/p/versions {"schema":"PART"}
                  200 {"id":1}
                GET /schemas/ids/2?format=resolved
                  200 ...{"schema":"[PART]"}
                """
                        .replace("PART", "{`type`:`fixed`,`name`:`P`,`size`:1}"));
    }

    @Test
    void shouldKeepAStoredGuidInEverySubjectAndAfterADeletion() throws Exception {
        String guid = "00000000-0000-0000-0000-00000000000a";
        Change record = new Change(
                "{\"keytype\":\"SCHEMA\",\"subject\":\"a\",\"version\":1,\"magic\":1}".getBytes(StandardCharsets.UTF_8),
                ("{\"id\":5,\"guid\":\"" + guid + "\",\"schema\":\"\\\"int\\\"\"}").getBytes(StandardCharsets.UTF_8));
        store.write(() -> new Store.Decision<>(List.of(record), null));

        play(
                """
                DELETE /subjects/a/versions/1
                  200 1
                POST /subjects/b/versions {"schema":"`int`"}
                  200 {"id":5,"guid":"GUID"}
                DELETE /subjects/a/versions/1?permanent=true
                  200 1
                GET /schemas/guids/GUID/ids
                  200 [{"context":".","id":5}]
                """
                        .replace("GUID", guid));
    }

    @Test
    void shouldNameTheContextOfReferencesWhereTheClientCannotKnowIt() throws Exception {
        play(
                """
                POST /subjects/:.x:p/versions {"schema":"{`type`:`fixed`,`name`:`P`,`size`:1}"}
                  200 {"id":1}
                POST /subjects/:.x:s/versions {"schema":"[`P`]","references":[{"name":"P","subject":"p","version":1}]}
                  200 {"id":2,"guid":"GUID"}
                GET /schemas/guids/GUID
                  200 ...{"references":[{"name":"P","subject":":.x:p","version":1}]}
                GET /subjects/:.x:s/versions/1?referenceFormat=qualified
                  200 ...{"references":[{"name":"P","subject":":.x:p","version":1}]}
                """
                        .replace("GUID", "59c210b0-02a3-393e-38ce-b2c11b4fe238"));
    }

    @Test
    void shouldIgnoreTheOrderOfPropertiesWhenReferencesAreWrittenOut() throws Exception {
        play(
                """
                POST /subjects/part/versions {"schema":"{PART,`y`:1,`x`:2}"}
                  200 {"id":1}
                POST /subjects/all/versions?normalize=true {"schema":"[`P`]","references":[{"name":"P","subject":"part","version":1}]}
                  200 {"id":2}
                POST /subjects/all?normalize=true {"schema":"[{PART,`x`:2,`y`:1}]"}
                  200 ...{"id":2}
                POST /subjects/all/versions {"schema":"[{PART,`x`:2,`y`:1}]"}
                  200 {"id":2}
                POST /subjects/all {"schema":"[{PART,`x`:1,`y`:2}]"}
                  404 ...{"error_code":40403}
                """
                        .replace("PART", "`type`:`fixed`,`name`:`P`,`size`:1"));
    }

    @Test
    void shouldKeepTheIdOfAWrittenOutVersionBesideOneWithReferences() throws Exception {
        play(
                """
                POST /subjects/part/versions {"schema":"{PART,`y`:1,`x`:2}"}
                  200 {"id":1}
                POST /subjects/all/versions {"schema":"[{PART,`x`:2,`y`:1}]"}
                  200 {"id":2}
                POST /subjects/all/versions {"schema":"[`P`]","references":[{"name":"P","subject":"part","version":1}]}
                  200 {"id":3}
                POST /subjects/all/versions {"schema":"[ {PART,`x`:2,`y`:1} ]"}
                  200 {"id":2}
                POST /subjects/all/versions {"schema":"[ {PART,`y`:1,`x`:2} ]"}
                  200 {"id":3}
                """
                        .replace("PART", "`type`:`fixed`,`name`:`P`,`size`:1"));
    }

    @Test
    void shouldCheckAvroDefaultsOfNewSchemasWithNormalization() throws Exception {
        play(
                """
                POST /subjects/old/versions {BAD}
                  200 {"id":1}
                PUT /config {"normalize":true}
                  200 ...{}
                POST /subjects/old/versions {BAD}
                  200 {"id":1}
                POST /subjects/new/versions {BAD}
                  422 ...{"error_code":42201}
                POST /compatibility/subjects/new/versions {BAD}
                  422 ...{"error_code":42201}
                PUT /mode/new {"mode":"IMPORT"}
                  200 ...{}
                POST /subjects/new/versions {BAD,"id":7}
                  200 {"id":7}
                """
                        .replace("BAD", WRONG_DEFAULT));
    }

    @Test
    void shouldCheckAvroDefaultsWithoutNormalizationIfConfigured() throws Exception {
        send("POST", "/subjects/old/versions", "{" + WRONG_DEFAULT.replace("`", "\\\"") + "}");

        restartWith(Map.of("schema.providers.avro.validate.defaults", "true"));

        play(
                """
                POST /subjects/old/versions {BAD}
                  200 {"id":1}
                POST /subjects/new/versions {BAD}
                  422 ...{"error_code":42201}
                POST /subjects/old/versions {"schema":"{`type`:`record`,`name`:`R`,`fields`:[]}"}
                  200 {"id":2}
                """
                        .replace("BAD", WRONG_DEFAULT));
    }
}
