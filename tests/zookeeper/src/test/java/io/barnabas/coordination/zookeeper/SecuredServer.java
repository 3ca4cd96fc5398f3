package io.barnabas.coordination.zookeeper;

import io.barnabas.common.Await;
import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.common.security.tls.TestCertificates.Format;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.client.ZKClientConfig;

/** A ZooKeeper server with SASL in a process of its own, and the login of the clients in this process. */
final class SecuredServer implements AutoCloseable {
    static final String PASSWORD = "kafka-secret";

    private static final String MODULE = "org.apache.zookeeper.server.auth.DigestLoginModule";
    private static final long DEADLINE_S = 30;

    private final Path dir;
    private final int port = freePort();
    private final int securePort = freePort();
    private String tlsSettings = "";
    private Process process;

    /** @param dir an empty folder */
    SecuredServer(Path dir) {
        this.dir = dir;
    }

    /** Opens a port with TLS, too. It needs client certificates of the same authority. */
    SecuredServer withTls(TestCertificates certificates) throws IOException, GeneralSecurityException {
        tlsSettings = "secureClientPort=" + securePort
                + "\nserverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory\nssl.keyStore.location="
                + certificates.keyStore("server", Format.PKCS12)
                + "\nssl.keyStore.password=" + TestCertificates.PASSWORD
                + "\nssl.trustStore.location=" + certificates.trustStore(Format.PKCS12)
                + "\nssl.trustStore.password=" + TestCertificates.PASSWORD + "\n";
        return this;
    }

    /** @param password of the user kafka */
    SecuredServer start(String password) throws IOException {
        Path jaas = Files.writeString(
                dir.resolve("server.jaas"), "Server { " + MODULE + " required user_kafka=\"" + password + "\"; };");
        Path properties = Files.writeString(
                dir.resolve("zookeeper.properties"),
                "dataDir=" + dir.resolve("data").toString().replace('\\', '/') + "\nclientPort=" + port
                        + "\nclientPortAddress=127.0.0.1\ntickTime=200\nmaxSessionTimeout=60000\nadmin.enableServer=false\n"
                        + "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n"
                        + tlsSettings.replace('\\', '/'));
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Djava.security.auth.login.config=" + jaas,
                        "-cp",
                        System.getProperty("java.class.path"),
                        QuorumPeerMain.class.getName(),
                        properties.toString())
                .redirectErrorStream(true)
                .redirectOutput(dir.resolve("server.out").toFile())
                .start();
        ClientSettings plain = new ClientSettings(new PlainClientConfig(), false, false);
        ZooKeeperProbe probe = new ZooKeeperProbe(ConnectString.parse(address()), plain);
        Await.until("the server answers", () -> probe.look((int) TimeUnit.SECONDS.toMillis(1))
                .responds());
        return this;
    }

    void stop() throws InterruptedException {
        process.destroyForcibly();
        process.waitFor(DEADLINE_S, TimeUnit.SECONDS);
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    /** The name in the certificate, and the port with TLS. */
    String secureAddress() {
        return "localhost:" + securePort;
    }

    ZooKeeperConfig config(int sessionTimeoutMs, boolean setAcl) {
        return new ZooKeeperConfig(address(), sessionTimeoutMs, 10_000, setAcl, Map.of());
    }

    /** Clients of this process log in from now on, until {@link #logOut}. */
    static void logIn(Path dir, String user, String password) throws IOException {
        Path jaas = Files.writeString(
                dir.resolve("client.jaas"),
                "Client { " + MODULE + " required username=\"" + user + "\" password=\"" + password + "\"; };");
        use(jaas);
    }

    /** Sets the JAAS file of this process. */
    static void use(Path jaas) {
        System.setProperty(ClientLogin.FILE_PROPERTY, jaas.toString());
        Configuration.setConfiguration(null);
    }

    static void logOut() {
        System.clearProperty(ClientLogin.FILE_PROPERTY);
        System.clearProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY);
        Configuration.setConfiguration(null);
    }

    private static int freePort() {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws InterruptedException {
        stop();
    }
}
