package io.barnabas.tools.doctor;

import io.barnabas.clients.DirectConnection;
import io.barnabas.common.message.SaslHandshakeRequestData;
import io.barnabas.common.message.SaslHandshakeResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.SchemaException;
import java.io.IOException;
import java.util.List;
import javax.security.sasl.SaslException;

/** Checks whether the broker accepts the client's login with SASL. */
final class LoginStep implements Step {
    private static final String UNKNOWN_MECHANISM = "?";

    @Override
    public String name() {
        return "login";
    }

    @Override
    public Finding examine(Examination examination) {
        Server server = examination.speaking();
        String mechanism = examination.settings().getOrDefault("sasl.mechanism", "GSSAPI");
        try (DirectConnection connection =
                examination.connect(server, examination.addresses().get(server))) {
            return Finding.ok(server + " accepts the login with " + mechanism);
        } catch (ApiException e) {
            return refused(examination, server, mechanism, e);
        } catch (SaslException e) {
            return Finding.fail(
                    "the client has no credentials to log in with: " + e.getMessage(),
                    "Check sasl.jaas.config, and the server that issues the credentials.");
        } catch (IOException | SchemaException e) {
            return Finding.fail(
                    server + " ends the connection during the login: " + e.getMessage(),
                    "The broker's log (logs/server.log) says why.");
        }
    }

    private static Finding refused(Examination examination, Server server, String mechanism, ApiException refusal) {
        if (refusal.error() == Errors.UNSUPPORTED_SASL_MECHANISM) {
            List<String> enabled = enabledMechanisms(examination, server);
            return Finding.fail(
                    server + " does not support the mechanism " + mechanism + ". It supports "
                            + String.join(", ", enabled),
                    "Set sasl.mechanism to one of these, and sasl.jaas.config to its login module.");
        }
        if (refusal.error() == Errors.ILLEGAL_SASL_STATE) {
            return Finding.fail(
                    server + " does not use SASL",
                    "Set security.protocol="
                            + (examination.security().protocol().usesTls() ? "SSL" : "PLAINTEXT")
                            + ", or use the port of a listener with SASL.");
        }
        return Finding.fail(
                server + " refuses the login: " + refusal.getMessage(),
                mechanism.startsWith("SCRAM")
                        ? "Check name and password in sasl.jaas.config. An administrator sees which users exist with"
                                + " kafka-configs.sh --describe --entity-type users."
                        : "Check the credentials in sasl.jaas.config. The broker's log (logs/server.log) may say"
                                + " more.");
    }

    /** The mechanisms that a listener supports; none if it does not use SASL. */
    static List<String> enabledMechanisms(Examination examination, Server server) {
        try (DirectConnection connection =
                examination.open(server, examination.addresses().get(server))) {
            connection.negotiate();
            return connection
                    .sendRequest(
                            ApiKeys.SASL_HANDSHAKE,
                            new SaslHandshakeRequestData().setMechanism(UNKNOWN_MECHANISM),
                            new SaslHandshakeResponseData())
                    .mechanisms();
        } catch (IOException | SchemaException | ApiException e) {
            // It ends the connection, so it is no listener with SASL.
            return List.of();
        }
    }
}
