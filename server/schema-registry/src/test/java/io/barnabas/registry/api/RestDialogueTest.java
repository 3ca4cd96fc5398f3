package io.barnabas.registry.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Dialogues with the answers that Confluent's registry 7.7 gives, and with cases of our own. */
class RestDialogueTest extends Dialogues {
    @Test
    void shouldRegisterAndReadSchemas() throws Exception {
        play(
                """
                GET /subjects
                  200 []
                POST /subjects/u/versions {USER1}
                  200 {"id":1}
                POST /subjects/u/versions {"schema":" {\\"name\\":\\"User\\", \\"type\\":\\"record\\", \\"fields\\":[{\\"name\\":\\"id\\",\\"type\\":\\"long\\"}]}"}
                  200 {"id":1}
                POST /subjects/u/versions {USER2}
                  200 {"id":2}
                POST /subjects/v%2Fw/versions {USER2}
                  200 {"id":2}
                GET /subjects
                  200 ["u","v/w"]
                GET /subjects/u/versions
                  200 [1,2]
                GET /subjects/u/versions/1
                  200 {"subject":"u","version":1,"id":1,USER1}
                GET /subjects/u/versions/latest
                  200 {"subject":"u","version":2,"id":2,USER2}
                GET /subjects/v%2Fw/versions/-1
                  200 {"subject":"v/w","version":1,"id":2,USER2}
                GET /subjects/u/versions/3
                  404 {"error_code":40402,"message":"Version 3 not found."}
                GET /subjects/w/versions/1
                  404 {"error_code":40401,"message":"Subject 'w' not found."}
                GET /subjects/u/versions/0
                  422 {"error_code":42202,"message":"The specified version '0' is not a valid version id. Allowed values are between [1, 2^31-1] and the string \\"latest\\""}
                GET /schemas/ids/2
                  200 {USER2}
                GET /schemas/ids/2?fetchMaxId=true
                  200 {USER2,"maxId":2}
                GET /schemas/ids/2/subjects
                  200 ["u","v/w"]
                GET /schemas/ids/2/versions?offset=1&limit=1
                  200 [{"subject":"v/w","version":1}]
                GET /schemas/ids/3
                  404 {"error_code":40403,"message":"Schema 3 not found"}
                GET /schemas?latestOnly=true&subjectPrefix=u
                  200 [{"subject":"u","version":2,"id":2,USER2}]
                POST /subjects/u {USER1}
                  200 {"subject":"u","version":1,"id":1,USER1}
                POST /subjects/u {OTHER}
                  404 {"error_code":40403,"message":"Schema not found"}
                POST /subjects/w {USER1}
                  404 {"error_code":40401,"message":"Subject 'w' not found."}
                """);
    }

    @Test
    void shouldDeleteInTwoSteps() throws Exception {
        play(
                """
                POST /subjects/d/versions {USER1}
                  200 {"id":1}
                POST /subjects/d/versions {USER2}
                  200 {"id":2}
                DELETE /subjects/d/versions/1?permanent=true
                  404 {"error_code":40407,"message":"Subject 'd' Version 1 was not deleted first before being permanently deleted"}
                DELETE /subjects/d/versions/1
                  200 1
                DELETE /subjects/d/versions/1
                  404 {"error_code":40406,"message":"Subject 'd' Version 1 was soft deleted.Set permanent=true to delete permanently"}
                GET /subjects/d/versions
                  200 [2]
                GET /subjects/d/versions?deleted=true
                  200 [1,2]
                GET /subjects/d/versions?deletedOnly=true
                  200 [1]
                GET /subjects?deletedOnly=true
                  200 []
                GET /schemas/ids/1
                  200 {USER1}
                GET /schemas/ids/1/versions
                  200 []
                POST /subjects/d {USER1}
                  404 {"error_code":40403,"message":"Schema not found"}
                POST /subjects/d?deleted=true {USER1}
                  200 {"subject":"d","version":1,"id":1,USER1}
                DELETE /subjects/d?permanent=true
                  404 {"error_code":40405,"message":"Subject 'd' was not deleted first before being permanently deleted"}
                DELETE /subjects/d
                  200 [2]
                DELETE /subjects/d
                  404 {"error_code":40404,"message":"Subject 'd' was soft deleted.Set permanent=true to delete permanently"}
                GET /subjects?deletedOnly=true
                  200 ["d"]
                GET /subjects/d/versions
                  404 {"error_code":40401,"message":"Subject 'd' not found."}
                POST /subjects/d/versions {USER1}
                  200 {"id":1}
                GET /subjects/d/versions?deleted=true
                  200 [2,3]
                DELETE /subjects/d
                  200 [3]
                DELETE /subjects/d?permanent=true
                  200 [2,3]
                GET /schemas/ids/1
                  404 {"error_code":40403,"message":"Schema 1 not found"}
                POST /subjects/d/versions {OTHER}
                  200 {"id":3}
                """);
    }

