package io.barnabas.tools.admin;

import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsageException;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.common.TextFiles;
import io.barnabas.common.TextFiles.InvalidTextException;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.Hints;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.Tool;
import io.barnabas.tools.ToolException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** The base of commands that administer a cluster. It creates their client and reports failures. */
public abstract class AdminTool extends Tool {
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
        return Admin.create(clientSettings(servers, configFile, clientId));
    }

    /** The settings of {@link #connect}, for another client of the same command. */
    protected static Map<String, String> clientSettings(String servers, String configFile, String clientId)
            throws IOException {
        Map<String, String> settings = configFile == null ? new HashMap<>() : propertiesFrom(configFile);
        settings.put(ClientConfigs.BOOTSTRAP_SERVERS, servers);
        if (clientId != null) {
            settings.putIfAbsent(ClientConfigs.CLIENT_ID, clientId);
        }
        suitCommand(settings);
        return settings;
    }

    /**
     * Describes topics that the user has named.
     *
     * @throws TerseException with the name of the first topic that is unknown or forbidden
     */
    protected static List<TopicDescription> describeTopics(Admin admin, Collection<String> names)
            throws ExecutionException, InterruptedException {
        List<TopicDescription> topics = new ArrayList<>();
        for (Map.Entry<String, CompletableFuture<TopicDescription>> topic :
                admin.describeTopics(names).entrySet()) {
            try {
                topics.add(topic.getValue().get());
            } catch (ExecutionException e) {
                Errors error = e.getCause() instanceof ApiException api ? api.error() : null;
                if (error == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                    throw new TerseException(
                            "There is no topic " + topic.getKey() + ".",
                            Hints.ofMissingTopic(
                                    topic.getKey(),
                                    admin.listTopics(false).get().keySet()));
                } else if (error == Errors.TOPIC_AUTHORIZATION_FAILED) {
                    throw new TerseException(
                            "This client may not describe the topic " + topic.getKey() + ".", Hints.of(error));
                }
                throw e;
            }
        }
        return topics;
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
            return TextFiles.read(Path.of(file), StandardCharsets.UTF_8);
        } catch (InvalidTextException e) {
            throw new ToolException("java.io.IOException", "Unable to read file " + e.getMessage());
        } catch (IOException e) {
            throw new ToolException("java.io.IOException", "Unable to read file " + file);
        }
    }

    /**
     * Reports a failure without the names of exceptions, for commands that Apache Kafka does not have.
     *
     * @param server the subject of the sentence about a time-out
     */
    protected final int failedPlainly(String server, Exception failure) {
        Throwable cause = unwrap(failure);
        if (cause instanceof ApiException api && api.error() == Errors.REQUEST_TIMED_OUT) {
            err.println(server + " did not answer in time."
                    + (api.getCause() == null ? "" : " " + api.getCause().getMessage()));
        } else if (cause instanceof NoSuchFileException) {
            err.println("There is no file " + cause.getMessage() + ".");
        } else if (cause instanceof AccessDeniedException) {
            err.println("This user may not access " + cause.getMessage() + ".");
        } else {
            err.println(cause.getMessage() == null ? cause : cause.getMessage());
        }
        hint(cause);
        return FAILURE;
    }
}
