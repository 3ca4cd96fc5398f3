package io.barnabas.tools.transactions;

import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.admin.AbortTransactionSpec;
import io.barnabas.clients.admin.Admin;
import io.barnabas.common.AppInfo;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.SharedHelp;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.admin.AdminTool;
import java.io.IOException;
import java.io.PrintStream;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code kafka-transactions.sh}: lists and describes transactions, and aborts hanging ones. */
@UsesCluster(changedBy = "abort")
@Command(
        name = "kafka-transactions.sh",
        description = "Shows transactions and their producers, and finds and aborts transactions that hang.",
        subcommands = {
            TransactionsCommand.ListAll.class,
            TransactionsCommand.Describe.class,
            TransactionsCommand.DescribeProducers.class,
            TransactionsCommand.FindHanging.class,
            TransactionsCommand.Abort.class
        },
        footer = {
            "# List the transactional ids with their states",
            "kafka-transactions.sh --bootstrap-server localhost:9092 list",
            "# Find the transactions that block read_committed consumers of a topic",
            "kafka-transactions.sh --bootstrap-server localhost:9092 find-hanging --topic orders"
        })
public final class TransactionsCommand extends AdminTool {
    private static final long MS_PER_MINUTE = 60_000;

    @Heading("Connection (before the command)")
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    @Option(
            names = {"-v", "--version"},
            versionHelp = true,
            description = "Print the release of Apache Kafka that this command is compatible with.")
    boolean version;

    @Mixin
    final JsonOption json = new JsonOption();

    TransactionsCommand(PrintStream out, PrintStream err) {
        super(Syntax.ARGPARSE, out, err);
    }

    public static void main(String[] args) {
        exit(new TransactionsCommand(System.out, System.err), args);
    }

    @Override
    protected String version() {
        return AppInfo.KAFKA_VERSION + " (Commit:" + AppInfo.KAFKA_COMMIT + ")";
    }

    @Override
    protected int failed(Exception failure) {
        if (!(failure instanceof TerseException)) {
            return super.failed(failure);
        }
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        err.println(cause instanceof BootstrapException ? cause.getMessage() : failure.getMessage());
        hint(cause);
        return FAILURE;
    }

    private Admin admin() {
        try {
            return connect(bootstrapServer, commandConfig, null);
        } catch (IOException e) {
            throw Responses.failure("Failed to load admin client properties", e);
        }
    }

    /** A subcommand, which uses the connection that the options before it describe. */
    abstract static class Subcommand implements Callable<Integer> {
        @ParentCommand
        TransactionsCommand tool;

        /** @throws UsageException if the options do not go together */
        void check() {}

        /** Sends the requests and prints the result. */
        abstract void execute(Admin admin) throws InterruptedException;

        @Override
        public Integer call() throws InterruptedException {
            tool.given().require("bootstrap-server");
            check();
            try (Admin admin = tool.admin()) {
                execute(admin);
                return SUCCESS;
            }
        }
    }

    @Command(
            name = "list",
            description = "Prints each transactional id with its coordinator, producer and state.",
            footer = {
                "# List the transactions that began more than a minute ago",
                "kafka-transactions.sh --bootstrap-server localhost:9092 list --duration-filter 60000"
            })
    static final class ListAll extends Subcommand {
        @Option(
                names = "--duration-filter",
                paramLabel = "MS",
                description = "Only transactions that began more than this many ms ago. Default: all.")
        long durationMs = -1;

        @Override
        void execute(Admin admin) throws InterruptedException {
            tool.json.print(new TransactionQueries(admin).list(durationMs), tool.out);
        }
    }

    @Command(
            name = "describe",
            description = "Prints the state, the age and the partitions of one transaction.",
            footer = {
                "# Describe each id that the command list prints",
                "kafka-transactions.sh --bootstrap-server localhost:9092 list | awk 'NR > 1 {print $1}' | xargs -I ID kafka-transactions.sh --bootstrap-server localhost:9092 describe --transactional-id ID"
            })
    static final class Describe extends Subcommand {
        @Option(
                names = "--transactional-id",
                paramLabel = "ID",
                required = true,
                description = "The producer's transactional.id. Required.")
        String id;

        @Override
        void execute(Admin admin) throws InterruptedException {
            tool.json.print(new TransactionQueries(admin).describe(id, System.currentTimeMillis()), tool.out);
        }
    }

    @Command(
            name = "describe-producers",
            description = "Prints the idempotent and transactional producers that a partition remembers.",
            footer = {
                "# Show the producers of a partition, and where their open transactions start",
                "kafka-transactions.sh --bootstrap-server localhost:9092 describe-producers --topic orders --partition 0"
            })
    static final class DescribeProducers extends Subcommand {
        @Option(names = "--topic", paramLabel = "NAME", required = true, description = "The topic. Required.")
        String topic;

