package io.barnabas.common.protocol;

/** A response with a throttle time (KIP-219). */
public interface ThrottledResponse extends ApiMessage {
    /** The throttle time in milliseconds; 0 when the client is within its quotas. */
    int throttleTimeMs();

    /** Sets {@link #throttleTimeMs}. */
    ThrottledResponse setThrottleTimeMs(int value);
}
