package io.barnabas.tools.doctor;

import io.barnabas.clients.DirectConnection;
import io.barnabas.clients.VersionRange;
import io.barnabas.common.protocol.SchemaException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;

/** Checks whether the port belongs to a Kafka broker. */
final class ProtocolStep implements Step {
    @Override
    public String name() {
        return "protocol";
    }

    @Override
    public Finding examine(Examination examination) {
        Finding last = null;
        for (Server server : examination.listening()) {
            InetSocketAddress address = server.at(examination.addresses().get(server));
            last = examine(examination, server, address);
            if (!last.failed()) {
                examination.speaksKafka(server);
                return last;
            }
        }
        return last;
    }

    private static Finding examine(Examination examination, Server server, InetSocketAddress address) {
        int timeoutMs = examination.timeoutMs();
        try (DirectConnection connection = examination.open(server, address.getAddress())) {
            VersionRange fetch = connection.negotiate();
            return fetch.isEmpty()
                    ? Finding.fail(
                            server + " speaks Kafka's protocol, but supports no Fetch version that this tool knows",
                            "Is it the listener of a KRaft controller? Clients need the listener of a broker.")
                    : Finding.ok(server + " speaks Kafka's protocol (Fetch up to version " + fetch.max() + ")");
        } catch (SocketTimeoutException e) {
            return stranger(server, "takes connections but does not answer", address, timeoutMs);
        } catch (IOException e) {
            return stranger(server, "closed the connection after a Kafka request", address, timeoutMs);
        } catch (SchemaException e) {
            return stranger(server, "answers, but not in Kafka's protocol", address, timeoutMs);
        }
    }

    private static Finding stranger(Server server, String behaviour, InetSocketAddress address, int timeoutMs) {
        String known = new ForeignService(address, timeoutMs).recognise();
        return Finding.fail(
                server + " " + behaviour,
                known != null
                        ? known
                        : "Another service may have this port, or the listener wants SSL or SASL, or the broker hangs"
                                + " or has reached its limit of connections or open files: look into its log (logs/server.log).");
    }
}
