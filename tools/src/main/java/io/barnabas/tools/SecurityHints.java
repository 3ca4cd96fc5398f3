package io.barnabas.tools;

import io.barnabas.clients.errors.SslAuthenticationException;
import io.barnabas.common.protocol.Errors;

/** Suggests how to fix a refused login, a refused certificate and a missing permission. */
final class SecurityHints {
    private static final String ALLOW =
            "an administrator can allow it: kafka-acls.sh --add --allow-principal User:NAME ";

    private SecurityHints() {}

    /** Returns the advice for a broker's error, or null if there is none. */
    static String of(Errors error) {
        return switch (error) {
            case SASL_AUTHENTICATION_FAILED ->
                "check the credentials in sasl.jaas.config of the client's settings. For Kerberos, see \"When a login fails\" in docs/secure/kerberos.md.";
            case UNSUPPORTED_SASL_MECHANISM -> "set sasl.mechanism to one of the enabled mechanisms.";
            case ILLEGAL_SASL_STATE ->
                "this listener does not use SASL: set security.protocol=PLAINTEXT (with TLS: SSL), or use another"
                        + " port.";
            case TOPIC_AUTHORIZATION_FAILED -> ALLOW + "--operation OPERATION --topic TOPIC.";
            case GROUP_AUTHORIZATION_FAILED -> ALLOW + "--operation OPERATION --group GROUP.";
            case TRANSACTIONAL_ID_AUTHORIZATION_FAILED -> ALLOW + "--operation OPERATION --transactional-id ID.";
            case CLUSTER_AUTHORIZATION_FAILED -> ALLOW + "--operation OPERATION --cluster.";
            case SECURITY_DISABLED ->
                "ACLs need authorizer.class.name=kafka.security.authorizer.AclAuthorizer in server.properties.";
            default -> null;
        };
    }

    /** Returns the advice for a failed TLS handshake. The reason is only in the text of the JDK's exception. */
    static String ofTls(SslAuthenticationException refusal) {
        String reason = String.valueOf(refusal.getCause());
        if (reason.contains("PKIX path building failed")) {
            return "the client does not trust the broker's certificate: set ssl.truststore.location to a file with the"
                    + " certificate of its issuer.";
        }
        if (reason.contains("No subject alternative") || reason.contains("No name matching")) {
            return "the broker's certificate is for another name: connect with a name in the certificate."
                    + " kafka-doctor.sh lists them.";
        }
        if (reason.contains("certificate_required") || reason.contains("bad_certificate")) {
            return "the broker requires a certificate of the client: set ssl.keystore.location.";
        }
        return reason.contains("Unsupported or unrecognized SSL message")
                ? "this listener does not use TLS: set security.protocol=PLAINTEXT or SASL_PLAINTEXT, or use another"
                        + " port."
                : "kafka-doctor.sh --command-config FILE finds the reason.";
    }
}