        @Option(
                names = "--partition",
                paramLabel = "N",
                required = true,
                description = "The number of the partition. Required.")
        int partition;

        @Option(
                names = "--broker-id",
                paramLabel = "ID",
                description = "Ask the replica on this broker. Default: the leader.")
        Integer broker;

        @Override
        void execute(Admin admin) throws InterruptedException {
            TopicPartition where = new TopicPartition(topic, partition);
            tool.json.print(new TransactionQueries(admin).describeProducers(where, broker), tool.out);
        }
    }

    @Command(
            name = "find-hanging",
            description = "Finds open transactions that no coordinator will end.",
            footer = {
                "# Search all partitions of broker 0",
                "kafka-transactions.sh --bootstrap-server localhost:9092 find-hanging --broker-id 0"
            })
    static final class FindHanging extends Subcommand {
        @Option(
                names = "--topic",
                paramLabel = "NAME",
                description = "Search this topic. Required without --broker-id.")
        String topic;

        @Option(names = "--partition", paramLabel = "N", description = "Search only this partition of the topic.")
        Integer partition;

        @Option(
                names = "--broker-id",
                paramLabel = "ID",
                description = "Search the replicas on this broker. Default: the leaders.")
        Integer broker;

        @Option(
                names = "--max-transaction-timeout",
                paramLabel = "MINUTES",
                description =
                        "Skip producers that wrote within this time. Use the brokers' transaction.max.timeout.ms, in minutes. Default: ${DEFAULT-VALUE}.")
        int timeoutMinutes = 15;

        @Override
        void check() {
            if (topic == null && broker == null) {
                throw new UsageException("The `find-hanging` command requires either --topic or --broker-id");
            }
            if (topic == null && partition != null) {
                throw new UsageException("The --partition argument requires --topic to be provided");
            }
        }

        @Override
        void execute(Admin admin) throws InterruptedException {
            var search =
                    new HangingTransactions(admin, broker, timeoutMinutes * MS_PER_MINUTE, System.currentTimeMillis());
            tool.json.print(search.find(topic, partition), tool.out);
        }
    }

    @Command(
            name = "abort",
            description = "Aborts a hanging transaction in one partition.",
            footer = {
                "# Abort the transaction of a producer that find-hanging has printed",
                "kafka-transactions.sh --bootstrap-server localhost:9092 abort --topic orders --partition 0 --producer-id 4711 --producer-epoch 0 --coordinator-epoch 0"
            })
    static final class Abort extends Subcommand {
        @Option(names = "--topic", paramLabel = "NAME", required = true, description = "The topic. Required.")
        String topic;

        @Option(
                names = "--partition",
                paramLabel = "N",
                required = true,
                description = "The number of the partition. Required.")
        int partition;

        @Heading("Which transaction (the first option, or the other three; find-hanging prints them)")
        @Option(
                names = "--start-offset",
                paramLabel = "OFFSET",
                description = "Its first offset. The leader then supplies the other three values.")
        Long startOffset;

        @Option(names = "--producer-id", paramLabel = "ID", description = "The id of its producer.")
        Long producerId;

        @Option(names = "--producer-epoch", paramLabel = "EPOCH", description = "The epoch of its producer.")
        Short producerEpoch;

        @Option(names = "--coordinator-epoch", paramLabel = "EPOCH", description = "The epoch of its coordinator.")
        Integer coordinatorEpoch;

        @Override
        void check() {
            tool.json.refuse("abort");
            if (startOffset != null) {
                return;
            }
            if (producerId == null) {
                throw new UsageException(
                        "One of --start-offset, --producer-id is required",
                        "find-hanging prints both for each hanging transaction.");
            }
            if (producerEpoch == null || coordinatorEpoch == null) {
                throw new UsageException("Missing required argument "
                        + (producerEpoch == null ? "--producer-epoch" : "--coordinator-epoch"));
            }
        }

        @Override
        void execute(Admin admin) throws InterruptedException {
            TransactionQueries queries = new TransactionQueries(admin);
            TopicPartition where = new TopicPartition(topic, partition);
            // A producer without an earlier marker has the coordinator epoch -1. The marker then gets epoch 0.
            queries.abort(
                    startOffset != null
                            ? queries.startingAt(where, startOffset)
                            : new AbortTransactionSpec(
                                    where, producerId, producerEpoch, Math.max(0, coordinatorEpoch)));
        }
    }
}
