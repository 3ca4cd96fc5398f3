package io.barnabas.tests.integration;

import java.util.ArrayList;
import java.util.List;

/** The ports and settings of a broker with a listener of every protocol, and ACLs. Clients of PLAINTEXT are super users. */
public final class SecuredListeners {
    public final int ssl = Ports.free();
    public final int saslPlaintext = Ports.free();
    public final int saslSsl = Ports.free();
    final int http = Ports.free();

    /** @param plaintext host:port */
    public String[] settings(TestSecurity security, String plaintext) {
        List<String> settings = new ArrayList<>(security.brokerTls());
        settings.addAll(List.of(
                "listeners=PLAINTEXT://" + plaintext + ",SSL://127.0.0.1:" + ssl + ",SASL_PLAINTEXT://127.0.0.1:"
                        + saslPlaintext + ",SASL_SSL://127.0.0.1:" + saslSsl,
                "ssl.client.auth=required",
                "ssl.principal.mapping.rules=RULE:^CN=(.*?),OU=Apps$/$1/,DEFAULT",
                "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config="
                        + TestSecurity.jaas("PLAIN", "bob", "user_bob=bob-secret"),
                "listener.name.sasl_ssl.plain.sasl.jaas.config="
                        + TestSecurity.jaas("PLAIN", "bob", "user_bob=bob-secret"),
                "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
                "super.users=User:ANONYMOUS",
                "barnabas.cluster.name=shop",
                "barnabas.http.listener=SSL://127.0.0.1:" + http));
        return settings.toArray(String[]::new);
    }
}
