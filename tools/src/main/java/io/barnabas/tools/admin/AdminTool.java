package io.barnabas.tools.admin;

import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsageException;
import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.admin.Admin;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.config.ConfigException;
import io.barnabas.tools.Tool;
import io.barnabas.tools.ToolException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/** The base of commands that administer a cluster. It creates their client and reports failures. */
public abstract class AdminTool extends Tool {
    private static final String EXECUTION_EXCEPTION = "java.util.concurrent.ExecutionException";
    private static final String NO_CLIENT = "Failed to create new KafkaAdminClient";

    protected AdminTool(Syntax syntax, PrintStream out, PrintStream err) {
        super(syntax, out, err);
    }

    /**
     * Starts a client.
     *
     * @param configFile a file with its settings, or null
     * @param clientId the client id unless the file sets another; null for the default
     * @throws ConfigException when a setting cannot be used
     */
    protected static Admin connect(String servers, String configFile, String clientId) throws IOException {
        Map<String, String> settings = configFile == null ? new HashMap<>() : propertiesFrom(configFile);
        settings.put(ClientConfigs.BOOTSTRAP_SERVERS, servers);
        if (clientId != null) {
            settings.putIfAbsent(ClientConfigs.CLIENT_ID, clientId);
        }
        suitCommand(settings);
        return Admin.create(settings);
    }

    /**
     * Checks a list of brokers.
     *
     * @throws UsageException if one has no port
     */
    protected static void checkAddresses(String servers) {
        if (servers.isBlank()) {
            throw new UsageException("Error while validating the bootstrap address");
        }
        for (String server : servers.split(",")) {
            if (!hasPort(server)) {
                throw new UsageException("Please provide valid host:port like host1:9091,host2:9092");
            }
        }
    }

    private static boolean hasPort(String server) {
        int colon = server.lastIndexOf(':');
        return colon > 0
                && colon + 1 < server.length()
                && server.substring(colon + 1).chars().allMatch(Character::isDigit);
    }

    /** Explains that {@code --bootstrap-controller} has no meaning here. */
    protected final int refuseControllers() {
        err.println("--bootstrap-controller names KRaft's controllers, which a cluster with ZooKeeper does not have.");
        hint("name one of the brokers, for example --bootstrap-server localhost:9092.");
        return FAILURE;
    }

    /**
     * The text of a file.
     *
     * @throws ToolException when it cannot be read
     */
    protected static String content(String file) {
        try {
            return Files.readString(Path.of(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new ToolException("java.io.IOException", "Unable to read file " + file);
        }
    }

    /**
     * Reports a failure like Apache's commands report unexpected ones: its message, then the start of its stack trace.
     *
     * @param before what goes before the text
     */
    protected final int failed(String before, Throwable failure) {
        Throwable cause = unwrap(failure);
        if (cause instanceof BootstrapException) {
            err.println(before + cause.getMessage());
        } else if (failure instanceof ExecutionException) {
            err.println(before + kafkaText(cause));
            err.println(EXECUTION_EXCEPTION + ": " + kafkaText(cause));
        } else if (isAboutServers(failure)) {
            err.println(before + NO_CLIENT);
            err.println("org.apache.kafka.common.KafkaException: " + NO_CLIENT);
            err.println("Caused by: " + kafkaText(failure));
        } else {
            err.println(before + failure.getMessage());
            err.println(kafkaText(failure));
        }
        hint(cause);
        return FAILURE;
    }

    /** Whether the failure is about the bootstrap servers. Apache's client wraps only these configuration errors. */
    protected static boolean isAboutServers(Throwable failure) {
        return failure instanceof ConfigException && !failure.getMessage().startsWith("Invalid value ");
    }

    /**
     * A partition with the hash code of Apache's class. Apache's commands print partitions in the order of a hash map.
     *
     * @param partition the partition itself
     */
    public record Hashed(TopicPartition partition) {
        @Override
        public int hashCode() {
            return 31 * (31 + partition.partition()) + partition.topic().hashCode();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Hashed hashed && partition.equals(hashed.partition);
        }
    }
}