    @Test
    void shouldRefuseWhatIsNotCompatible() throws Exception {
        play(
                """
                POST /compatibility/subjects/c/versions/latest {USER1}
                  200 {"is_compatible":true}
                POST /compatibility/subjects/c/versions/1 {USER1}
                  404 {"error_code":40402,"message":"Version 1 not found."}
                POST /subjects/c/versions {USER1}
                  200 {"id":1}
                POST /compatibility/subjects/c/versions?verbose=true {USER2}
                  200 {"is_compatible":true,"messages":[]}
                POST /compatibility/subjects/c/versions/1 {OTHER}
                  200 {"is_compatible":false}
                PUT /config/c {"compatibility":"none"}
                  200 {"compatibility":"none"}
                POST /subjects/c/versions {OTHER}
                  200 {"id":2}
                """);
        play(
                """
                PUT /config/c {"compatibility":"BACKWARD"}
                  200 {"compatibility":"BACKWARD"}
                """);
        assertEquals(
                409,
                send("POST", "/subjects/c/versions", "{\"schema\":\"\\\"int\\\"\"}")
                        .status());
    }

    @Test
    void shouldCompareWithAllVersionsOnlyIfTransitive() throws Exception {
        stored("t", 1, 1, "AVRO", "\"string\"");
        stored("t", 2, 2, "AVRO", "\"int\"");
        for (String level : List.of("BACKWARD", "FORWARD", "FULL")) {
            play(
                    """
                    PUT /config {"compatibility":"LEVEL"}
                      200 ...{}
                    POST /compatibility/subjects/t/versions {"schema":"[\\"int\\"]"}
                      200 {"is_compatible":true}
                    PUT /config {"compatibility":"LEVEL_TRANSITIVE"}
                      200 ...{}
                    POST /compatibility/subjects/t/versions {"schema":"[\\"int\\"]"}
                      200 {"is_compatible":false}
                    """
                            .replace("LEVEL", level));
        }
    }

    @Test
    void shouldInheritLevels() throws Exception {
        play(
                """
                GET /config
                  200 {"compatibilityLevel":"BACKWARD"}
                PUT /config {"compatibility":"FULL","normalize":true}
                  200 {"compatibility":"FULL","normalize":true}
                GET /config
                  200 {"compatibilityLevel":"FULL","normalize":true}
                PUT /config {"normalize":false}
                  200 {"normalize":false}
                GET /config/s?defaultToGlobal=true
                  200 {"compatibilityLevel":"FULL","normalize":false}
                GET /config/s
                  404 {"error_code":40408,"message":"Subject 's' does not have subject-level compatibility configured"}
                PUT /config/s {"compatibility":"BAD"}
                  422 {"error_code":42203,"message":"Invalid compatibility level. Valid values are none, backward, forward, full, backward_transitive, forward_transitive, and full_transitive"}
                PUT /config/s {"compatibility":"FORWARD"}
                  200 {"compatibility":"FORWARD"}
                DELETE /config/s
                  200 {"compatibilityLevel":"FORWARD"}
                DELETE /config/s
                  404 {"error_code":40401,"message":"Subject 's' not found."}
                """);
    }

