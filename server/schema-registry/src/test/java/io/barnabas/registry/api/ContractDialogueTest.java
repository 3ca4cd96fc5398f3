package io.barnabas.registry.api;

import org.junit.jupiter.api.Test;

/** Metadata, rules, tags, and the settings of subjects. */
class ContractDialogueTest extends Dialogues {
    @Test
    void shouldSendEverythingButSettingsThroughAnAlias() throws Exception {
        play(
                """
                POST /subjects/:.x:real/versions {USER1}
                  200 {"id":1}
                PUT /config/:.x:other {"alias":"real"}
                  200 {"alias":"real"}
                POST /subjects/:.x:other/versions {OTHER}
                  409 ...{"error_code":409}
                POST /compatibility/subjects/:.x:other/versions/latest {OTHER}
                  200 {"is_compatible":false}
                POST /subjects/:.x:other/versions {USER2}
                  200 {"id":2}
                GET /subjects/:.x:other/versions/latest
                  200 ...{"subject":":.x:real","version":2}
                GET /schemas/ids/1?subject=:.x:other
                  200 {USER1}
                GET /contexts/.x/schemas?aliases=true&limit=1
                  200 [{"subject":":.x:real","version":1,"id":1,USER1,"aliases":[":.x:other"]}]
                PUT /config/:.x:third {"alias":"other"}
                  422 ...{"error_code":422}
                PUT /config/:.x:real {"alias":"third"}
                  422 ...{"error_code":422}
                PUT /config/:.x:other {"alias":null}
                  200 {"alias":null}
                GET /subjects/:.x:other/versions
                  404 ...{"error_code":40401}
                """);
    }

    @Test
    void shouldRefuseSettingsThatWouldHaveNoEffect() throws Exception {
        play(
                """
                PUT /config {"alias":"a"}
                  422 ...{"error_code":422}
                PUT /config/s {"normalize":"yes"}
                  422 ...{"error_code":422}
                PUT /config/s {"validateRules":true}
                  422 {"error_code":422,"message":"The setting validateRules cannot be true: it is not supported"}
                PUT /config/s {"defaultMetadata":{"properties":{"a":{}}}}
                  422 ...{"error_code":422}
                PUT /config/s {"overrideRuleSet":{"domainRules":[{"type":"CEL"}]}}
                  422 ...{"error_code":42210}
                PUT /config/s {"compatibilityLevel":"NONE"}
                  200 {}
                GET /config/s
                  404 ...{"error_code":40408}
                """);
    }

    @Test
    void shouldInheritMetadataBetweenDefaultsAndOverrides() throws Exception {
        play(
                """
                PUT /config {"defaultMetadata":{"properties":{"a":"default","b":"default"}}}
                  200 ...{}
                PUT /config/s {"overrideMetadata":{"properties":{"c":"override"}}}
                  200 ...{}
                POST /subjects/s/versions {USER1,"metadata":{"tags":{"**.id":["PII"]},"properties":{"b":1,"c":1}}}
                  200 ...{"id":1,"version":1,"metadata":MERGED}
                POST /subjects/s/versions {USER1}
                  200 ...{"id":1}
                POST /subjects/s/versions {USER2}
                  200 ...{"id":2,"metadata":MERGED}
                POST /subjects/s/versions {"metadata":{"sensitive":[]}}
                  200 ...{"id":3,USER2,"metadata":{"properties":{"a":"default","b":"default","c":"override"}}}
                POST /subjects/s/versions {USER1}
                  200 ...{"id":1}
                PUT /config/s {"overrideMetadata":{"properties":{"c":"new"}}}
                  200 ...{}
                POST /subjects/s {USER1}
                  200 ...{"id":1}
                POST /subjects/s/versions {USER1}
                  200 ...{"id":4}
                GET /subjects/s/metadata?key=a&value=default&key=b&value=1
                  200 ...{"version":2}
                GET /subjects/s/metadata?key=a&value=other
                  404 ...{"error_code":40403}
                """
                        .replace(
                                "MERGED",
                                "{\"tags\":{\"**.id\":[\"PII\"]},\"properties\":{\"a\":\"default\",\"b\":\"1\",\"c\":\"override\"}}"));
    }

    @Test
    void shouldMergeRulesByName() throws Exception {
        play(
                """
                PUT /config {"defaultRuleSet":{"domainRules":[{"name":"a","type":"OLD"},{"name":"b","type":"CEL"}]}}
                  200 ...{}
                POST /subjects/s/versions {USER1,"ruleSet":{"domainRules":[{"name":"a","type":"NEW"}]}}
                  200 ...{"ruleSet":{"domainRules":[{"name":"b","type":"CEL","disabled":false},{"name":"a","type":"NEW","disabled":false}]}}
                GET /schemas?ruleType=OLD
                  200 []
                DELETE /config
                  200 ...{}
                POST /subjects/s/versions/1/tags {"rulesToRemove":["a","b"],"rulesToMerge":{"domainRules":[{"name":"c","type":"CEL"}]}}
                  200 ...{"version":2,"ruleSet":{"domainRules":[{"name":"c","type":"CEL","disabled":false}]}}
                """);
    }

