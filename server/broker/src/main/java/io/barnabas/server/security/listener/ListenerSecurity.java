package io.barnabas.server.security.listener;

import io.barnabas.common.Time;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.common.security.tls.TlsConfig.ClientAuth;
import io.barnabas.common.security.tls.TlsContext;
import io.barnabas.server.security.KafkaPrincipal;
import io.barnabas.server.security.plugin.ListenerPlugins;
import io.barnabas.server.security.sasl.SaslServerAuthenticator;
import io.barnabas.server.security.sasl.SaslServers;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** Protects the connections of one listener. Its certificate can be replaced. Thread-safe. */
public final class ListenerSecurity {
    /** The security of a listener that neither encrypts nor authenticates. It loads no class of TLS or SASL. */
    public static final ListenerSecurity PLAINTEXT = new ListenerSecurity(
            SecurityProtocol.PLAINTEXT, null, UnaryOperator.identity(), null, LoginLimits.NONE, ListenerPlugins.NONE);

    /**
     * Limits on clients that are not logged in.
     *
     * @param maxReceiveBytes {@code sasl.server.max.receive.size}
     * @param failureDelayMs {@code connection.failed.authentication.delay.ms}
     */
    public record LoginLimits(int maxReceiveBytes, int failureDelayMs) {
        static final LoginLimits NONE = new LoginLimits(Integer.MAX_VALUE, 0);
    }

    private final SecurityProtocol protocol;
    private final UnaryOperator<String> certificateNames;
    private final SaslServers saslServers;
    private final LoginLimits limits;
    private final ListenerPlugins plugins;
    private volatile TlsContext tls;

    /**
     * @param tls null if the protocol has no TLS
     * @param certificateNames maps the distinguished name of a client's certificate to the name of the principal
     * @param saslServers null if the protocol has no SASL
     */
    public ListenerSecurity(
            SecurityProtocol protocol,
            TlsContext tls,
            UnaryOperator<String> certificateNames,
            SaslServers saslServers,
            LoginLimits limits,
            ListenerPlugins plugins) {
        if (protocol.usesTls() != (tls != null) || protocol.usesSasl() != (saslServers != null)) {
            throw new IllegalArgumentException(protocol + " needs other parts than these");
        }
        this.protocol = protocol;
        this.tls = tls;
        this.certificateNames = certificateNames;
        this.saslServers = saslServers;
        this.limits = limits;
        this.plugins = plugins;
    }

    public SecurityProtocol protocol() {
        return protocol;
    }

    public LoginLimits limits() {
        return limits;
    }

    public ListenerPlugins plugins() {
        return plugins;
    }

    /** The certificate and parameters of new connections; null without TLS. */
    public TlsContext tls() {
        return tls;
    }

    /** Uses another certificate for new connections. Existing ones keep theirs. */
    public void replaceTls(TlsContext newTls) {
        tls = newTls;
    }

    /** Whether every client needs credentials or a certificate. TLS alone only encrypts. */
    public boolean authenticates() {
        return protocol.usesSasl() || (tls != null && tls.config().clientAuth() == ClientAuth.REQUIRED);
    }

    /** Whether users log in with their SCRAM credentials. */
    public boolean usesScram() {
        return saslServers != null && saslServers.names().stream().anyMatch(name -> name.startsWith("SCRAM-"));
    }

    /** Whether clients can log in with this SASL mechanism. */
    public boolean offers(String mechanism) {
        return saslServers != null && saslServers.names().contains(mechanism);
    }

    /** The TLS engine of a new connection. Only for protocols with TLS. */
    public SSLEngine newEngine() {
        return tls.newListenerEngine();
    }

    /** The login of a new connection, or null if clients do not log in. */
    public SaslServerAuthenticator newLogin(Executor blocking, Time time) {
        return saslServers == null ? null : new SaslServerAuthenticator(saslServers, blocking, time);
    }

    /**
     * The principal of a client's certificate. It is {@link KafkaPrincipal#ANONYMOUS} if the client has none. A principal
     * builder replaces this.
     *
     * @throws IllegalArgumentException if no rule gives its name a principal
     */
    public KafkaPrincipal principalOf(SSLSession session) {
        try {
            String name = certificateNames.apply(session.getPeerPrincipal().getName());
            return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name);
        } catch (SSLPeerUnverifiedException e) {
            return KafkaPrincipal.ANONYMOUS;
        }
    }
}
