package io.barnabas.tests.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.requests.AbstractResponse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the errors of responses that the broker counts with those that Apache Kafka counts. */
class ErrorCodesContractTest {
    private static final int ROUNDS = 20;

    /** Apache's classes do not accept any combination of values in these responses. */
    private static final Set<ApiKeys> NOT_RANDOM =
            Set.of(ApiKeys.OFFSET_FETCH, ApiKeys.DESCRIBE_ACLS, ApiKeys.ALTER_CONFIGS);

    /** Apache counts a top-level error of these responses once for each part, or not at all. We count it once. */
    private static final Set<ApiKeys> DIFFERENT = Set.of(
            ApiKeys.LEADER_AND_ISR,
            ApiKeys.STOP_REPLICA,
            ApiKeys.FIND_COORDINATOR,
            ApiKeys.ADD_PARTITIONS_TO_TXN,
            ApiKeys.DELETE_ACLS,
            ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS);

    static Stream<ApiKeys> apis() {
        return ApiKeys.zkBrokerApis().stream().filter(api -> !NOT_RANDOM.contains(api) && !DIFFERENT.contains(api));
    }

    /** Kafka 3.9 does not know the errors that we have from Kafka 4. */
    private static String nameInRelease(Errors error) {
        return (Release.errors().contains(error) ? error : Errors.UNKNOWN_SERVER_ERROR).name();
    }

    @ParameterizedTest
    @MethodSource("apis")
    void shouldCountTheErrorsThatKafkaCounts(ApiKeys api) {
        for (int round = 0; round < ROUNDS; round++) {
            // Given
            short version =
                    org.apache.kafka.common.protocol.ApiKeys.forId(api.id).latestVersion(true);
            Class<?> type = ApiMessages.newResponse(api).getClass();
            ApiMessage response =
                    new RandomMessages(round).fill(OurMessages.create(type), KafkaMessages.schema(type, version));
            AbstractResponse theirs = AbstractResponse.parseResponse(
                    org.apache.kafka.common.protocol.ApiKeys.forId(api.id),
                    ByteBuffer.wrap(OurMessages.write(response, version)),
                    version);

            // When
            Map<String, Integer> counted = new TreeMap<>();
            response.errorCodes(
                    version, code -> counted.merge(nameInRelease(Errors.forCode((short) code)), 1, Integer::sum));

            // Then
            Map<String, Integer> expected = new TreeMap<>();
            theirs.errorCounts().forEach((error, count) -> expected.put(error.name(), count));
            assertEquals(expected, counted, response::toString);
        }
    }
}
