package io.barnabas.tools.transactions;

import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.admin.Admin;
import io.barnabas.common.AppInfo;
import io.barnabas.common.config.ConfigException;
import io.barnabas.tools.ArgumentParser;
import io.barnabas.tools.ArgumentParser.Arguments;
import io.barnabas.tools.ArgumentParser.Type;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.admin.SubcommandTool;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;

/** {@code kafka-transactions.sh}: lists and describes transactions, and aborts hanging ones. */
public final class TransactionsCommand extends SubcommandTool {
    private static final String NAME = "kafka-transactions";
    private static final String BOOTSTRAP = "bootstrap-server";
    private static final String CONFIG = "command-config";
    private static final String VERSION = "version";
    private static final int DEFAULT_TIMEOUT_MINUTES = 15;
    private static final long MS_PER_MINUTE = 60_000;
    private static final List<String> COMMANDS =
            List.of("list", "describe", "describe-producers", "abort", "find-hanging");

    TransactionsCommand(PrintStream out, PrintStream err) {
        super(NAME, NAME + ".sh", COMMANDS, out, err);
    }

    public static void main(String[] args) {
        exit(new TransactionsCommand(System.out, System.err), args);
    }

    /** The options that stand before the command. */
    static ArgumentParser common() {
        return new ArgumentParser()
                .options(Type.STRING, BOOTSTRAP, CONFIG)
                .options(Type.FLAG, VERSION)
                .required(BOOTSTRAP);
    }

    /** The options of a command. */
    static ArgumentParser parser(String command) {
        ArgumentParser parser = new ArgumentParser();
        return switch (command) {
            case "list" -> parser.options(Type.LONG, "duration-filter");
            case "describe" -> parser.options(Type.STRING, "transactional-id").required("transactional-id");
            case "describe-producers" ->
                parser.options(Type.STRING, "topic")
                        .options(Type.INTEGER, "partition", "broker-id")
                        .required("partition", "topic");
            case "abort" ->
                parser.options(Type.STRING, "topic")
                        .options(Type.INTEGER, "partition", "coordinator-epoch")
                        .options(Type.LONG, "start-offset", "producer-id")
                        .options(Type.SHORT, "producer-epoch")
                        .required("partition", "topic");
            default ->
                parser.options(Type.STRING, "topic")
                        .options(Type.INTEGER, "partition", "broker-id", "max-transaction-timeout");
        };
    }

    private static List<String> required(String command) {
        return switch (command) {
            case "describe" -> List.of("transactional-id");
            case "describe-producers", "abort" -> List.of("partition", "topic");
            default -> List.of();
        };
    }

    @Override
    protected ArgumentParser options() {
        return common();
    }

    @Override
    protected ArgumentParser options(String command) {
        return parser(command);
    }

    @Override
    protected String[] withoutLetters(String[] words) {
        for (int i = 0; i < words.length; i++) {
            if (words[i].equals("-v")) {
                words[i] = "--" + VERSION;
            }
        }
        return words;
    }

    @Override
    protected boolean isAnswered(Arguments common) {
        if (common.has(VERSION)) {
            out.println(AppInfo.KAFKA_VERSION + " (Commit:" + AppInfo.KAFKA_COMMIT + ")");
        }
        return common.has(VERSION);
    }

    @Override
    protected int run(String command, Arguments common, Arguments arguments) {
        try {
            throwIfUnclear(command, arguments);
            try (Admin admin = admin(common)) {
                ask(admin, command, arguments);
                return SUCCESS;
            }
        } catch (TerseException e) {
            if (e.getCause() instanceof BootstrapException unreachable) {
                err.println(unreachable.getMessage());
                advise(unreachable);
            } else {
                err.println(e.getMessage());
                if (e.getCause() != null) {
                    hint(e.getCause());
                }
            }
            return FAILURE;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return FAILURE;
        } catch (ConfigException e) {
            return notStarted(e);
        }
    }

    /** Reports mistakes in the arguments that can be found without a cluster. */
    private static void throwIfUnclear(String command, Arguments arguments) {
        if (command.equals("find-hanging")) {
            if (!arguments.has("topic") && !arguments.has("broker-id")) {
                throw new TerseException(
                        "The `find-hanging` command requires either --topic or --broker-id to limit the"
                                + " scope of the search");
            }
            if (!arguments.has("topic") && arguments.has("partition")) {
                throw new TerseException("The --partition argument requires --topic to be provided");
            }
        }
        if (command.equals("abort") && !arguments.has("start-offset")) {
            if (!arguments.has("producer-id")) {
                throw new TerseException("The transaction to abort must be identified either with --start-offset (for"
                        + " brokers on 3.0 or above) or with --producer-id, --producer-epoch, and --coordinator-epoch"
                        + " (for older brokers)");
            }
            for (String option : List.of("producer-epoch", "coordinator-epoch")) {
                if (!arguments.has(option)) {
                    throw new TerseException("Missing required argument --" + option);
                }
            }
        }
    }

    private static Admin admin(Arguments common) {
        try {
            return connect(common.string(BOOTSTRAP, null), common.string(CONFIG, null), null);
        } catch (IOException e) {
            throw Answers.failure("Failed to load admin client properties", e);
        }
    }

    private int notStarted(ConfigException e) {
        if (isAboutServers(e)) {
            err.println(
                    "Exception in thread \"main\" org.apache.kafka.common.KafkaException: Failed to create new KafkaAdminClient");
            err.println("Caused by: " + kafkaText(e));
        } else {
            err.println("Exception in thread \"main\" " + kafkaText(e));
        }
        hint(e);
        return FAILURE;
    }

    private void ask(Admin admin, String command, Arguments arguments) throws InterruptedException {
        TransactionQueries queries = new TransactionQueries(admin, arguments, out);
        switch (command) {
            case "list" -> queries.list();
            case "describe" -> queries.describe(System.currentTimeMillis());
            case "describe-producers" -> queries.describeProducers();
            case "abort" -> queries.abort();
            default -> {
                long minutes = arguments.integer("max-transaction-timeout", DEFAULT_TIMEOUT_MINUTES);
                Integer broker = arguments.has("broker-id") ? arguments.integer("broker-id", -1) : null;
                Integer partition = arguments.has("partition") ? arguments.integer("partition", -1) : null;
                new HangingTransactions(admin, broker, minutes * MS_PER_MINUTE, System.currentTimeMillis())
                        .find(arguments.string("topic", null), partition, out);
            }
        }
    }
}
