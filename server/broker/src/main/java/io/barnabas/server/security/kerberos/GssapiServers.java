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
import org.ietf.jgss.GSSCredential;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.GSSManager;
import org.ietf.jgss.GSSName;
import org.ietf.jgss.Oid;

/** The server's side of GSSAPI, by the JDK, with the key of the broker's own principal. */
public final class GssapiServers {
    private static final String NATIVE_PROPERTY = "sun.security.jgss.native";
    /** The mechanism Kerberos 5 of GSSAPI (RFC 1964). */
    private static final String KERBEROS_OID = "1.2.840.113554.1.2.2";

    private final Subject subject;
    private final String service;
    private final String host;

    /**
     * @param subject the broker after its login with a key tab
     * @throws ConfigException if its principal is not of the form service/host@REALM, or the system's GSS library lacks its key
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
        if (Boolean.getBoolean(NATIVE_PROPERTY)) {
            subject.getPrivateCredentials().add(nativeCredential());
        }
    }

    /** The system's GSS library cannot use the keys of the JDK's login. It reads its own key tab, and the JDK looks for the result in the subject. */
    private GSSCredential nativeCredential() {
        GSSManager manager = GSSManager.getInstance();
        try {
            return manager.createCredential(
                    manager.createName(service + "@" + host, GSSName.NT_HOSTBASED_SERVICE),
                    GSSCredential.INDEFINITE_LIFETIME,
                    new Oid(KERBEROS_OID),
                    GSSCredential.ACCEPT_ONLY);
        } catch (GSSException e) {
            throw new ConfigException("With -D" + NATIVE_PROPERTY + "=true, the system's GSS library needs the key of "
                    + service + "/" + host
                    + ". Name the keytab in the environment variable KRB5_KTNAME. The library says: "
                    + e.getMessage());
        }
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
