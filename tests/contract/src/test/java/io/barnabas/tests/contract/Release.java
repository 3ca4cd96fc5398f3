package io.barnabas.tests.contract;

import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import java.util.List;
import java.util.stream.Stream;

/**
 * The release of Apache Kafka on the class path. Our messages come from two releases, so the pom runs their tests twice.
 * Each run checks what we took from its release.
 */
final class Release {
    static final boolean IS_KAFKA_4 =
            Release.class.getResource("/common/message/ListConfigResourcesRequest.json") != null;

    /** The APIs of 3.9 to which we have added one version of Kafka 4. */
    static final List<ApiKeys> WITH_ADDED_VERSION =
            List.of(ApiKeys.PRODUCE, ApiKeys.END_TXN, ApiKeys.TXN_OFFSET_COMMIT, ApiKeys.WRITE_TXN_MARKERS);

    private static final int LAST_ERROR_OF_KAFKA_3 = 127;

    private Release() {}

    /** Whether the API or message class of this name comes from the release. Our private APIs come from none. */
    static boolean defines(String name) {
        return Stream.of(ApiKeys.values()).noneMatch(api -> api.isPrivate() && name.startsWith(api.name))
                && name.matches(".*Share.*|ConsumerGroup.*|ListConfigResources.*|TransactionLogValue") == IS_KAFKA_4;
    }

    /** The newest of our versions of a message that comes from the release which {@link #defines} it. */
    static short newestVersion(ApiMessage ours) {
        boolean added = WITH_ADDED_VERSION.stream()
                .anyMatch(api -> ours.getClass().getSimpleName().startsWith(api.name + "Re"));
        return (short) (ours.highestSupportedVersion() - (added ? 1 : 0));
    }

    static List<ApiKeys> apis() {
        return Stream.of(ApiKeys.values()).filter(api -> defines(api.name)).toList();
    }

    static List<Errors> errors() {
        return Stream.of(Errors.values())
                .filter(error -> error.code() > LAST_ERROR_OF_KAFKA_3 == IS_KAFKA_4)
                .toList();
    }
}
