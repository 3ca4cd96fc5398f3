package io.barnabas.console.access;

import io.barnabas.common.Failures;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.security.tls.TlsConfig.ClientAuth;
import io.barnabas.console.access.HttpLogins.Login;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.plugin.PluginException;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.Authorizer.Audit;
import io.barnabas.server.security.KafkaPrincipal;
import io.barnabas.server.security.listener.ListenerSecurity;
import io.barnabas.server.security.plugin.Peer;
import java.net.InetAddress;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Identifies HTTP clients like the clients of one Kafka listener, and asks the broker's authorizer what they may do. Clients of
 * a listener with SASL log in with a password or an OAuth token. Others are known by their certificate, or anonymous. A header
 * that only names a user, such as {@code X-Forwarded-User}, is never trusted: any client that reaches the port could send it.
 */
public final class Access {
    /** The answer if a third-party authorizer fails. */
    public static final Response UNDECIDED =
            Response.text(503, "The authorizer has failed or does not answer. The broker's log says why.");

    private static final Logger LOG = LoggerFactory.getLogger(Access.class);

    private final ListenerChoice listener;
    private final ListenerSecurity security;
    private final PooledAuthorizer authorizer;
    private final HttpLogins logins;
    private final Auditor auditor;

    /** @param logins null if the listener has no SASL */
    public Access(ListenerChoice listener, PooledAuthorizer authorizer, HttpLogins logins, Auditor auditor) {
        this.listener = listener;
        this.security = listener.security();
        this.authorizer = authorizer;
        this.logins = logins;
        this.auditor = auditor;
    }

    /** The TLS engine of a new connection. A certificate is not required yet, because health checks have none. */
    public SSLEngine newEngine() {
        SSLEngine engine = security.newEngine();
        if (engine.getNeedClientAuth()) {
            engine.setWantClientAuth(true);
        }
        return engine;
    }

    /** Audits a client whose handshake has failed, or whose certificate is missing or has no principal. */
    public void onTlsFailure(InetAddress client) {
        auditor.onFailedLogin(client, HttpLogins.LISTENER_NAME, "TLS", null);
    }

    /**
     * Checks that the client may describe the cluster. Does not block.
     *
     * @param allowed called for it, on any thread
     * @param refused takes the response for any other client
     */
    public void checkDescribe(Request request, Consumer<User> allowed, Consumer<Response> refused) {
        identify(request, login -> authorize(login, request, false, allowed, refused), refused);
    }

    /**
     * Like {@link #checkDescribe}, but it also admits a user whom an ALLOW ACL names. Permissions that everybody has do
     * not count, because with single sign-on every employee can log in.
     */
    public void admit(Request request, Consumer<User> allowed, Consumer<Response> refused) {
        identify(request, login -> authorize(login, request, true, allowed, refused), refused);
    }

    private void identify(Request request, Consumer<Login> known, Consumer<Response> refused) {
        String problem = listener.problem();
        if (problem != null) {
            refused.accept(Response.text(403, problem + "."));
        } else if (security.tls() != null
                && security.tls().config().clientAuth() == ClientAuth.REQUIRED
                && !hasCertificate(request.tls())) {
            onTlsFailure(request.clientAddress());
            refused.accept(Response.text(403, "A client certificate is required."));
        } else if (logins != null) {
            logins.check(request, known, refused);
        } else if (security.plugins().hasBuilder()) {
            security.plugins()
                    .identify(new Peer(request.clientAddress(), request.tls()))
                    .thenAccept(identity -> known.accept(new Login(identity.principal())))
                    .exceptionally(failure -> {
                        if (!(failure.getCause() instanceof PluginException)) {
                            LOG.error("The HTTP request of {} failed", request.clientAddress(), failure);
                        }
                        refused.accept(HttpLogins.undecided());
                        return null;
                    });
        } else {
            try {
                KafkaPrincipal principal =
                        request.tls() == null ? KafkaPrincipal.ANONYMOUS : security.principalOf(request.tls());
                known.accept(new Login(principal));
            } catch (IllegalArgumentException e) {
                onTlsFailure(request.clientAddress());
                refused.accept(Response.text(403, "The name in the client certificate has no principal."));
            }
        }
    }

    private static boolean hasCertificate(SSLSession session) {
        try {
            return session.getPeerCertificates().length > 0;
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    private void authorize(
            Login login, Request request, boolean admitsNamed, Consumer<User> allowed, Consumer<Response> refused) {
        User user = new User(
                login, request.clientAddress(), new User.Origin(listener.name(), security.protocol(), authorizer));
        authorizer
                // Only the last check logs a denial, so that the pages of a team do not fill the logs.
                .submit(asked -> (admitsNamed && (mayDescribe(asked, user, Audit.HIDDEN) || user.isNamedByAcl(asked)))
                        || mayDescribe(asked, user, Audit.ONCE))
                .whenComplete((isAllowed, failure) -> Failures.guarded(() -> {
                            if (failure != null) {
                                refused.accept(UNDECIDED);
                            } else if (isAllowed) {
                                allowed.accept(user);
                            } else {
                                refused.accept(Response.text(403, refusal(user, admitsNamed)));
                            }
                        })
                        .run());
    }

    private static boolean mayDescribe(Authorizer asked, User user, Audit audit) {
        return asked.authorize(user, AclOperation.DESCRIBE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME, audit);
    }

    private static String refusal(User user, boolean admitsNamed) {
        return admitsNamed && !user.principal().equals(KafkaPrincipal.ANONYMOUS)
                ? user.principal() + " may not open the console. Ask an administrator for an ACL that names this user,"
                        + " such as Read on a topic, or for Describe on the cluster."
                : user.refusal(AclOperation.DESCRIBE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }
}