    @Test
    void shouldCompareOnlyVersionsOfTheSameGroup() throws Exception {
        play(
                """
                PUT /config/s {"compatibilityGroup":"major"}
                  200 {"compatibilityGroup":"major"}
                POST /subjects/s/versions {USER1,"metadata":{"properties":{"major":"1"}}}
                  200 ...{"id":1}
                POST /subjects/s/versions {OTHER}
                  409 ...{"error_code":409}
                POST /subjects/s/versions {OTHER,"metadata":{"properties":{"major":"2"}}}
                  200 ...{"id":2}
                POST /subjects/s/versions {USER2,"metadata":{"properties":{"major":"2"}}}
                  409 ...{"error_code":409}
                POST /subjects/s/versions {USER2,"metadata":{"properties":{"major":"1"}}}
                  200 ...{"id":3}
                """);
    }

    @Test
    void shouldProtectReservedNamesOnlyIfAsked() throws Exception {
        play(
                """
                POST /subjects/s/versions {USER1,"metadata":{"properties":{"confluent:reserved":"mail, age"}}}
                  200 ...{"id":1}
                POST /compatibility/subjects/s/versions {USER2}
                  200 {"is_compatible":true}
                PUT /config/s {"validateFields":true,"compatibility":"NONE"}
                  200 ...{}
                POST /subjects/s/versions {USER2}
                  409 ...{"error_code":409}
                POST /subjects/s/versions {USER2,"metadata":{"properties":{"confluent:reserved":"age"}}}
                  409 ...{"error_code":409}
                POST /subjects/s/versions {"schemaType":"JSON","schema":"{`properties`:{`$$a`:{}}}"}
                  422 ...{"error_code":42201}
                POST /subjects/s/versions {OTHER}
                  200 ...{"id":2}
                """);
    }

    @Test
    void shouldRegisterTheSameSchemaAgainAsANamedVersion() throws Exception {
        play(
                """
                POST /subjects/s/versions {USER1}
                  200 {"id":1}
                POST /subjects/s/versions {USER1,"metadata":{"properties":{"confluent:version":"2"}}}
                  200 ...{"id":2,"version":2}
                POST /subjects/s/versions {USER1,"version":3}
                  200 ...{"id":3,"metadata":{"properties":{"confluent:version":"3"}}}
                POST /subjects/s/versions {USER1,"version":3}
                  422 ...{"error_code":42201}
                POST /subjects/s/versions {USER1,"version":5}
                  422 ...{"error_code":42201}
                POST /subjects/s/versions {USER1,"metadata":{"properties":{"confluent:version":"5"}}}
                  422 ...{"error_code":42201}
                POST /subjects/s {USER1,"metadata":{"properties":{"confluent:version":"1"}}}
                  200 ...{"id":1}
                POST /subjects/s/versions {USER1,"metadata":{"properties":{"confluent:version":"2"}}}
                  200 ...{"id":2}
                POST /subjects/s/versions {USER2}
                  200 ...{"id":4,"metadata":{"properties":{"confluent:version":"4"}}}
                """);
    }

    @Test
    void shouldAddPropagateAndRemoveTags() throws Exception {
        String tag = "{\"schemaEntity\":{\"entityPath\":\"User.%s\",\"entityType\":\"sr_field\"},\"tags\":[\"PII\"]}";
        play(
                """
                POST /subjects/s/versions {USER2,"schemaTagsToAdd":[MAIL]}
                  200 ...{"id":1,"metadata":{"properties":{"confluent:version":"1"}}}
                POST /subjects/s/versions/1/tags {"tagsToAdd":[ID]}
                  200 ...{"id":2,"version":2}
                GET /subjects/s/versions/2?findTags=PII
                  200 ...{"schemaTags":[ID,MAIL]}
                POST /subjects/s/versions {USER1,"propagateSchemaTags":true}
                  200 ...{"id":3}
                GET /schemas/ids/3?findTags=*
                  200 ...{"schemaTags":[ID]}
                POST /subjects/s/versions/3/tags {"tagsToAdd":[MAIL]}
                  422 {"error_code":42201,"message":"The schema has no field User.mail"}
                POST /subjects/s/versions/3/tags {"newVersion":3,"tagsToRemove":[ID]}
                  422 ...{"error_code":42201}
                POST /subjects/s/versions/3/tags {"newVersion":4,"tagsToRemove":[ID]}
                  200 ...{"version":4,USER1}
                """
                        .replace("MAIL", tag.formatted("mail"))
                        .replace("ID", tag.formatted("id")));
    }

