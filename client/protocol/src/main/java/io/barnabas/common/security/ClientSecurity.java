package io.barnabas.common.security;

import io.barnabas.common.security.sasl.SaslLogin;
import io.barnabas.common.security.tls.TlsContext;
import java.io.IOException;
import java.net.Socket;
import javax.net.ssl.SSLEngine;

/**
 * Protects the connections of a client, or of a broker to other brokers. All of its connections use the same instance. The
 * event loops stay with their users.
 */
public final class ClientSecurity {
    /** The security of connections that are neither encrypted nor authenticated. It loads no class of TLS or SASL. */
    public static final ClientSecurity PLAINTEXT = new ClientSecurity(SecurityProtocol.PLAINTEXT, null, null);

    private final SecurityProtocol protocol;
    private final TlsContext tls;
    private final SaslLogin login;

    /**
     * Combines a protocol with the parts that it needs.
     *
     * @param tls null if the protocol has no TLS
     * @param login null if the protocol has no SASL
     * @throws IllegalArgumentException if the parts do not match the protocol
     */
    public ClientSecurity(SecurityProtocol protocol, TlsContext tls, SaslLogin login) {
        if (protocol.usesTls() != (tls != null) || protocol.usesSasl() != (login != null)) {
            throw new IllegalArgumentException(protocol + " needs other parts than these");
        }
        this.protocol = protocol;
        this.tls = tls;
        this.login = login;
    }

    public SecurityProtocol protocol() {
        return protocol;
    }

    /**
     * The TLS engine of a new connection, or null if connections are not encrypted.
     *
     * @param host the name to which the client connects: the certificate must be for it
     */
    public SSLEngine newEngine(String host, int port) {
        return tls == null ? null : tls.newClientEngine(host, port);
    }

    /**
     * A connected socket with the protection of this client: itself, or one with TLS around it.
     *
     * @param host the name to which the client connects: the certificate must be for it
     */
    public Socket protect(Socket connected, String host) throws IOException {
        return tls == null ? connected : tls.newClientSocket(connected, host);
    }

    /** The login of each new connection, or null if there is none. */
    public SaslLogin login() {
        return login;
    }
}
