package io.barnabas.tests.integration.console;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.Await;
import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.common.security.tls.TestCertificates.Format;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A real OpenID provider (npm's oidc-provider), and a real oauth2-proxy with the shipped configuration. The broker's settings are those of
 * the guide. Only addresses and files are replaced in both.
 */
final class SingleSignOn implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String ISSUER = "https://login.example.com/realms/company";
    private static final String CLIENT_SECRET = "only-for-this-test";

    private final int providerPort = Ports.free();
    private final int proxyPort = Ports.free();
    private final String console = "127.0.0.1:" + Ports.free();
    private final Path authority;
    private final RunningProcess provider;
    private RunningProcess proxy;

    SingleSignOn(Path work) throws IOException, GeneralSecurityException {
        Path folder = Files.createDirectories(work.resolve("sign-on"));
        TestCertificates certificates = new TestCertificates(folder).issue("tls", "CN=sign-on", "127.0.0.1");
        Path pem = certificates.keyStore("tls", Format.PEM);
        authority = certificates.trustStore(Format.PEM);
        Files.copy(pem, folder.resolve("tls.crt"));
        Files.copy(pem, folder.resolve("tls.key"));
        Files.writeString(folder.resolve("client-secret"), CLIENT_SECRET);
        Files.writeString(folder.resolve("cookie-secret"), "x".repeat(32));
        Files.writeString(folder.resolve("proxy.cfg"), withOwnAddresses("config/oauth2-proxy.cfg"));
        try (InputStream script = getClass().getResourceAsStream("/oidc-provider.mjs")) {
            Files.copy(script, folder.resolve("provider.mjs"));
        }
        provider = RunningProcess.start(
                "oidc-provider",
                folder,
                Map.of(),
                List.of(
                        "node",
                        "provider.mjs",
                        "" + providerPort,
                        pem.toString(),
                        CLIENT_SECRET,
                        proxyUrl() + "/oauth2/callback"));
        try {
            provider.awaitLine("listening", LIMIT);
            proxy = RunningProcess.start(
                    "oauth2-proxy",
                    folder,
                    Map.of(),
                    List.of("oauth2-proxy", "--config=proxy.cfg", "--provider-ca-file=" + authority));
            Await.until("the proxy listens", LIMIT, this::isProxyListening, proxy::transcript);
        } catch (RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    /** Skips the test unless the programs are where {@code .ci/run} puts them. */
    static void assumeInstalled() {
        assumeTrue(
                Browser.program("oauth2-proxy").isPresent(),
                "oauth2-proxy is not installed"
                        + (Browser.program("micromamba").isPresent() ? "" : ", and neither is micromamba"));
        assumeTrue(
                Stream.of(System.getenv().getOrDefault("NODE_PATH", "").split(File.pathSeparator))
                        .anyMatch(modules -> Files.isDirectory(Path.of(modules, "oidc-provider"))),
                "npm's oidc-provider is not in NODE_PATH");
    }

    String providerUrl() {
        return "https://127.0.0.1:" + providerPort;
    }

    String proxyUrl() {
        return "https://127.0.0.1:" + proxyPort;
    }

    /** The settings of the listener CONSOLE and of the HTTP listener, from the guide's first steps. */
    List<String> brokerSettings() throws IOException {
        String trust = " required ssl.truststore.type=PEM ssl.truststore.location=\"" + authority + "\"";
        return withOwnAddresses("docs/secure/single-sign-on.md")
                .lines()
                .takeWhile(line -> !line.equals("## A cluster with Kerberos"))
                .map(line -> line.strip().replace(" required", trust))
                .filter(line -> line.startsWith("listener.name.console.") || line.startsWith("barnabas.http."))
                .toList();
    }

    String proxyLog() {
        return String.join("\n", proxy.out()) + String.join("\n", proxy.err());
    }

    private String withOwnAddresses(String file) throws IOException {
        return Files.readString(Installation.HOME.resolve(file))
                .replace(ISSUER + "/protocol/openid-connect/certs", providerUrl() + "/jwks")
                .replace(ISSUER, providerUrl())
                .replace("https://kafka.example.com:8443", proxyUrl())
                .replace("0.0.0.0:8443", "127.0.0.1:" + proxyPort)
                .replace("127.0.0.1:8090", console)
                .replace("/etc/oauth2-proxy/", "");
    }

    private boolean isProxyListening() throws IOException {
        try (Socket socket = new Socket("127.0.0.1", proxyPort)) {
            return socket.isConnected();
        }
    }

    @Override
    public void close() {
        if (proxy != null) {
            proxy.close();
        }
        provider.close();
    }
}
