package io.barnabas.common.security.tls;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/** Connects two TLS engines without a network. */
public final class Handshake {
    private static final int BUFFER_BYTES = 1 << 16;

    private final SSLEngine client;
    private final SSLEngine server;
    private final ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
    private final ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);

    private Handshake(SSLEngine client, SSLEngine server) {
        this.client = client;
        this.server = server;
    }

    /** @throws SSLException if one side refuses the other */
    public static void between(SSLEngine client, SSLEngine server) throws SSLException {
        client.beginHandshake();
        server.beginHandshake();
        Handshake handshake = new Handshake(client, server);
        while (handshake.isUnfinished()) {
            step(client, handshake.toClient, handshake.toServer);
            step(server, handshake.toServer, handshake.toClient);
        }
    }

    private boolean isUnfinished() {
        return client.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING
                || server.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING
                || toServer.position() > 0
                || toClient.position() > 0;
    }

    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), out);
                default -> {
                    // Also without input, because BoringSSL notices the end of the handshake only with the next call.
                    in.flip();
                    int consumed =
                            engine.unwrap(in, ByteBuffer.allocate(BUFFER_BYTES)).bytesConsumed();
                    in.compact();
                    if (consumed == 0) {
                        return;
                    }
                }
            }
        }
    }
}
