package io.barnabas.tools;

import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.zookeeper.LiveBrokers;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EndPoint;
import java.io.PrintStream;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The options that name the brokers: the current one, and two from older documents. A Picocli mixin. */
public final class Bootstrap {
    private static final int ZOOKEEPER_TIMEOUT_MS = 6000;

    @Heading("Connection")
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(names = "--broker-list", hidden = true)
    String brokerList;

    @Option(names = "--zookeeper", hidden = true)
    String zooKeeper;

    /** The servers as the user has named them, for commands in hints. It does not ask ZooKeeper. */
    public Optional<String> givenServers() {
        return Optional.ofNullable(bootstrapServer == null ? brokerList : bootstrapServer);
    }

    /** @throws UsageException if none of the options is there */
    public void require() {
        if (bootstrapServer == null && brokerList == null && zooKeeper == null) {
            throw UsageException.missing("bootstrap-server");
        }
    }

    /**
     * Returns the servers. Prints on {@code err} how an old option was interpreted.
     *
     * @throws UsageException if none of the options is there
     * @throws ToolException if only ZooKeeper is given and it has no registered broker
     */
    public String servers(PrintStream err) {
        require();
        if (bootstrapServer != null) {
            return bootstrapServer;
        }
        if (brokerList != null) {
            err.println("Note: --broker-list is the old name of --bootstrap-server.");
            return brokerList;
        }
        String servers = registeredIn(zooKeeper);
        err.println("Note: --zookeeper is gone; using --bootstrap-server " + servers + ", found in ZooKeeper.");
        return servers;
    }

    /**
     * Returns the addresses of the brokers that are registered in ZooKeeper. It prefers their listeners without
     * encryption.
     */
    private static String registeredIn(String connect) {
        try {
            return LiveBrokers.read(connect, ZOOKEEPER_TIMEOUT_MS).stream()
                    .map(Bootstrap::usualEndPoint)
                    .map(EndPoint::address)
                    .collect(Collectors.joining(","));
        } catch (CoordinationException e) {
            throw ToolException.illegal(e.getMessage()
                    + " Give --bootstrap-server host:port instead of --zookeeper to ask a broker directly.");
        }
    }

    private static EndPoint usualEndPoint(BrokerRegistration broker) {
        return broker.endPoints().stream()
                .filter(endPoint -> endPoint.securityProtocol() == SecurityProtocol.PLAINTEXT)
                .findFirst()
                .orElse(broker.endPoints().get(0));
    }
}