    @Test
    void shouldObeyModes() throws Exception {
        play(
                """
                PUT /mode {"mode":"READONLY"}
                  200 {"mode":"READONLY"}
                POST /subjects/m/versions {USER1}
                  422 {"error_code":42205,"message":"Subject m is in read-only mode"}
                PUT /mode/m {"mode":"readwrite"}
                  200 {"mode":"readwrite"}
                POST /subjects/m/versions {USER1}
                  200 {"id":1}
                PUT /mode/m {"mode":"READONLY"}
                  200 {"mode":"READONLY"}
                POST /subjects/m/versions {USER1}
                  200 {"id":1}
                DELETE /subjects/m/versions/1
                  422 {"error_code":42205,"message":"Subject m is in read-only mode"}
                PUT /config/m {"compatibility":"NONE"}
                  422 {"error_code":42205,"message":"Subject m is in read-only mode"}
                PUT /mode/m {"mode":"IMPORT"}
                  422 {"error_code":42205,"message":"Cannot import since found existing subjects"}
                PUT /mode/m?force=true {"mode":"IMPORT"}
                  200 {"mode":"IMPORT"}
                POST /subjects/m/versions {USER2}
                  422 {"error_code":42205,"message":"Subject m is not in read-write mode"}
                POST /subjects/m/versions {USER2,"id":1}
                  422 {"error_code":42205,"message":"Overwrite new schema with id 1 is not permitted."}
                POST /subjects/m/versions {OTHER,"id":4294967366,"version":9}
                  422 {"error_code":42201,"message":"The field id must be a whole number up to 2147483647"}
                POST /subjects/m/versions {OTHER,"id":70,"version":9.5}
                  422 {"error_code":42201,"message":"The field version must be a whole number up to 2147483647"}
                POST /subjects/m/versions {OTHER,"id":70,"version":9}
                  200 {"id":70}
                DELETE /mode/m
                  200 {"mode":"IMPORT"}
                GET /mode/m
                  404 {"error_code":40409,"message":"Subject 'm' does not have subject-level mode configured"}
                PUT /mode {"mode":"READWRITE"}
                  200 {"mode":"READWRITE"}
                GET /subjects/m/versions
                  200 [1,9]
                POST /subjects/n/versions {USER2}
                  200 {"id":71}
                POST /subjects/n/versions {USER1,"id":5}
                  422 {"error_code":42205,"message":"Subject n is not in import mode"}
                """);
    }

    @Test
    void shouldSeparateContexts() throws Exception {
        play(
                """
                POST /subjects/a/versions {USER1}
                  200 {"id":1}
                POST /subjects/:.x:a/versions {USER2}
                  200 {"id":1}
                POST /contexts/.x/subjects/b/versions {USER1}
                  200 {"id":2}
                GET /contexts
                  200 [".",".x"]
                GET /subjects
                  200 [":.x:a",":.x:b","a"]
                GET /contexts/:.:/subjects
                  200 ["a"]
                GET /contexts/.x/subjects
                  200 [":.x:a",":.x:b"]
                GET /subjects?subjectPrefix=a
                  200 ["a"]
                GET /schemas/ids/1
                  200 {USER1}
                GET /schemas/ids/1?subject=:.x:
                  200 {USER2}
                GET /schemas/ids/2?subject=b
                  200 {USER1}
                GET /schemas/ids/2
                  404 {"error_code":40403,"message":"Schema 2 not found"}
                PUT /config/:.x: {"compatibility":"NONE"}
                  200 {"compatibility":"NONE"}
                GET /config/:.x:a?defaultToGlobal=true
                  200 {"compatibilityLevel":"NONE"}
                """);
        assertEquals(true, store.read(state -> state.isDeclared(".x")));
    }

