package io.barnabas.server.network;

import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.server.security.listener.ListenerSecurity.LoginLimits;
import io.barnabas.server.security.sasl.SaslServerAuthenticator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;

/**
 * Holds back requests of a client that is not logged in. Only ApiVersions and the requests of the login pass. It also serves
 * the old forms of a login: tokens without a header after SaslHandshake 0, and GSSAPI tokens of clients of Kafka 0.9 that
 * send no handshake. Used on the connection's event loop.
 */
final class LoginGate {
    private static final String GSSAPI = "GSSAPI";
    /** The first byte of a GSSAPI token (RFC 2743, section 3.1). As the begin of an API key it would be unknown. */
    private static final byte GSSAPI_TAG = 0x60;

    private static final int MIN_HEADER_BYTES = 8;

    private final SaslServerAuthenticator login;
    private final LoginLimits limits;
    private final Connection connection;
    private final Channel channel;
    private boolean withoutHeaders;
    private boolean busy;
    private int countedLogins;

    LoginGate(SaslServerAuthenticator login, LoginLimits limits, Connection connection, Channel channel) {
        this.login = login;
        this.limits = limits;
        this.connection = connection;
        this.channel = channel;
    }

    SaslServerAuthenticator login() {
        return login;
    }

    /** Whether a token is being evaluated or was refused. The next frame has to wait. */
    boolean isBusy() {
        return busy;
    }

    /**
     * Counts a login that has succeeded since the last call.
     *
     * @param canRepeat whether the client's form of the login lets it log in again
     */
    void countLogin(boolean canRepeat) {
        if (login.successes() != countedLogins) {
            countedLogins = login.successes();
            if (login.isRepeated()) {
                connection.metrics().onRepeatedLogin(login.lastDurationNs());
            } else {
                connection.metrics().onLogin(canRepeat);
            }
        }
    }

    /** Refuses frames of clients without a login that are too large. */
    void checkSize(int frameBytes) {
        if (!login.isComplete() && frameBytes > limits.maxReceiveBytes()) {
            throw new LoginFailedException("Failing SASL authentication due to invalid receive size");
        }
    }

    /**
     * Decides about the next frame.
     *
     * @return whether the frame was a token without a header. It belongs to this gate then, and to the caller otherwise
     * @throws LoginFailedException if the frame is not allowed
     */
    boolean takes(ByteBuf frame) {
        if (login.isComplete() && !login.isExpired()) {
            return false;
        }
        checkSize(frame.readableBytes());
        if (isOldGssapi(frame) && login.choose(GSSAPI)) {
            withoutHeaders = true;
        }
        if (withoutHeaders && login.isExchanging()) {
            evaluate(frame);
            return true;
        }
        throwIfNotAllowed(frame);
        return false;
    }

    private boolean isOldGssapi(ByteBuf frame) {
        boolean first = !login.isExchanging() && !login.isComplete();
        return first
                && frame.isReadable()
                && frame.getByte(frame.readerIndex()) == GSSAPI_TAG
                && login.servers().names().contains(GSSAPI);
    }

    private void throwIfNotAllowed(ByteBuf frame) {
        if (frame.readableBytes() < MIN_HEADER_BYTES) {
            throw new LoginFailedException("Invalid request during SASL handshake.");
        }
        short api = frame.getShort(frame.readerIndex());
        if (login.isComplete() && api != ApiKeys.SASL_HANDSHAKE.id) {
            throw new LoginFailedException("The login has expired, and the client did not log in again");
        }
        if (api == ApiKeys.SASL_HANDSHAKE.id) {
            withoutHeaders = frame.getShort(frame.readerIndex() + Short.BYTES) == 0;
        } else if (api != ApiKeys.API_VERSIONS.id && api != ApiKeys.SASL_AUTHENTICATE.id) {
            String name = ApiKeys.hasId(api) ? ApiKeys.forId(api).name() : "with the unknown API key " + api;
            throw new LoginFailedException("Unexpected Kafka request of type " + name + " during SASL handshake.");
        }
    }

    private void evaluate(ByteBuf frame) {
        byte[] token = new byte[frame.readableBytes()];
        frame.readBytes(token);
        frame.release();
        busy = true;
        login.evaluate(token, channel.eventLoop(), step -> {
            if (step.refusal() == null) {
                busy = false;
                // GSSAPI ends without a message. The client would take an empty one for its first response.
                if (step.token() != null) {
                    channel.writeAndFlush(Unpooled.buffer(Integer.BYTES + step.token().length)
                            .writeInt(step.token().length)
                            .writeBytes(step.token()));
                }
                connection.onTokenEvaluated();
            } else {
                // This form of the protocol has no response for it.
                connection.refuseLogin(step.refusal(), connection::close);
            }
        });
    }
}
