package io.barnabas.clients.admin;

/**
 * Options of a call that has only a time limit.
 *
 * @param timeoutMs when to give up, in ms, 0 or more; null for {@code default.api.timeout.ms}
 */
public record CallOptions(Integer timeoutMs) {
    public static final CallOptions DEFAULT = new CallOptions();

    public CallOptions() {
        this(null);
    }
}
