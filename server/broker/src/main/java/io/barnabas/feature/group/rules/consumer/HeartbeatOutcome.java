package io.barnabas.feature.group.rules.consumer;

import io.barnabas.common.message.ConsumerGroupHeartbeatResponseData;
import io.barnabas.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The result of a ConsumerGroupHeartbeat in the shard.
 *
 * @param regexToResolve the member's regular expression, if the caller should find its topics with the member's permissions
 */
public record HeartbeatOutcome(ConsumerGroupHeartbeatResponseData response, @Nullable String regexToResolve) {
    public static HeartbeatOutcome failed(Errors error, @Nullable String message) {
        return new HeartbeatOutcome(
                new ConsumerGroupHeartbeatResponseData()
                        .setErrorCode(error.code())
                        .setErrorMessage(message),
                null);
    }
}
