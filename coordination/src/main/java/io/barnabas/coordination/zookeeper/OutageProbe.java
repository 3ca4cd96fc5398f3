package io.barnabas.coordination.zookeeper;

import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.store.KnownData;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Probes the servers to find out why a session has no connection. The client cannot tell: a server with older data than the client has seen
 * only closes the connection.
 */
final class OutageProbe {
    private static final int TIMEOUT_MS = 2_000;

    private OutageProbe() {}

    /** Returns the cause and the cure, or empty if a server looks usable. Blocks. */
    static Optional<String> explain(ZooKeeperConfig config, long seenZxid) {
        ConnectString connect = ConnectString.parse(config.connect());
        List<Finding> findings;
        try {
            // A new probe reads renewed certificates.
            ZooKeeperProbe probe = new ZooKeeperProbe(connect, ClientSettings.of(config));
            findings = connect.addresses().stream()
                    .map(address -> probe.look(address, TIMEOUT_MS))
                    .toList();
        } catch (CoordinationException e) {
            return Optional.ofNullable(e.getMessage());
        }
        // The newest server counts, because a member of a healthy ensemble may lag.
        Optional<Long> zxid =
                findings.stream().filter(Finding::responds).map(Finding::zxid).max(Long::compare);
        if (zxid.isPresent()) {
            return KnownData.refusal(zxid.get(), seenZxid);
        }
        return Optional.of(findings.stream()
                .map(Finding::reason)
                .collect(Collectors.joining("; ", "No connection to ZooKeeper: ", ".")));
    }
}
