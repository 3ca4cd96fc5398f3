package io.barnabas.development;

import io.barnabas.cli.BaseCommand;
import io.barnabas.cli.Syntax;
import io.barnabas.common.Failures;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.logging.LogText;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.server.StartupException;
import java.io.IOException;
import java.io.PrintStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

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
public final class DevelopmentCommand extends BaseCommand {
    private static final Logger LOG = LoggerFactory.getLogger(DevelopmentCommand.class);

    @Mixin
    final Options options = new Options();

    DevelopmentCommand(PrintStream out, PrintStream err) {
        super(Syntax.STANDARD, out, err);
    }

    /** Runs until a signal ends the process; exits 1 if it cannot start. */
    public static void main(String[] args) {
        Failures.haltOnFatalErrors();
        LogText.protectLog();
        try {
            int exitCode = new DevelopmentCommand(System.out, System.err).run(args);
            if (exitCode != SUCCESS) {
                System.exit(exitCode);
            }
        } catch (Error e) {
            // The threads of the parts that have started would keep the process alive.
            LOG.error("Unexpected error", e);
            System.exit(FAILURE);
        }
    }

    @Override
    public Integer call() throws IOException {
        options.check();
        DevelopmentServer server = new DevelopmentServer(options);
        Runtime.getRuntime().addShutdownHook(new Thread(server::close, "shutdown"));
        out.println(server.start());
        return SUCCESS;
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
            LOG.error("Unexpected error", failure);
        }
        return FAILURE;
    }
}
