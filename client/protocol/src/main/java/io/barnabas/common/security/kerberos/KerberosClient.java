package io.barnabas.common.security.kerberos;

import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/** The JDK's client of GSSAPI, which finds its tickets in the subject for which the current thread acts. */
final class KerberosClient implements SaslClient {
    private final Subject subject;
    private final SaslClient client;
    /** The first message, until it is sent. */
    private byte[] first;

    private KerberosClient(Subject subject, SaslClient client, byte[] first) {
        this.subject = subject;
        this.client = client;
        this.first = first;
    }

    /** Creates the client with its first message. Only that message needs the service ticket, so no later step waits for the KDC. */
    static KerberosClient start(Subject subject, String service, String host) throws SaslException {
        String name = subject.getPrincipals(KerberosPrincipal.class).stream()
                .findFirst()
                .map(KerberosPrincipal::getName)
                .orElse(null);
        return as(subject, "No Kerberos ticket for the service principal " + service + "/" + host, () -> {
            SaslClient client =
                    Sasl.createSaslClient(new String[] {"GSSAPI"}, name, service, host, Map.of(), callbacks -> {});
            return new KerberosClient(subject, client, client.evaluateChallenge(new byte[0]));
        });
    }

    private static <T> T as(Subject subject, String ifFailed, PrivilegedExceptionAction<T> action)
            throws SaslException {
        try {
            return Subject.doAs(subject, action);
        } catch (PrivilegedActionException e) {
            throw KerberosErrors.ofClient(ifFailed, e.getCause());
        }
    }

    @Override
    public String getMechanismName() {
        return client.getMechanismName();
    }

    @Override
    public boolean hasInitialResponse() {
        return client.hasInitialResponse();
    }

    @Override
    public byte[] evaluateChallenge(byte[] challenge) throws SaslException {
        byte[] prepared = first;
        first = null;
        return prepared != null
                ? prepared
                : as(subject, "The broker's answer is not accepted", () -> client.evaluateChallenge(challenge));
    }

    @Override
    public boolean isComplete() {
        return client.isComplete();
    }

    @Override
    public byte[] unwrap(byte[] incoming, int offset, int length) throws SaslException {
        return client.unwrap(incoming, offset, length);
    }

    @Override
    public byte[] wrap(byte[] outgoing, int offset, int length) throws SaslException {
        return client.wrap(outgoing, offset, length);
    }

    @Override
    public Object getNegotiatedProperty(String name) {
        return client.getNegotiatedProperty(name);
    }

    @Override
    public void dispose() throws SaslException {
        client.dispose();
    }
}
