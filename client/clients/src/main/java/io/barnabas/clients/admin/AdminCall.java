package io.barnabas.clients.admin;

import io.barnabas.clients.ClientRequest;
import io.barnabas.clients.VersionRange;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One request of the admin client. It is retried until it succeeds, fails permanently or times out. */
final class AdminCall {
    /**
     * The request of a call.
     *
     * @param body makes the request in a version
     * @param response makes an empty response
     * @param versions the versions in which the request can be sent
     */
    record RequestSpec(
            ApiKeys api, ClientRequest.Body body, Supplier<? extends ApiMessage> response, VersionRange versions) {

        RequestSpec(ApiKeys api, ClientRequest.Body body, Supplier<? extends ApiMessage> response) {
            this(api, body, response, VersionRange.of(api));
        }
    }

    private final String name;
    private final Target target;
    private final RequestSpec request;
    private final Consumer<ApiMessage> onResponse;
    private final Consumer<ApiException> onFailure;
    private int tries;
    private long nextAttemptMs = Long.MIN_VALUE;
    private long deadlineMs;
    private Integer timeoutMs;
    private ApiException lastFailure;
    private Consumer<ApiException> onLost;
    private int missedAtUpdate = -1;

    /**
     * @param onResponse handles the response. If it throws an {@link ApiException}, the call is retried if the error is retriable
     *     and fails otherwise
     * @param onFailure receives the final failure of the call
     */
    AdminCall(
            String name,
            Target target,
            RequestSpec request,
            Consumer<ApiMessage> onResponse,
            Consumer<ApiException> onFailure) {
        this.name = name;
        this.target = target;
        this.request = request;
        this.onResponse = onResponse;
        this.onFailure = onFailure;
    }

    /** Sets the time-out of this call in ms; null for the client's default. */
    AdminCall within(Integer newTimeoutMs) {
        if (newTimeoutMs != null && newTimeoutMs < 0) {
            throw new IllegalArgumentException("A time-out of " + newTimeoutMs + " ms");
        }
        timeoutMs = newTimeoutMs;
        return this;
    }

    /** Sets a handler for a lost connection. The call then is not retried at the same broker. */
    AdminCall setLostHandler(Consumer<ApiException> newOnLost) {
        onLost = newOnLost;
        return this;
    }

    /** Takes over the retry state of an earlier call: the number of attempts, the last failure and the next attempt's time. */
    AdminCall withRetryState(int triesBefore, ApiException why, long newNextAttemptMs) {
        tries = triesBefore;
        lastFailure = why;
        nextAttemptMs = newNextAttemptMs;
        return this;
    }

    /** The time-out of this call in ms. */
    long timeoutMs(long ofClient) {
        return timeoutMs == null ? ofClient : timeoutMs;
    }

    void onResponse(ApiMessage response) {
        onResponse.accept(response);
    }

    void fail(ApiException failure) {
        onFailure.accept(failure);
    }

    /** Handles a lost connection. Returns whether that ends the call. */
    boolean onLost(ApiException failure) {
        if (onLost == null || failure.error() != Errors.NETWORK_EXCEPTION) {
            return false;
        }
        onLost.accept(failure);
        return true;
    }

    /**
     * Records that the broker is unknown.
     *
     * @param metadataUpdates the number of metadata updates so far
     * @return whether older metadata did not have it either
     */
    boolean isMissedTwice(int metadataUpdates) {
        if (missedAtUpdate < 0) {
            missedAtUpdate = metadataUpdates;
        }
        return metadataUpdates > missedAtUpdate;
    }

    void lastFailure(ApiException newLastFailure) {
        lastFailure = newLastFailure;
    }

    /** The failure of the last attempt; null if no attempt has failed. */
    ApiException lastFailure() {
        return lastFailure;
    }

    String name() {
        return name;
    }

    Target target() {
        return target;
    }

    RequestSpec request() {
        return request;
    }

    int tries() {
        return tries;
    }

    void countTry() {
        tries++;
    }

    void deadlineMs(long newDeadlineMs) {
        deadlineMs = newDeadlineMs;
    }

    long deadlineMs() {
        return deadlineMs;
    }

    void nextAttemptMs(long newNextAttemptMs) {
        nextAttemptMs = newNextAttemptMs;
    }

    long nextAttemptMs() {
        return nextAttemptMs;
    }

    @Override
    public String toString() {
        return "Call(callName=" + name + ", deadlineMs=" + deadlineMs + ", tries=" + tries + ", nextAllowedTryMs="
                + Math.max(0, nextAttemptMs) + ")";
    }
}
