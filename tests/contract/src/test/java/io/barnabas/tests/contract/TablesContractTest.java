package io.barnabas.tests.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.RetriableException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares our tables of APIs and errors with Kafka's. */
class TablesContractTest {
    private static final int LINE_CHARS = 120;

    /** The words that we keep where Kafka's first sentence is longer than a line. Empty if the whole text is ours. */
    private static final Map<Errors, String> OPENINGS = Map.of(
            Errors.CORRUPT_MESSAGE, "This message has failed its CRC checksum",
            Errors.INCONSISTENT_GROUP_PROTOCOL, "The group member's supported protocols are incompatible",
            Errors.INVALID_SESSION_TIMEOUT, "The session timeout is not within the range allowed by the broker",
            Errors.INVALID_TRANSACTION_TIMEOUT, "The transaction timeout is larger than the maximum value allowed",
            Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, "Delegation Token requests are not allowed",
            Errors.OFFSET_NOT_AVAILABLE, "The leader high watermark has not caught up from a recent leader election",
            Errors.FENCED_INSTANCE_ID, "The broker rejected this static consumer",
            Errors.INVALID_REQUEST, "",
            Errors.TRANSACTION_COORDINATOR_FENCED, "",
            Errors.UNKNOWN_PRODUCER_ID, "");

    @ParameterizedTest
    @MethodSource("io.barnabas.tests.contract.Release#apis")
    void shouldSayTheSameOfEachApi(ApiKeys api) {
        // Given
        var theirs = org.apache.kafka.common.protocol.ApiKeys.valueOf(api.name());

        // Then
        assertEquals(theirs.id, api.id);
        assertEquals(theirs.name, api.name);
        assertEquals(theirs.clusterAction, api.clusterAction);
        assertEquals(theirs.oldestVersion(), api.oldestVersion());
        assertEquals(theirs.latestVersion(), Release.newestVersion(ApiMessages.newRequest(api)));
        assertEquals(theirs.messageType.latestVersionUnstable(), api.messageType.latestVersionUnstable());
        assertEquals(theirs.messageType.listeners().toString(), sorted(api));
        for (short version = -1; version <= api.latestVersion() + 1; version++) {
            assertEquals(theirs.isVersionDeprecated(version), api.isVersionDeprecated(version));
        }
        assertEquals(api, ApiKeys.forId(api.id));
        assertEquals(api.id, ApiMessages.newRequest(api).apiKey());
        assertEquals(api.id, ApiMessages.newResponse(api).apiKey());
    }

    /** {@code kafka-clients.sh --outdated} relies on it. The marks of Kafka 3.9 have changed between its releases. */
    @ParameterizedTest
    @MethodSource("apisOfClients")
    void shouldDeprecateExactlyTheVersionsThatKafka4Refuses(ApiKeys api) {
        var theirs = org.apache.kafka.common.protocol.ApiKeys.forId(api.id);

        for (short version = api.oldestVersion(); version <= api.latestVersion(); version++) {
            // Not the range in ApiVersions, where Kafka 4 still has Produce 0 to 2.
            boolean refused = Release.IS_KAFKA_4
                    ? version < theirs.messageType.lowestSupportedVersion()
                    : theirs.isVersionDeprecated(version);
            assertEquals(refused, api.isVersionDeprecated(version), "version " + version);
        }
    }

    static Stream<ApiKeys> apisOfClients() {
        return ApiKeys.zkBrokerApis().stream().filter(api -> !api.clusterAction);
    }

    private static String sorted(ApiKeys api) {
        return api.messageType.listeners().stream().sorted().toList().toString();
    }

    @ParameterizedTest
    @MethodSource("io.barnabas.tests.contract.Release#errors")
    void shouldSayTheSameOfEachError(Errors error) {
        // Given
        var theirs = org.apache.kafka.common.protocol.Errors.valueOf(error.name());

        // Then
        assertEquals(theirs.code(), error.code());
        assertEquals(error, Errors.forCode(error.code()));
        if (error == Errors.NONE) {
            assertNull(error.exceptionName());
        } else {
            assertEquals(theirs.exceptionName(), error.exceptionName());
            assertEquals(theirs.exception() instanceof RetriableException, error.retriable());
            assertEquals(error, Errors.forException(new IllegalStateException(error.exception("why"))));
        }
    }

    @ParameterizedTest
    @MethodSource("io.barnabas.tests.contract.Release#errors")
    void shouldKeepTheFirstSentenceOfEachErrorIfItIsShort(Errors error) {
        // Given
        String theirs =
                org.apache.kafka.common.protocol.Errors.valueOf(error.name()).message();
        String sentence = theirs.split("(?<=\\.) ")[0];
        String kept = sentence.length() <= LINE_CHARS ? sentence : OPENINGS.get(error);

        // Then
        if (kept.equals(theirs)) {
            assertEquals(theirs, error.message());
        } else {
            assertTrue(theirs.startsWith(kept), theirs);
            assertTrue(error.message().startsWith(kept), error.message());
        }
    }

    @Test
    void shouldTakeCodesOfTheFutureForUnknownErrors() {
        assertEquals(Errors.UNKNOWN_SERVER_ERROR, Errors.forCode((short) 9_999));
        assertEquals(Errors.UNKNOWN_SERVER_ERROR, Errors.forCode((short) 130));
        assertEquals(Errors.UNKNOWN_SERVER_ERROR, Errors.forCode(Short.MIN_VALUE));
        assertEquals(Errors.UNKNOWN_SERVER_ERROR, Errors.forException(new IllegalStateException()));
    }
}
