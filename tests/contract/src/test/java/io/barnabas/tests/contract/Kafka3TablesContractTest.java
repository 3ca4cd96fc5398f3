package io.barnabas.tests.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.AppInfo;
import io.barnabas.common.protocol.ApiKeys;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.AppInfoParser;
import org.junit.jupiter.api.Test;

/** Checks that our tables have everything of the release that is our contract. */
class Kafka3TablesContractTest {
    /** The commands and the broker print this version and commit id. */
    @Test
    void shouldNameTheReleaseThatTheyAreComparedWith() {
        assertEquals(AppInfoParser.getVersion(), AppInfo.KAFKA_VERSION);
        assertEquals(AppInfoParser.getCommitId(), AppInfo.KAFKA_COMMIT);
    }

    @Test
    void shouldHaveTheSameApis() {
        for (var theirs : org.apache.kafka.common.protocol.ApiKeys.values()) {
            assertTrue(ApiKeys.hasId(theirs.id), theirs.name);
        }
        assertEquals(
                org.apache.kafka.common.protocol.ApiKeys.zkBrokerApis().stream()
                        .map(Enum::name)
                        .collect(Collectors.toSet()),
                ApiKeys.zkBrokerApis().stream().map(Enum::name).collect(Collectors.toSet()));
    }

    @Test
    void shouldHaveTheSameErrors() {
        assertEquals(
                Stream.of(org.apache.kafka.common.protocol.Errors.values())
                        .map(Enum::name)
                        .toList(),
                Release.errors().stream().map(Enum::name).toList());
    }
}
