package io.barnabas.tools;

import io.barnabas.cli.BaseCommand;
import io.barnabas.cli.Color;
import io.barnabas.cli.StandardStream;
import io.barnabas.cli.Syntax;
import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.LazyNettyLogging;
import io.barnabas.clients.consumer.NoOffsetForPartitionException;
import io.barnabas.clients.errors.ClientExceptions;
import io.barnabas.clients.serialization.SerializationException;
import io.barnabas.common.AppInfo;
import io.barnabas.common.TextFiles;
import io.barnabas.common.TextFiles.InvalidTextException;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.protocol.ApiException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;

/** The base of commands that talk to a cluster or read its files. It reports failures with the names of Apache Kafka's exceptions. */
public abstract class Tool extends BaseCommand {
    private static final String BOOTSTRAP_TIMEOUT_MS = "3000";

    protected Tool(Syntax syntax, PrintStream out, PrintStream err) {
        super(syntax, out, err);
    }

    @Override
    protected String version() {
        return AppInfo.KAFKA_VERSION;
    }

    @Override
    protected final Properties readSettings(Path file) throws IOException {
        return TextFiles.properties(file, StandardCharsets.ISO_8859_1);
    }

    @Override
    protected int failed(Exception failure) {
        return failed(err, "", failure);
    }

    /**
     * Reports a failure with the class and the message of Apache's exception, and then a hint. It prints neither a stack trace nor the
     * exceptions in which Apache's commands wrap the cause.
     *
     * @param prefix the start of the line by which scripts recognize a failure of Apache's command, such as "Error: ", or empty
     */
    protected final int failed(PrintStream stream, String prefix, Exception failure) {
        Throwable cause = unwrap(failure);
        if (cause instanceof BootstrapException) {
            stream.println(prefix + cause.getMessage());
        } else if (prefix.isEmpty() || failure instanceof ExecutionException) {
            stream.println(prefix + kafkaText(cause));
        } else {
            // Apache's line has the class only if the failure comes from a request, so here the class needs a line of
            // its own.
            RepeatedError.print(stream, prefix + cause.getMessage(), stream, kafkaText(cause));
        }
        stream.flush();
        hint(cause);
        return FAILURE;
    }

    /** Returns the cause of an {@link ExecutionException}, and any other failure as it is. */
    public static Throwable unwrap(Throwable failure) {
        return failure instanceof ExecutionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** Prints advice for a failure if there is any. */
    public final void hint(Throwable failure) {
        if (failure instanceof BootstrapException unreachable) {
            ConnectionAdvice.of(unreachable).forEach(line -> Color.ADVICE.println(err, line));
        } else {
            hint(Hints.of(failure, given().words()));
        }
    }

    /**
     * The settings in a file of {@code key=value} lines.
     *
     * @throws NoSuchFileException when there is no such file; its message is the file's name
     */
    public static Map<String, String> propertiesFrom(String file) throws IOException {
        Properties properties;
        try {
            properties = TextFiles.properties(Path.of(file), StandardCharsets.ISO_8859_1);
        } catch (InvalidTextException e) {
            throw new ToolException("java.io.IOException", e.getMessage());
        }
        Map<String, String> settings = new HashMap<>();
        properties
                .stringPropertyNames()
                .forEach(name -> settings.put(name, properties.getProperty(name).trim()));
        return settings;
    }

    /**
     * Adapts a client to a command. The client then gives up after a few seconds if all servers refuse connections, and loads the
     * logging backend only when it has something to log.
     */
    public static void suitCommand(Map<String, String> settings) {
        settings.putIfAbsent(ClientConfigs.BOOTSTRAP_TIMEOUT_MS, BOOTSTRAP_TIMEOUT_MS);
        // The system's choice. The default of Kafka's clients allows only 64 KiB for each round trip.
        settings.putIfAbsent(ClientConfigs.RECEIVE_BUFFER_BYTES, "-1");
        LazyNettyLogging.install();
        ClientLogger.setTerse(StandardStream.ERR.isTerminal());
    }

    /** The name of the exception Apache's tools would show for a failure, followed by its text. */
    public static String kafkaText(Throwable failure) {
        String text = failure.getMessage();
        String name = kafkaName(failure);
        return text == null ? name : name + ": " + text;
    }

    /** The name of the exception Apache's tools would show for a failure. */
    public static String kafkaName(Throwable failure) {
        if (failure instanceof ApiException api) {
            return ClientExceptions.kafkaName(api);
        }
        if (failure instanceof ToolException tool) {
            return tool.kafkaClass();
        }
        if (failure instanceof SerializationException) {
            return "org.apache.kafka.common.errors.SerializationException";
        }
        if (failure instanceof NoOffsetForPartitionException) {
            return "org.apache.kafka.clients.consumer.NoOffsetForPartitionException";
        }
        if (failure instanceof ConfigException) {
            return "org.apache.kafka.common.config.ConfigException";
        }
        return failure.getClass().getName();
    }
}
