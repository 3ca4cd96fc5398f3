package io.barnabas.server.network;

import io.barnabas.common.message.SaslAuthenticateRequestData;
import io.barnabas.common.message.SaslAuthenticateResponseData;
import io.barnabas.common.message.SaslHandshakeRequestData;
import io.barnabas.common.message.SaslHandshakeResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.common.security.tls.TlsConfig;
import io.barnabas.common.security.tls.TlsContext;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.ListenerSettings;
import io.barnabas.server.security.listener.BrokerSecurity;
import io.barnabas.server.security.listener.ListenerSecurity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** Listeners of each protocol with the user alice, and her clients. */
public final class TestSecurity {
    private static final short VERSION = 1;
    private static final KafkaConfig CONFIG = config();
    private static final BrokerSecurity BROKER = new BrokerSecurity(CONFIG, (mechanism, name, isToken) -> null);
    private static final TlsContext CLIENT =
            TlsContext.forClient(TlsConfig.of(new ListenerSettings(CONFIG, "SSL").tls()));

    private TestSecurity() {}

    private static KafkaConfig config() {
        URL certificate = TestSecurity.class.getResource("localhost.p12");
        String file;
        try {
            file = Path.of(certificate.toURI()).toString();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
        String account = "org.apache.kafka.common.security.plain.PlainLoginModule required user_alice=\"right\";";
        return KafkaConfig.of(Map.of(
                "zookeeper.connect", "zk:2181",
                "listeners", "PLAINTEXT://:1,SSL://:2,SASL_PLAINTEXT://:3,SASL_SSL://:4",
                "sasl.enabled.mechanisms", "PLAIN",
                "connection.failed.authentication.delay.ms", "0",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config", account,
                "listener.name.sasl_ssl.plain.sasl.jaas.config", account,
                "ssl.keystore.location", file,
                "ssl.keystore.password", "secret",
                "ssl.truststore.location", file,
                "ssl.truststore.password", "secret"));
    }

    public static ListenerSecurity listener(SecurityProtocol protocol) {
        return BROKER.listener(protocol.name());
    }

    /**
     * A client that can send requests at once.
     *
     * @param connected has sent nothing
     */
    public static TestClient connect(SecurityProtocol protocol, TestClient connected) {
        TestClient client = connected;
        if (protocol.usesTls()) {
            try {
                client = new TestClient(connected, CLIENT.newClientSocket(connected.socket, "localhost"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        if (protocol.usesSasl()) {
            client.send(handshake());
            client.receive(ApiKeys.SASL_HANDSHAKE, VERSION, 1, new SaslHandshakeResponseData());
            client.send(login("right"));
            client.receive(ApiKeys.SASL_AUTHENTICATE, VERSION, 2, new SaslAuthenticateResponseData());
        }
        return client;
    }

    static byte[] handshake() {
        return TestClient.frame(
                ApiKeys.SASL_HANDSHAKE, VERSION, 1, new SaslHandshakeRequestData().setMechanism("PLAIN"));
    }

    static byte[] login(String password) {
        byte[] token = ("\0alice\0" + password).getBytes(StandardCharsets.UTF_8);
        return TestClient.frame(
                ApiKeys.SASL_AUTHENTICATE, VERSION, 2, new SaslAuthenticateRequestData().setAuthBytes(token));
    }

    /** The first message of a TLS handshake. */
    static byte[] clientHello() {
        SSLEngine engine = CLIENT.newClientEngine("localhost", 1);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        try {
            engine.wrap(ByteBuffer.allocate(0), hello);
        } catch (SSLException e) {
            throw new IllegalStateException(e);
        }
        return Arrays.copyOf(hello.array(), hello.position());
    }
}
