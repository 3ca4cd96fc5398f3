package io.barnabas.server.security.kerberos;

import io.barnabas.common.config.ConfigException;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;

/** The server's side of GSSAPI, by the JDK, with the key of the broker's own principal. */
public final class GssapiServers {
    private final Subject subject;
    private final String service;
    private final String host;

    /**
     * @param subject the broker after its login with a key tab
     * @throws ConfigException if its principal is not of the form service/host@REALM
     */
    public GssapiServers(Subject subject) {
        this.subject = subject;
        String name = subject.getPrincipals(KerberosPrincipal.class).stream()
                .findFirst()
                .map(KerberosPrincipal::getName)
                .orElse("");
        String[] parts = name.split("[/@]");
        if (parts.length != 3) {
            throw new ConfigException("The broker's Kerberos principal is '" + name
                    + "'. It has to be of the form service/host@REALM, for example kafka/broker1@EXAMPLE.COM.");
        }
        this.service = parts[0];
        this.host = parts[1];
    }

    /** The realm in {@code krb5.conf} that principals without a realm belong to. */
    public static String defaultRealm() {
        return new KerberosPrincipal("any").getRealm();
    }

    /**
     * The server's side of one login.
     *
     * @throws SaslException if GSSAPI is not available
     */
    @SuppressWarnings("removal") // Its replacement, Subject.callAs, exists since Java 18.
    public SaslServer newServer() throws SaslException {
        try {
            return Subject.doAs(subject, (PrivilegedExceptionAction<SaslServer>)
                    () -> Sasl.createSaslServer("GSSAPI", service, host, Map.of(), GssapiServers::authorize));
        } catch (PrivilegedActionException e) {
            throw new SaslException("GSSAPI is not available: " + e.getCause().getMessage(), e.getCause());
        }
    }

    /** Authorizes a client to act only as itself. */
    private static void authorize(Callback... callbacks) {
        for (Callback callback : callbacks) {
            if (callback instanceof AuthorizeCallback request) {
                boolean same = request.getAuthenticationID().equals(request.getAuthorizationID());
                request.setAuthorized(same);
                if (same) {
                    request.setAuthorizedID(request.getAuthenticationID());
                }
            }
        }
    }
}
