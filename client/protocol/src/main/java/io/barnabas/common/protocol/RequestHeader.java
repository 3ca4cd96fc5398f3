package io.barnabas.common.protocol;

/**
 * The header of a request.
 *
 * @param apiKey the API's number as received; it may be unknown
 * @param apiVersion the version of the body
 * @param correlationId an id that the client chooses and the response repeats
 * @param clientId the client's name for itself, or null
 */
public record RequestHeader(short apiKey, short apiVersion, int correlationId, String clientId) {
    private static final String NAME = "RequestHeader";

    /** Creates the header of a request that is about to be sent. */
    public RequestHeader(ApiKeys api, short apiVersion, int correlationId, String clientId) {
        this(api.id, apiVersion, correlationId, clientId);
    }

    /**
     * Reads the header and leaves the reader at the body.
     *
     * <p>The API and its version determine the header's version. For an unknown API only the first three numbers can be read, and
     * {@link #isKnown()} is false.
     *
     * @throws SchemaException when the bytes are not a header
     */
    public static RequestHeader read(MessageReader reader) {
        short apiKey = reader.readShort("RequestHeader.requestApiKey");
        short apiVersion = reader.readShort("RequestHeader.requestApiVersion");
        int correlationId = reader.readInt("RequestHeader.correlationId");
        if (!ApiKeys.hasId(apiKey)) {
            return new RequestHeader(apiKey, apiVersion, correlationId, null);
        }
        short version = ApiKeys.forId(apiKey).requestHeaderVersion(apiVersion);
        // The client id keeps its two-byte length even in version 2: a broker must be able to read the header of an
        // ApiVersions request that is newer than itself.
        String clientId = version >= 1 ? reader.readString("RequestHeader.clientId", false, true) : null;
        if (version >= 2) {
            reader.readUnknownTaggedFields(NAME);
        }
        return new RequestHeader(apiKey, apiVersion, correlationId, clientId);
    }

    /** Appends the header. */
    public void write(MessageWriter writer) {
        short version = api().requestHeaderVersion(apiVersion);
        writer.writeShort(apiKey);
        writer.writeShort(apiVersion);
        writer.writeInt(correlationId);
        if (version >= 1) {
            writer.writeString("RequestHeader.clientId", clientId, false, true);
        }
        if (version >= 2) {
            writer.writeUnknownTaggedFields(null);
        }
    }

    /** Whether the API is one of {@link ApiKeys}. */
    public boolean isKnown() {
        return ApiKeys.hasId(apiKey);
    }

    /**
     * Returns the API of the request.
     *
     * @throws IllegalArgumentException if the API is unknown
     */
    public ApiKeys api() {
        return ApiKeys.forId(apiKey);
    }

    /** The header of the response to this request. */
    public ResponseHeader toResponseHeader() {
        return new ResponseHeader(correlationId, api().responseHeaderVersion(apiVersion));
    }
}
