package io.barnabas.development;

import io.barnabas.cli.BaseCommand;
import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsageException;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.server.StartupException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kafka-dev.sh}: starts a {@link DevelopmentServer}, which runs on after the command has returned. */
@Command(
        name = "kafka-dev.sh",
        description = "Runs ZooKeeper, a broker and a schema registry in one process, for development. Ctrl-C stops"
                + " all.",
        footer = {
            "# Start with temporary data",
            "kafka-dev.sh",
            "# Keep the data, and give new topics three partitions",
            "kafka-dev.sh --data kafka-data --override num.partitions=3",
            "# Run beside another cluster, on any free ports",
            "kafka-dev.sh --port 0 --zookeeper-port 0 --registry-port 0"
        })
final class DevelopmentCommand extends BaseCommand {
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

    DevelopmentCommand(PrintStream out, PrintStream err) {
        super(Syntax.STANDARD, out, err);
    }

    @Override
    public Integer call() throws IOException {
        checkPort("--port", port);
        checkPort("--zookeeper-port", zooKeeperPort);
        checkPort("--registry-port", registryPort);
        for (String override : overrides) {
            if (override.indexOf('=') < 1) {
                throw new UsageException("--override needs KEY=VALUE, not " + override);
            }
        }
        DevelopmentServer server = new DevelopmentServer(this);
        Runtime.getRuntime().addShutdownHook(new Thread(server::close, "shutdown"));
        out.println(server.start());
        return SUCCESS;
    }

    private static void checkPort(String option, int port) {
        if (port < 0 || port > MAX_PORT) {
            throw new UsageException(option + " needs a port, not " + port);
        }
    }

    @Override
    protected int failed(Exception failure) {
        if (failure instanceof ConfigException invalid) {
            err.println(invalid.explanation());
        } else if (failure instanceof StartupException
                || failure instanceof ApiException
                || failure instanceof IOException
                || failure instanceof IllegalArgumentException) {
            err.println(failure.getMessage());
        } else {
            LoggerFactory.getLogger(DevelopmentServer.class).error("Unexpected error", failure);
        }
        return FAILURE;
    }
}
