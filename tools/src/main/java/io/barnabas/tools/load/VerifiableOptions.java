package io.barnabas.tools.load;

import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.tools.SharedHelp;
import io.barnabas.tools.Tool;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options that the verifiable producer and consumer share. A Picocli mixin. */
final class VerifiableOptions {
    @Heading("Connection")
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(names = "--broker-list", paramLabel = "HOST:PORT", description = "The old name of --bootstrap-server.")
    String brokerList;

    /** @throws UsageException unless exactly one of the options is there */
    String servers(GivenOptions given) {
        given.exclude("bootstrap-server", "broker-list");
        if (brokerList != null) {
            return brokerList;
        }
        given.require("bootstrap-server");
        return bootstrapServer;
    }

    /**
     * Returns the settings in a file, or none if it is null.
     *
     * @throws UsageException if the file cannot be read
     */
    static Map<String, String> settingsIn(String file) {
        try {
            return file == null ? new HashMap<>() : Tool.propertiesFrom(file);
        } catch (IOException e) {
            throw new UsageException("Cannot read the file " + file);
        }
    }
}
