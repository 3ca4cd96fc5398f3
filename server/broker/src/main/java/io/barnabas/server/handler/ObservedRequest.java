package io.barnabas.server.handler;

import io.barnabas.common.protocol.ApiMessage;

/** A completed request and its timing. The phases are in nanoseconds and follow one another without gaps. */
public interface ObservedRequest {
    /** Its header and its client. */
    RequestContext context();

    /** The request. The bytes of its records are released. */
    ApiMessage request();

    /** Size of the request without its header. */
    int bodyBytes();

    /** The response, with the throttle time. Null if there is none. See {@link ApiMessage#errorCodes} for its errors. */
    ApiMessage response();

    /** Size of the response without its length; 0 if none was sent, for example because the connection was closed. */
    int responseBytes();

    /** The time in the queue, from when the request had arrived and earlier requests allowed it to begin. */
    long queuedNs();

    /** The time in the handler, until the request's records were in the logs. */
    long processingNs();

    /** The time spent waiting for the response, for example for replicas or for records. */
    long waitingNs();

    /** The time that the response waited for the responses of earlier requests. */
    long responseQueuedNs();

    /** The time until the response was handed to the socket. */
    long sendingNs();

    /** How long the client's next request has to wait because of a quota, milliseconds. */
    int throttleMs();

    /** The time in an authorizer or a quota callback. It is a part of the processing or of the waiting. */
    default long pluginNs() {
        return 0;
    }

    /** The class that took most of {@link #pluginNs}, or null. */
    default String plugin() {
        return null;
    }

    /** The sum of all phases. The throttle time is not one of them. */
    default long totalNs() {
        return queuedNs() + processingNs() + waitingNs() + responseQueuedNs() + sendingNs();
    }
}
