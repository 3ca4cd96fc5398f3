package io.barnabas.clients;

import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.RequestHeader;
import io.barnabas.common.security.sasl.SaslClientAuthenticator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** Makes new connections ready for requests: it asks for the API versions of the node, and then logs in with SASL. */
final class ConnectionSetup implements Logins.Connector, AutoCloseable {
    /**
     * The correlation id of all requests of a login, of which each connection has one at a time. Kafka's clients do not
     * count them either, so that log lines name the same ids.
     */
    private static final int LOGIN_CORRELATION_ID = Integer.MAX_VALUE;

    /** Receives the outcome of a connection's setup. */
    interface Listener {
        void onReady(Connection connection);

        void onLost(Connection connection);

        void onRefused(Connection connection, ApiException failure);

        /** See {@link Logins.Connector#onUnavailable}. The connection may be closed already. */
        void onUnavailable(Connection connection, String reason);
    }

    private final ClientSettings settings;
    private final IntSupplier correlationIds;
    private final LongSupplier clockMs;
    private final Listener listener;
    /** Null without SASL. */
    private final Logins logins;

    /** @param wakeup ends the wait of the client's thread, which then calls {@link #runFinished} */
    ConnectionSetup(
            ClientSettings settings,
            IntSupplier correlationIds,
            LongSupplier clockMs,
            Runnable wakeup,
            Listener listener) {
        this.settings = settings;
        this.correlationIds = correlationIds;
        this.clockMs = clockMs;
        this.listener = listener;
        this.logins = settings.security().login() == null
                ? null
                : new Logins(settings.security().login(), this, clockMs, wakeup);
    }

    /** Starts the setup of an open connection. */
    void begin(Connection connection) throws IOException {
        negotiate(connection, Negotiation.newest());
    }

    private void negotiate(Connection connection, short version) throws IOException {
        RequestHeader header =
                new RequestHeader(ApiKeys.API_VERSIONS, version, correlationIds.getAsInt(), settings.clientId());
        send(connection, header, Negotiation.request(version));
    }

    private static void send(Connection connection, RequestHeader header, ApiMessage request) throws IOException {
        // The deadline of the whole setup applies.
        connection.send(FrameWriter.frame(header, request), new InFlightRequest(null, header, Long.MAX_VALUE));
    }

    /** Handles the response to an ApiVersions or SASL request. */
    void onResponse(Connection connection, RequestHeader header, ByteBuffer frame) throws IOException {
        if (header.api() != ApiKeys.API_VERSIONS) {
            ApiMessage response = ResponseReader.read(frame, header, ApiMessages.newResponse(header.api()));
            connection.onResponded();
            logins.onResponse(connection, response);
            return;
        }
        Negotiation.Outcome outcome = Negotiation.read(frame, header);
        connection.onResponded();
        if (outcome.retryVersion() >= 0) {
            negotiate(connection, outcome.retryVersion());
            return;
        }
        connection.negotiated(outcome.versions());
        if (logins == null) {
            connection.ready(Long.MAX_VALUE);
            listener.onReady(connection);
        } else {
            logins.start(connection, connection.startedMs() + settings.connectTimeoutMs());
        }
    }

    /** Re-authenticates if the session is about to end (KIP-368). Returns whether requests must wait for that. */
    boolean maybeReauthenticate(Connection connection) {
        if (logins == null || !connection.isLoginDue(clockMs.getAsLong())) {
            return false;
        }
        logins.start(connection, clockMs.getAsLong() + settings.requestTimeoutMs());
        return true;
    }

    /** Continues logins that have waited for other servers. */
    void runFinished() {
        if (logins != null) {
            logins.runFinished();
        }
    }

    @Override
    public void send(Connection connection, ApiMessage request) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        VersionRange common = connection
                .versions()
                .common(api, VersionRange.of(api).upTo(SaslClientAuthenticator.AUTHENTICATE_VERSION));
        if (common.isEmpty()) {
            onRefused(connection, Errors.UNSUPPORTED_VERSION.exception("The node does not serve " + api));
            return;
        }
        try {
            send(connection, new RequestHeader(api, common.max(), LOGIN_CORRELATION_ID, settings.clientId()), request);
        } catch (IOException e) {
            listener.onLost(connection);
        }
    }

    @Override
    public void onLoggedIn(Connection connection) {
        listener.onReady(connection);
    }

    @Override
    public void onRefused(Connection connection, ApiException failure) {
        listener.onRefused(connection, failure);
    }

    @Override
    public void onUnavailable(Connection connection, String reason) {
        listener.onUnavailable(connection, reason);
    }

    @Override
    public void close() {
        if (logins != null) {
            logins.close();
        }
    }
}
