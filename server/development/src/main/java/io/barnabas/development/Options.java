package io.barnabas.development;

import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of {@code kafka-dev.sh}. */
final class Options {
    private static final int MAX_PORT = 65_535;

    @Option(
            names = "--data",
            paramLabel = "FOLDER",
            description = "Keep the data here. Default: a temporary folder that is deleted at the end.")
    Path data;

    @Option(
            names = "--override",
            paramLabel = "KEY=VALUE",
            description = "A setting of the broker, as in server.properties. Repeatable.")
    List<String> overrides = new ArrayList<>();

    @Heading("Ports (0 picks a free one)")
    @Option(names = "--port", paramLabel = "PORT", description = "The broker's port. Default: ${DEFAULT-VALUE}.")
    int port = 9092;

    @Option(
            names = "--zookeeper-port",
            paramLabel = "PORT",
            description = "ZooKeeper's port. Default: ${DEFAULT-VALUE}.")
    int zooKeeperPort = 2181;

    @Option(
            names = "--registry-port",
            paramLabel = "PORT",
            description = "The schema registry's port. Default: ${DEFAULT-VALUE}.")
    int registryPort = 8081;

    /** @throws UsageException if a value is invalid */
    void check() {
        checkPort("--port", port);
        checkPort("--zookeeper-port", zooKeeperPort);
        checkPort("--registry-port", registryPort);
        for (String override : overrides) {
            if (override.indexOf('=') < 1) {
                throw new UsageException("--override needs KEY=VALUE, not " + override);
            }
        }
    }

    private static void checkPort(String option, int port) {
        if (port < 0 || port > MAX_PORT) {
            throw new UsageException(option + " needs a port, not " + port);
        }
    }
}
