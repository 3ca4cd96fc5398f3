package io.barnabas.tools;

import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.LateNettyLogging;
import io.barnabas.clients.consumer.NoOffsetForPartitionException;
import io.barnabas.clients.errors.ClientExceptions;
import io.barnabas.clients.serialization.SerializationException;
import io.barnabas.common.AppInfo;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.protocol.ApiException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/** The base of every command: its streams, its usage text and its exit codes. */
public abstract class Tool {
    public static final int SUCCESS = 0;
    public static final int FAILURE = 1;

    private static final String BOOTSTRAP_TIMEOUT_MS = "3000";

    public final PrintStream out;
    public final PrintStream err;
    private final String usageName;

    /**
     * @param usageName the command's name in {@code bin/}, without its ending
     */
    public Tool(String usageName, PrintStream out, PrintStream err) {
        this.usageName = usageName;
        this.out = out;
        this.err = err;
    }

    /** Does the work and returns the exit status. */
    public abstract int run(String[] args);

    /** Runs the tool from {@code main}, flushes its output and exits with its status. */
    public static void exit(Tool tool, String[] args) {
        int status = tool.run(args);
        tool.out.flush();
        tool.err.flush();
        System.exit(status);
    }

    /** Prints the error or the tool's description, and then the usage text. */
    public final int printUsage(String message) {
        err.println(message);
        err.print(usage());
        return FAILURE;
    }

    /** Prints the error in the command line, then the usage text, then a hint. The hint comes last so that it stays visible. */
    public final int printUsage(RuntimeException mistake) {
        printUsage(mistake.getMessage());
        hint(mistake);
        return FAILURE;
    }

    /** Prints advice for a failure if there is any. */
    public final void hint(Throwable failure) {
        hint(Hints.of(failure));
    }

    /** Prints the advice unless it is null. */
    public final void hint(String cure) {
        if (cure != null) {
            err.println(Hints.PREFIX + cure);
        }
    }

    public final int printVersion() {
        out.println(AppInfo.KAFKA_VERSION);
        return SUCCESS;
    }

    /** The usage text, as the command prints it. */
    public final String usage() {
        return usage(usageName);
    }

    /** A usage text by its name, for commands that have several. */
    protected static String usage(String name) {
        try (InputStream text = Tool.class.getResourceAsStream(name + ".usage")) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("The usage text of " + name + " is not readable", e);
        }
    }

    /**
     * The settings in a file of {@code key=value} lines.
     *
     * @throws NoSuchFileException when there is no such file; its message is the file's name
     */
    public static Map<String, String> propertiesFrom(String file) throws IOException {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(Path.of(file), StandardCharsets.ISO_8859_1)) {
            properties.load(reader);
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
        LateNettyLogging.install();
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
        if (failure instanceof OptionException option) {
            return option.kafkaClass();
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

    /** Prints why no broker could be reached, and what to check. */
    public final void advise(BootstrapException failure) {
        ConnectionAdvice.of(failure).forEach(err::println);
    }
}
