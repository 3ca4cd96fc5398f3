package io.barnabas.tools.reassign;

import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.admin.Admin;
import io.barnabas.tools.Result;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.admin.AdminTool;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-reassign-partitions.sh}: moves replicas between brokers, and between their folders. */
@UsesCluster(changedBy = {"--execute", "--verify", "--cancel"})
@Command(
        name = "kafka-reassign-partitions.sh",
        description = "Moves the replicas of partitions to other brokers or log directories.",
        footer = {
            "# Propose a plan that puts a topic on broker 0",
            "echo '{\"topics\":[{\"topic\":\"orders\"}]}' > topics.json &&"
                    + " kafka-reassign-partitions.sh --bootstrap-server localhost:9092"
                    + " --generate --topics-to-move-json-file topics.json --broker-list 0",
            "# Move one partition to broker 0",
            "echo '{\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"replicas\":[0]}]}' > plan.json &&"
                    + " kafka-reassign-partitions.sh --bootstrap-server localhost:9092"
                    + " --execute --reassignment-json-file plan.json",
            "# See whether it has arrived",
            "kafka-reassign-partitions.sh --bootstrap-server localhost:9092"
                    + " --verify --reassignment-json-file plan.json"
        })
public final class ReassignPartitionsCommand extends AdminTool {
    private static final String CLIENT_ID = "reassign-partitions-tool";

    @Mixin
    final ReassignPartitionsCommandOptions options = new ReassignPartitionsCommandOptions();

    ReassignPartitionsCommand(PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
    }

    public static void main(String[] args) {
        exit(new ReassignPartitionsCommand(System.out, System.err), args);
    }

    @Override
    public Integer call() throws IOException, ExecutionException, InterruptedException {
        options.check(given());
        try (Admin admin = connect(options.bootstrapServer, options.commandConfig, CLIENT_ID)) {
            Reassignment reassignment =
                    new Reassignment(admin, messages(), new ReplicaLogDirMoves(admin, messages(), System::nanoTime));
            if (options.generate) {
                print(new AssignmentGenerator(admin, new Random()::nextInt)
                        .generate(content(options.topicsFile), options.brokers, !options.ignoreRacks));
            } else if (options.execute) {
                Reassignment.Limits limits = new Reassignment.Limits(options.throttle, options.folderThrottle);
                reassignment.execute(plan(), options.additional, limits, options.timeoutMs);
            } else if (options.verify) {
                return reassignment.verify(plan(), options.preserveThrottles, this::print) ? SUCCESS : FAILURE;
            } else if (options.cancel) {
                reassignment.cancel(plan(), options.preserveThrottles, options.timeoutMs);
            } else {
                print(new MovesUnderWay(reassignment.underWay()));
            }
        }
        return SUCCESS;
    }

    private void print(Result result) {
        options.json.print(result, out);
    }

    private PrintStream messages() {
        return options.json.messages(out, err);
    }

    private ReassignmentFile plan() {
        return ReassignmentFile.parse(content(options.planFile));
    }

    /** Apache's command reports failures on standard output. */
    @Override
    protected int failed(Exception failure) {
        if (failure instanceof TerseException terse) {
            messages().println(terse.getMessage());
            hint(cure(terse));
            return FAILURE;
        }
        if (failure instanceof Throttles.MissingBrokersException missing) {
            messages().println("Error: org.apache.kafka.common.errors.TimeoutException: " + missing.getMessage());
            out.flush();
            hint(missing.hint());
            return FAILURE;
        }
        if (failure instanceof ReplicaLogDirMoves.FolderRefusedException refused) {
            messages().println("Error: " + refused.getMessage());
            messages().println(kafkaText(refused.getCause()));
            out.flush();
            hint(refused.hint());
            return FAILURE;
        }
        return failed(messages(), "Error: ", failure);
    }

    private static String cure(TerseException failure) {
        return failure.getMessage().startsWith("Timed out before log directory")
                ? "the replica is not on that broker yet: run --verify until it is, then --execute again; or give it more"
                        + " time with --timeout MS."
                : failure.hint();
    }
}
