package io.barnabas.tools.doctor;

import io.barnabas.clients.DirectConnection;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.common.security.tls.WatchedCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocket;

/** Checks whether client and broker accept each other's certificates, and whether the broker's expires soon. */
final class TlsStep implements Step {
    @Override
    public String name() {
        return "tls";
    }

    @Override
    public Finding examine(Examination examination) {
        List<String> problems = new ArrayList<>();
        List<String> advice = new ArrayList<>();
        for (Server server : examination.listening()) {
            // Only the answer to a request proves that the broker accepts the client's certificate.
            try (DirectConnection connection =
                    examination.open(server, examination.addresses().get(server))) {
                connection.negotiate();
                return trusted(examination, server);
            } catch (SchemaException e) {
                return Finding.ok(server + " speaks TLS");
            } catch (IOException e) {
                TlsProblem problem = TlsProblem.of(examination, server, e);
                problems.add(server + " " + problem.text());
                advice.add(problem.advice());
            }
        }
        return Finding.fail(String.join("; ", problems), advice.toArray(String[]::new));
    }

    /**
     * Looks at the dates of the trusted certificate. The step {@code brokers} reports those of all brokers, but not for Apache Kafka's
     * brokers, and not to a user who may not describe the cluster.
     */
    private static Finding trusted(Examination examination, Server server) throws IOException {
        InetAddress address = examination.addresses().get(server);
        String host = examination.hostOf(server, address);
        List<String> warnings;
        try (Socket plain = new Socket()) {
            plain.connect(server.at(address), examination.timeoutMs());
            plain.setSoTimeout(examination.timeoutMs());
            try (SSLSocket socket = (SSLSocket) examination.security().protect(plain, host)) {
                socket.startHandshake();
                List<Certificate> chain = List.of(socket.getSession().getPeerCertificates());
                warnings = WatchedCertificate.warnings(
                        WatchedCertificate.of(server.toString(), chain, null), System.currentTimeMillis());
            }
        }
        String text = server + " has a trusted certificate for " + host;
        return warnings.isEmpty()
                ? Finding.ok(text)
                : Finding.warn(text + ", but it must be renewed soon", warnings.toArray(String[]::new));
    }
}
