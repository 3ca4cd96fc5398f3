package io.barnabas.common.security.kerberos;

import io.barnabas.common.security.sasl.LoginUnavailableException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.sasl.SaslException;

/** Finds the cause in the JDK's exceptions for Kerberos, whose first message is often only "GSS initiate failed", and whose last one is noise. */
public final class KerberosErrors {
    /** The JDK does not export its exceptions for Kerberos, so they are known by their package, and told apart by their texts. */
    private static final String KERBEROS_PACKAGE = "sun.security.krb5.";

    /** The JDK's texts for a KDC that closes the connection, and for KDC_ERR_SVC_UNAVAILABLE (RFC 4120). MIT's library has the third. */
    private static final List<String> UNAVAILABLE =
            List.of("Cannot get a KDC reply", "A service is not available", "Cannot contact any KDC");

    private KerberosErrors() {}

    /**
     * Returns the exception for a failed step of a client. It is a {@link LoginUnavailableException} if no KDC could be reached.
     *
     * @param what the start of the message
     */
    static SaslException ofClient(String what, Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SocketException
                    || cause instanceof InterruptedIOException
                    || cause instanceof UnknownHostException
                    || UNAVAILABLE.stream().anyMatch(String.valueOf(cause.getMessage())::contains)) {
                return new LoginUnavailableException(what + ": no KDC can be reached (" + cause + ")", failure);
            }
        }
        return new SaslException(what + ": " + describe(failure), failure);
    }

    /** Returns the first error of Kerberos in the chain of causes, such as "Clock skew too great (37)". */
    public static Optional<String> find(Throwable failure) {
        return messages(failure, KERBEROS_PACKAGE).findFirst();
    }

    private static Stream<String> messages(Throwable failure, String inPackage) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(cause ->
                        cause.getMessage() != null && cause.getClass().getName().startsWith(inPackage))
                .map(cause -> cause.getMessage().strip());
    }

    /** Returns what {@link #find} finds, or else the last message in the chain. */
    public static String describe(Throwable failure) {
        String text = find(failure)
                .orElseGet(() -> messages(failure, "").reduce(failure.toString(), (earlier, later) -> later));
        // The JDK's login module says these when it has found no credential, because it then wants to ask for a
        // password.
        return text.startsWith("Unable to obtain") || text.equals("No password provided")
                ? "there is neither a key of the principal in the keytab, nor a valid ticket in the ticket cache"
                : text;
    }
}
