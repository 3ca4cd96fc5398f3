package io.barnabas.server.handler;

import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.MessageReader;

/**
 * Serves one Kafka API. ApiVersions advertises its range of versions, and the dispatcher accepts only those.
 *
 * <p>{@link #handle} runs on a network thread, or on a plugin's thread instead, and must not block. It asks the authorizer before it
 * changes anything, because a plugin that fails ends it with an exception. It ends, at once or later and from any thread, in
 * exactly one call of {@link RequestContext#respond}, {@link RequestContext#noResponse} or {@link RequestContext#fail}.
 * An exception thrown out of it counts as {@code fail}.
 *
 * @param <Q> the generated class of this API's requests
 */
public interface RequestHandler<Q extends ApiMessage> {
    /** The size limit of a request, unless the heap allows more. Unlike records, its fields become much larger objects. */
    int DEFAULT_MAX_REQUEST_BYTES = 8 * 1024 * 1024;

    /** The most array elements in a message between brokers. For other requests the heap decides. */
    int MAX_CLUSTER_REQUEST_ELEMENTS = 10_000_000;

    /** The API served. */
    ApiKeys apiKey();

    /** The oldest version served. */
    default short minVersion() {
        return 0;
    }

    /** The newest version served. Each handler states it, so that a newer specification advertises nothing by itself. */
    short maxVersion();

    /**
     * Whether the connection's next request may start as soon as {@link #handle} has returned, before this one is answered.
     * Return true only if the handler fixes the order of its effects before it returns. Responses are still sent in the order of
     * the requests.
     */
    default boolean pipelined(Q request) {
        return false;
    }

    /**
     * Whether the decoded request points into the bytes that came in (records, zero-copy fields), so that they must be
     * kept until the request is answered or {@link RequestContext#releaseRequest} is called. When false they are freed
     * before {@link #handle} is called.
     */
    default boolean keepsRequestBuffer() {
        return apiKey() == ApiKeys.PRODUCE;
    }

    /**
     * The maximum size of a request of this API in bytes, including the header. {@code socket.request.max.bytes}
     * applies, too.
     */
    default int maxRequestBytes() {
        boolean large = apiKey() == ApiKeys.PRODUCE || apiKey().clusterAction;
        return large ? Integer.MAX_VALUE : DEFAULT_MAX_REQUEST_BYTES;
    }

    /**
     * An estimate of the heap for one array element of a request, with its copies in the handler and in the response. Numbers count
     * half. It limits the size of a request.
     */
    default int heapPerElement() {
        return MessageReader.HEAP_PER_ELEMENT;
    }

    /**
     * An estimate of the heap for the parts of a response that do not correspond to elements of the request. The request waits
     * until its user has that much.
     */
    default long responseHeapBytes(Q request) {
        return 0;
    }

    /**
     * An upper estimate of the encoded response in bytes, if a small request can ask for megabytes. The request waits until its user has
     * that much room for unread responses. Without an estimate, a response that finds no room closes its connection.
     */
    default long responseBytes(Q request) {
        return 0;
    }

    /**
     * Serves one request.
     *
     * @param context the client, and the methods that end the request
     */
    void handle(RequestContext context, Q request);

    /**
     * Returns the response to a request that failed as a whole. The error is in one field, or in every requested item.
     *
     * @param version the version the response is written in
     * @param message sent where the response has room for one; may be null
     * @return null when there is no such response (Produce with acks=0). The caller then closes the connection
     */
    ApiMessage errorResponse(Q request, short version, Errors error, String message);

    /** Whether an {@link #errorResponse} may replace a response that cannot be written. Otherwise the connection is closed. */
    default boolean mayReplaceResponse() {
        return true;
    }

    /** {@link #errorResponse} as a function, for handlers that serve several APIs. */
    @FunctionalInterface
    interface ErrorResponse<Q> {
        ApiMessage of(Q request, short version, Errors error, String message);
    }
}
