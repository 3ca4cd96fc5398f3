package io.barnabas.tests.contract;

import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.protocol.ApiKeys;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Exchanges the versions of Kafka 4 that we have added to messages of 3.9 with Kafka 4's classes. The run with 3.9 has no such case. */
class AddedVersionsContractTest {
    static Stream<ApiKeys> apis() {
        return Release.IS_KAFKA_4 ? Release.WITH_ADDED_VERSION.stream() : Stream.empty();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("apis")
    void shouldWriteAndReadWhatKafka4WritesAndReads(ApiKeys api) {
        for (var message : List.of(ApiMessages.newRequest(api), ApiMessages.newResponse(api))) {
            for (long seed = 1; seed <= 40; seed++) {
                MessageContractTest.exchange(message.getClass(), api.latestVersion(), seed);
            }
        }
    }
}
