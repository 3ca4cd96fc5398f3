package io.barnabas.clients;

import io.barnabas.common.AppInfo;
import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.RequestHeader;
import io.barnabas.common.protocol.SchemaException;
import java.nio.ByteBuffer;

/** Asks a node for its supported versions. This is the first request on every connection (KIP-35, KIP-511). */
public final class Negotiation {
    private static final int ERROR_CODE_AT = Integer.BYTES;

    private Negotiation() {}

    /**
     * The result of a negotiation.
     *
     * @param versions the API versions of the node, or null
     * @param retryVersion the version to ask again in, or -1
     */
    record Outcome(NodeVersions versions, short retryVersion) {}

    static short newest() {
        return VersionRange.of(ApiKeys.API_VERSIONS).max();
    }

    /** Returns an ApiVersions request in that version. From version 3 on, it names this library and its release. */
    public static ApiMessage request(short version) {
        ApiVersionsRequestData request = new ApiVersionsRequestData();
        return version < 3
                ? request
                : request.setClientSoftwareName(ApiKeys.OWN_CLIENT_SOFTWARE)
                        .setClientSoftwareVersion(AppInfo.barnabasVersion());
    }

    /** A node that does not support the request's version answers in version 0, which every client can read. */
    static Outcome read(ByteBuffer frame, RequestHeader request) {
        boolean unsupported = frame.remaining() >= ERROR_CODE_AT + Short.BYTES
                && frame.getShort(frame.position() + ERROR_CODE_AT) == Errors.UNSUPPORTED_VERSION.code();
        MessageReader reader = ResponseReader.reader(frame, request);
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        response.read(reader, unsupported ? 0 : request.apiVersion());
        if (unsupported && request.apiVersion() > 0) {
            return new Outcome(null, (short) Math.min(request.apiVersion() - 1, newestOf(response)));
        }
        if (response.errorCode() != Errors.NONE.code()) {
            throw new SchemaException(
                    "The node refuses to say which versions it speaks: " + Errors.forCode(response.errorCode()));
        }
        return new Outcome(new NodeVersions(response), (short) -1);
    }

    private static short newestOf(ApiVersionsResponseData response) {
        short newest = new NodeVersions(response)
                .common(ApiKeys.API_VERSIONS, VersionRange.of(ApiKeys.API_VERSIONS))
                .max();
        return (short) Math.max(0, newest);
    }
}