    @Test
    void shouldCheckReferences() throws Exception {
        String order =
                "\"schema\":\"{\\\"type\\\":\\\"record\\\",\\\"name\\\":\\\"Order\\\",\\\"fields\\\":[{\\\"name\\\":\\\"by\\\",\\\"type\\\":\\\"User\\\"}]}\"";
        play(
                """
                POST /subjects/o/versions {ORDER,"references":[{"name":"User","subject":"u","version":1}]}
                  422 {"error_code":42201,"message":"No schema reference found for subject \\"u\\" and version 1"}
                POST /subjects/u/versions {USER1}
                  200 {"id":1}
                POST /subjects/o/versions {ORDER,"references":[{"name":"User","subject":"u","version":-1}]}
                  200 {"id":2}
                GET /schemas/ids/2
                  200 {ORDER,"references":[{"name":"User","subject":"u","version":1}]}
                GET /subjects/u/versions/1/referencedby
                  200 [2]
                DELETE /subjects/u
                  422 {"error_code":42206,"message":"One or more references exist to the schema {magic=1,keytype=SCHEMA,subject=u,version=1}."}
                DELETE /subjects/o
                  200 [1]
                DELETE /subjects/u/versions/1
                  200 1
                """
                        .replace("ORDER", order));
    }

    @Test
    void shouldAnswerInvalidRequestsInJson() throws Exception {
        play(
                """
                POST / {}
                  200 {}
                POST /subjects/a/versions {"schema":"\\"Missing\\""}
                  422 ...{"error_code":42201}
                GET /nothing
                  404 {"error_code":404,"message":"HTTP 404 Not Found"}
                PATCH /subjects
                  405 {"error_code":405,"message":"HTTP 405 Method Not Allowed"}
                PUT /config []
                  400 {"error_code":400,"message":"The content of the request must be a JSON object"}
                POST /subjects/a/versions {"schema":" "}
                  422 {"error_code":42201,"message":"Empty schema"}
                """);
    }

    @Test
    void shouldRefuseARequestWithTooManyTokens() throws Exception {
        String request = "{\"schema\":\"\\\"int\\\"\",\"junk\":[" + "[],".repeat(100_000) + "1]}";

        assertEquals(400, send("POST", "/subjects/s/versions", request).status());
    }

    @Test
    void shouldReturnProtobufAsDescriptorOnRequest() throws Exception {
        play(
                """
                POST /subjects/p/versions {"schemaType":"PROTOBUF","schema":"message M {}"}
                  200 {"id":1}
                GET /schemas/ids/1?format=serialized
                  200 {"schemaType":"PROTOBUF","schema":"CgxzY2hlbWEucHJvdG8iAwoBTQ=="}
                GET /subjects/p/versions/latest?format=serialized
                  200 {"subject":"p","version":1,"id":1,"schemaType":"PROTOBUF","schema":"CgxzY2hlbWEucHJvdG8iAwoBTQ=="}
                POST /subjects/p?format=serialized {"schemaType":"PROTOBUF","schema":"message M {}"}
                  200 {"subject":"p","version":1,"id":1,"schemaType":"PROTOBUF","schema":"CgxzY2hlbWEucHJvdG8iAwoBTQ=="}
                POST /subjects/u/versions {USER1}
                  200 {"id":2}
                GET /schemas/ids/2?format=serialized
                  200 {USER1}
                """);
        assertEquals("CgxzY2hlbWEucHJvdG8iAwoBTQ==", text(send("GET", "/schemas/ids/1/schema?format=serialized", "")));
    }

    @Test
    void shouldKeepInheritingTheLevelAfterAnotherSettingChanges() throws Exception {
        play(
                """
                PUT /config {"compatibility":"FULL_TRANSITIVE"}
                  200 {"compatibility":"FULL_TRANSITIVE"}
                PUT /config/s {"normalize":true}
                  200 {"normalize":true}
                GET /config/s
                  200 {"compatibilityLevel":"FULL_TRANSITIVE","normalize":true}
                PUT /config {"compatibility":"NONE"}
                  200 {"compatibility":"NONE"}
                POST /subjects/s/versions {USER1}
                  200 {"id":1}
                POST /subjects/s/versions {OTHER}
                  200 {"id":2}
                """);
    }