    @Test
    void shouldListTheSchemasOfAliasesThatHaveThePrefix() throws Exception {
        play(
                """
                POST /subjects/real/versions {USER1}
                  200 {"id":1}
                POST /subjects/:.x:old/versions {USER2}
                  200 {"id":1}
                PUT /config/older {"alias":"real"}
                  200 ...{}
                PUT /config/ready {"alias":"real"}
                  200 ...{}
                GET /schemas?subjectPrefix=old
                  200 []
                GET /schemas?subjectPrefix=old&aliases=true
                  200 [{REAL,"aliases":["older"]}]
                GET /schemas?subjectPrefix=rea&aliases=true
                  200 [{REAL,"aliases":["ready"]}]
                GET /schemas?subjectPrefix=:*:&aliases=true
                  200 [{"subject":":.x:old","version":1,"id":1,USER2},{REAL,"aliases":["older","ready"]}]
                """
                        .replace("REAL", "\"subject\":\"real\",\"version\":1,\"id\":1,USER1"));
    }

    @Test
    void shouldTreatVersionsWithoutAGroupAsAGroup() throws Exception {
        play(
                """
                POST /subjects/s/versions {USER1}
                  200 {"id":1}
                PUT /config/s {"compatibilityGroup":"major"}
                  200 ...{}
                POST /subjects/s/versions {OTHER,"metadata":{"properties":{"major":"2"}}}
                  200 ...{"id":2}
                POST /subjects/s/versions {OTHER,"metadata":{"properties":{"owner":"ann"}}}
                  409 ...{"error_code":409}
                POST /subjects/s/versions {USER2,"metadata":{}}
                  200 {"id":3}
                """);
    }

    @Test
    void shouldRefuseARuleWhoseModeDoesNotFitItsList() throws Exception {
        play(
                """
                PUT /config {"defaultRuleSet":{"migrationRules":[{RULE,"mode":"READ"}]}}
                  422 ...{"error_code":42210}
                POST /subjects/s/versions {USER1,"ruleSet":{"migrationRules":[{RULE}]}}
                  422 ...{"error_code":42210}
                POST /subjects/s/versions {USER1,"ruleSet":{"domainRules":[{RULE,"mode":"UPGRADE"}]}}
                  422 ...{"error_code":42210}
                POST /subjects/s/versions {USER1,"ruleSet":{"migrationRules":[{RULE,"mode":"UPDOWN"}]}}
                  200 ...{"id":1}
                """
                        .replace("RULE", "\"name\":\"a\",\"type\":\"CEL\""));
    }

    @Test
    void shouldPreferTheVersionWithoutANumberInItsMetadata() throws Exception {
        play(
                """
                POST /subjects/s/versions {USER1}
                  200 {"id":1}
                POST /subjects/s/versions {USER1,"version":2}
                  200 ...{"id":2}
                POST /subjects/s {USER1}
                  200 ...{"version":1}
                POST /subjects/s {"schema":" {`name`:`User`,`type`:`record`,`fields`:[{`name`:`id`,`type`:`long`}]}"}
                  200 ...{"version":1}
                DELETE /subjects/s/versions/1
                  200 1
                POST /subjects/s {USER1}
                  200 ...{"version":2}
                """);
    }

    @Test
    void shouldMakeASchemaTheLatestForVersionMinusOne() throws Exception {
        play(
                """
                POST /subjects/s/versions {USER1}
                  200 {"id":1}
                POST /subjects/s/versions {USER1,"version":-1}
                  200 {"id":1}
                POST /subjects/s/versions {USER2,"metadata":{"properties":{"k":"v"}}}
                  200 ...{"id":2}
                POST /subjects/s/versions {USER2,"version":-1}
                  200 ...{"version":3,"metadata":{"properties":{"confluent:version":"3","k":"v"}}}
                POST /subjects/s/versions {USER1,"version":-1}
                  200 ...{"version":4}
                POST /subjects/s/versions {USER1,"version":-1}
                  200 ...{"version":4}
                """);
    }

    @Test
    void shouldAlwaysAddAVersionIfTheMetadataHasANumberBelowOne() throws Exception {
        play(
                """
                POST /subjects/s/versions {USER1}
                  200 {"id":1}
                POST /subjects/s/versions {USER1,"metadata":{"properties":{"confluent:version":"0"}}}
                  200 ...{"id":2,"metadata":{"properties":{"confluent:version":"2"}}}
                POST /subjects/s/versions {USER1,"metadata":{"properties":{"confluent:version":"-1"}}}
                  200 ...{"id":3,"metadata":{"properties":{"confluent:version":"3"}}}
                """);
    }
}
