package io.barnabas.tools.doctor;

import io.barnabas.clients.DirectConnection;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks whether the address accepts connections. */
final class TcpStep implements Step {
    @Override
    public String name() {
        return "tcp";
    }

    @Override
    public Finding examine(Examination examination) {
        List<String> seen = new ArrayList<>();
        List<String> advice = new ArrayList<>();
        for (Map.Entry<Server, InetAddress> each : examination.addresses().entrySet()) {
            Server server = each.getKey();
            long startNs = System.nanoTime();
            try (DirectConnection connection =
                    DirectConnection.open(server.at(each.getValue()), examination.timeoutMs(), Examination.CLIENT_ID)) {
                examination.listens(server);
                seen.add(server + " accepted a connection in " + (System.nanoTime() - startNs) / 1_000_000 + " ms");
            } catch (IOException e) {
                seen.add(server + " " + cause(e, examination.timeoutMs()));
                advice.add(adviceOn(server, e));
            }
        }
        String text = String.join("; ", seen);
        if (examination.listening().isEmpty()) {
            return Finding.fail(text, advice.toArray(String[]::new));
        }
        return advice.isEmpty() ? Finding.ok(text) : Finding.warn(text, advice.toArray(String[]::new));
    }

    /** Describes the failure to connect, as text that follows the address in a message. */
    static String cause(IOException failure, int timeoutMs) {
        if (failure instanceof SocketTimeoutException) {
            return "did not answer within " + timeoutMs + " ms";
        }
        return failure instanceof ConnectException
                ? "refused the connection: nothing listens on that port"
                : "cannot be reached: " + failure.getMessage();
    }

    private static String adviceOn(Server server, IOException failure) {
        if (failure instanceof ConnectException && !(failure instanceof SocketTimeoutException)) {
            return "Is the broker running (ps axww | grep ' kafka\\.Kafka ')?"
                    + " On which port (netstat -tlnp | grep java; on macOS: lsof -nP -iTCP -sTCP:LISTEN)?"
                    + " The port is set by 'listeners' in server.properties, and is 9092 by default."
                    + " A starting broker opens it only when it has loaded its logs: see logs/server.log.";
        }
        return "Is the host of " + server + " up, and does a firewall let this port through?";
    }
}