    @Test
    void shouldIgnoreTypesOfOlderVersionsUnlessTheLevelIsTransitive() throws Exception {
        play(
                """
                PUT /config {"compatibility":"NONE"}
                  200 {"compatibility":"NONE"}
                POST /subjects/s/versions {"schemaType":"JSON","schema":"{}"}
                  200 {"id":1}
                POST /subjects/s/versions {USER1}
                  200 {"id":2}
                PUT /config {"compatibility":"BACKWARD_TRANSITIVE"}
                  200 {"compatibility":"BACKWARD_TRANSITIVE"}
                POST /compatibility/subjects/s/versions {USER2}
                  200 {"is_compatible":false}
                PUT /config {"compatibility":"BACKWARD"}
                  200 {"compatibility":"BACKWARD"}
                POST /subjects/s/versions {USER2}
                  200 {"id":3}
                """);
    }

    @Test
    void shouldNotImportOverAVersionWithAnotherId() throws Exception {
        play(
                """
                PUT /mode {"mode":"IMPORT"}
                  200 {"mode":"IMPORT"}
                POST /subjects/s/versions {USER1,"id":5,"version":1}
                  200 {"id":5}
                POST /subjects/s/versions {USER2,"id":6,"version":1}
                  422 {"error_code":42205,"message":"Version 1 of subject s has the id 5. Delete it permanently, or import another version."}
                GET /schemas/ids/5
                  200 {USER1}
                """);
    }

    @Test
    void shouldFindSchemasThatAnotherRegistryHasFormatted() throws Exception {
        stored("p", 1, 7, "PROTOBUF", "message M {\n}\n");

        play(
                """
                POST /subjects/p {"schemaType":"PROTOBUF","schema":"message M{}"}
                  200 {"subject":"p","version":1,"id":7,"schemaType":"PROTOBUF","schema":"message M {\\n}\\n"}
                POST /subjects/p/versions {"schemaType":"PROTOBUF","schema":"message M{}"}
                  200 {"id":7}
                GET /subjects/p/versions
                  200 [1]
                """);
    }

    @Test
    void shouldNotRemoveAReferencedVersionForAnImport() throws Exception {
        play(
                """
                POST /subjects/:.x:p/versions {"schema":"{`type`:`fixed`,`name`:`P`,`size`:1}"}
                  200 {"id":1}
                POST /subjects/:.x:s/versions {"schema":"[`P`]","references":[{"name":"P","subject":"p","version":1}]}
                  200 {"id":2}
                DELETE /subjects/:.x:s
                  200 [1]
                DELETE /subjects/:.x:p
                  200 [1]
                PUT /mode/:.x:p {"mode":"IMPORT"}
                  422 ...{"error_code":42206}
                PUT /mode/:.x: {"mode":"IMPORT"}
                  200 {"mode":"IMPORT"}
                """);
    }

    @Test
    void shouldClearAModeOnARequestWithoutOne() throws Exception {
        play(
                """
                PUT /mode {"mode":"READONLY"}
                  200 {"mode":"READONLY"}
                PUT /mode/m {"mode":"IMPORT"}
                  200 {"mode":"IMPORT"}
                PUT /mode/m {"mode":""}
                  422 ...{"error_code":42204}
                PUT /mode/m {"Mode":"READONLY"}
                  422 ...{"error_code":42204}
                PUT /mode/m {"mode":null}
                  200 {"mode":null}
                GET /mode/m
                  404 ...{"error_code":40409}
                PUT /mode {}
                  200 {}
                GET /mode
                  200 {"mode":"READWRITE"}
                """);
    }

    @Test
    void shouldShowTheGlobalOverrideAsTheModeOfEverySubject() throws Exception {
        play(
                """
                PUT /mode/own {"mode":"READWRITE"}
                  200 ...{}
                PUT /mode {"mode":"READONLY_OVERRIDE"}
                  200 ...{}
                GET /mode/own
                  200 {"mode":"READONLY_OVERRIDE"}
                GET /mode/other
                  200 {"mode":"READONLY_OVERRIDE"}
                DELETE /mode
                  200 ...{}
                GET /mode/own
                  200 {"mode":"READWRITE"}
                """);
    }
}
