package io.barnabas.clients;

import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.RequestHeader;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.common.security.ClientSecurity;
import io.barnabas.common.security.sasl.SaslClientAuthenticator;
import io.barnabas.common.security.sasl.SaslLogin;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;

/**
 * A connection to one address that sends one request at a time and never retries. Diagnostic tools use it to see
 * failures as they are. Other clients use {@link NetworkClient}.
 */
public final class DirectConnection implements Closeable {
    private static final int MAX_OLDER_VERSIONS_TRIED = 1;

    private Socket socket;
    private ReadableByteChannel in;
    private final FrameReader frames = new FrameReader();
    private final String clientId;
    private NodeVersions versions;
    private int correlationId;

    private DirectConnection(Socket socket, String clientId) throws IOException {
        this.socket = socket;
        this.in = Channels.newChannel(socket.getInputStream());
        this.clientId = clientId;
    }

    /**
     * Connects.
     *
     * @param timeoutMs how long connecting may take, and later each part of an answer, in ms
     * @throws IOException when there is no answer; {@link java.net.SocketTimeoutException} after the time-out
     */
    public static DirectConnection open(InetSocketAddress address, int timeoutMs, String clientId) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(address, timeoutMs);
            socket.setSoTimeout(timeoutMs);
            socket.setTcpNoDelay(true);
            return new DirectConnection(socket, clientId);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /**
     * Encrypts the connection from now on, if the client's settings say so. The next request starts the handshake, and
     * throws an {@link javax.net.ssl.SSLException} if one side refuses the other.
     *
     * @param host the name of the node: its certificate must be for it
     */
    public void protect(ClientSecurity security, String host) throws IOException {
        socket = security.protect(socket, host);
        in = Channels.newChannel(socket.getInputStream());
    }

    /**
     * Logs in with SASL. Call it after {@link #negotiate}.
     *
     * @throws io.barnabas.common.protocol.ApiException if the node refuses the login
     */
    public void logIn(SaslLogin login, String host) throws IOException {
        SaslClientAuthenticator authenticator = new SaslClientAuthenticator(login.newClient(host));
        ApiMessage request = authenticator.handshake();
        while (request != null) {
            ApiKeys api = ApiKeys.forId(request.apiKey());
            request = authenticator.next(sendRequest(api, request, ApiMessages.newResponse(api)));
        }
    }

    /**
     * Asks for the node's API versions. This must be the first request, because {@link #sendRequest} needs the answer.
     *
     * @return the Fetch versions that the node and this client share; a controller has none
     * @throws EOFException when the node closes the connection
     * @throws SchemaException when the answer is not an ApiVersions response
     */
    public VersionRange negotiate() throws IOException {
        short version = Negotiation.newest();
        for (int olderTried = 0; olderTried <= MAX_OLDER_VERSIONS_TRIED; olderTried++) {
            RequestHeader header = new RequestHeader(ApiKeys.API_VERSIONS, version, ++correlationId, clientId);
            Negotiation.Outcome outcome = Negotiation.read(exchange(header, Negotiation.request(version)), header);
            if (outcome.versions() != null) {
                versions = outcome.versions();
                return versions.common(ApiKeys.FETCH, VersionRange.of(ApiKeys.FETCH));
            }
            version = outcome.retryVersion();
        }
        throw new SchemaException(ApiVersionsResponseData.class.getSimpleName() + " in no version both sides know");
    }

    /**
     * Sends a request in the newest version that both sides support.
     *
     * @param into an empty answer to read into
     * @throws EOFException when the node closes the connection
     * @throws io.barnabas.common.protocol.ApiException UNSUPPORTED_VERSION when there is no common version
     */
    public <T extends ApiMessage> T sendRequest(ApiKeys api, ApiMessage request, T into) throws IOException {
        VersionRange common = versions.common(api, VersionRange.of(api));
        if (common.isEmpty()) {
            throw Errors.UNSUPPORTED_VERSION.exception("The node does not serve " + api);
        }
        RequestHeader header = new RequestHeader(api, common.max(), ++correlationId, clientId);
        ResponseReader.read(exchange(header, request), header, into);
        return into;
    }

    private ByteBuffer exchange(RequestHeader header, ApiMessage body) throws IOException {
        for (ByteBuffer part : FrameWriter.frame(header, body)) {
            byte[] bytes = new byte[part.remaining()];
            part.get(bytes);
            socket.getOutputStream().write(bytes);
        }
        while (true) {
            ByteBuffer frame = frames.read(in);
            if (frame != null) {
                return frame;
            }
            if (frames.isClosed()) {
                throw new EOFException("The node closed the connection without an answer");
            }
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
