package io.barnabas.tests.fuzz;

import io.barnabas.common.security.SaslLogins;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.ListenerSettings;
import io.barnabas.server.security.listener.ListenerSecurity;
import io.barnabas.server.security.listener.ListenerSecurity.LoginLimits;
import io.barnabas.server.security.mechanism.ScramServer.Account;
import io.barnabas.server.security.plugin.ListenerPlugins;
import io.barnabas.server.security.sasl.BrokerLogins;
import io.barnabas.server.security.sasl.SaslServerFactory;
import io.barnabas.server.security.sasl.SaslServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.JoseException;

/** A listener with all SASL mechanisms and the user alice. Its secrets are random, so no input has them. */
public final class SaslListener {
    private static final String NAME = "SASL_PLAINTEXT";

    private SaslListener() {}

    /** @param folder for the files with keys */
    public static ListenerSecurity create(Path folder) throws IOException, JoseException {
        // The server's side of Kerberos needs a realm, but does not connect to its KDC.
        System.setProperty("java.security.krb5.realm", "R");
        System.setProperty("java.security.krb5.kdc", "localhost");
        JsonWebKeySet keys =
                new JsonWebKeySet(RsaJwkGenerator.generateJwk(2048), EcJwkGenerator.generateJwk(EllipticCurves.P256));
        Map<String, String> settings = new HashMap<>();
        settings.put("zookeeper.connect", "localhost:2181");
        settings.put("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER,GSSAPI");
        settings.put(
                "sasl.oauthbearer.jwks.endpoint.url",
                Files.writeString(folder.resolve("jwks"), keys.toJson()).toUri().toString());
        settings.put(
                ListenerSettings.prefix(NAME) + "plain.sasl.jaas.config",
                SaslLogins.module("PLAIN") + " required user_alice=\"" + SaslLogins.nonce() + "\";");
        settings.put(
                ListenerSettings.prefix(NAME) + "gssapi.sasl.jaas.config",
                SaslLogins.module("GSSAPI") + " required isInitiator=false useKeyTab=true storeKey=true"
                        + " principal=\"kafka/host@R\" keyTab=\""
                        + writeKeytab(folder.resolve("keytab")).toString().replace('\\', '/') + "\";");
        Map<ScramMechanism, Account> accounts = new EnumMap<>(ScramMechanism.class);
        for (ScramMechanism scram : ScramMechanism.values()) {
            ScramCredential credential = ScramCredential.ofPassword(scram, SaslLogins.nonce(), new byte[8], 4096);
            accounts.put(scram, new Account(credential, "alice", null));
        }
        KafkaConfig config = KafkaConfig.of(settings);
        SaslServers servers = new SaslServerFactory(
                        new ListenerSettings(config, NAME),
                        new BrokerLogins(config, NAME),
                        (scram, name, isToken) -> name.equals("alice") ? accounts.get(scram) : null)
                .create(ListenerPlugins.NONE);
        return new ListenerSecurity(
                SecurityProtocol.SASL_PLAINTEXT,
                null,
                UnaryOperator.identity(),
                servers,
                new LoginLimits(512 * 1024, 0),
                ListenerPlugins.NONE);
    }

    /** One entry in MIT's format: the principal, its name type, a time, the key's version, and an AES-128 key. */
    private static Path writeKeytab(Path file) throws IOException {
        String entry = "\0\2\0\1R\0\5kafka\0\4host" + "\0\0\0\1" + "\0\0\0\0" + "\1" + "\0\21\0\20"
                + SaslLogins.nonce().substring(0, 16);
        return Files.writeString(file, "\5\2\0\0\0" + (char) entry.length() + entry);
    }
}
