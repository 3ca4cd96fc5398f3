package io.barnabas.tools.admin;

import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.admin.Admin;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.Result;
import io.barnabas.tools.SharedHelp;
import java.io.IOException;
import java.io.PrintStream;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code kafka-cluster.sh}: prints the cluster id, or unregisters a broker. */
@UsesCluster(changedBy = "unregister")
@Command(
        name = "kafka-cluster.sh",
        description = "Prints the id of a cluster.",
        subcommands = {ClusterTool.ClusterId.class, ClusterTool.Unregister.class},
        footer = {
            "# Print the id of the cluster",
            "kafka-cluster.sh cluster-id --bootstrap-server localhost:9092",
            "# The same through a listener that requires a login",
            "kafka-cluster.sh cluster-id --bootstrap-server localhost:9093 --config client.properties"
        })
public final class ClusterTool extends AdminTool {
    @Mixin
    final JsonOption json = new JsonOption();

    ClusterTool(PrintStream out, PrintStream err) {
        super(Syntax.ARGPARSE, out, err);
    }

    public static void main(String[] args) {
        exit(new ClusterTool(System.out, System.err), args);
    }

    /** A subcommand. The options of the connection follow its name. */
    abstract static class Subcommand implements Callable<Integer> {
        @ParentCommand
        ClusterTool tool;

        @Heading("Connection")
        @Option(
                names = {"-b", "--bootstrap-server"},
                paramLabel = "HOST:PORT",
                description = SharedHelp.BOOTSTRAP_SERVER)
        String bootstrapServer;

        @Option(
                names = {"-c", "--config", "--command-config"},
                paramLabel = "FILE",
                description = SharedHelp.CLIENT_SETTINGS)
        String config;

        @Option(
                names = {"-C", "--bootstrap-controller"},
                paramLabel = "HOST:PORT",
                description = "Refused: a cluster with ZooKeeper has no KRaft controllers.")
        String bootstrapController;

        /** Sends the request, prints the result and returns the exit code. */
        abstract int execute(Admin admin) throws ExecutionException, InterruptedException;

        @Override
        public Integer call() throws IOException, ExecutionException, InterruptedException {
            tool.given().exclude("bootstrap-server", "bootstrap-controller");
            if (bootstrapController != null) {
                return tool.refuseControllers();
            }
            tool.given().require("bootstrap-server");
            try (Admin admin = connect(bootstrapServer, config, null)) {
                return execute(admin);
            }
        }
    }

    @Command(
            name = "cluster-id",
            description = "Prints the id that the cluster got at its first start.",
            footer = {
                "# Keep only the id, for a script",
                "kafka-cluster.sh cluster-id --bootstrap-server localhost:9092 | cut -d ' ' -f 3"
            })
    static final class ClusterId extends Subcommand {
        @Override
        int execute(Admin admin) throws ExecutionException, InterruptedException {
            String clusterId = admin.describeCluster().get().clusterId();
            tool.json.print(new FoundId(clusterId), tool.out);
            return clusterId == null ? FAILURE : SUCCESS;
        }
    }

    private record FoundId(String clusterId) implements Result {
        @Override
        public void printText(PrintStream out) {
            out.println(clusterId == null ? "No cluster ID found." : "Cluster ID: " + clusterId);
        }

        @Override
        public JsonObject json() {
            return new JsonObject().with("clusterId", clusterId);
        }
    }

    @Command(
            name = "unregister",
            description =
                    "Removes a broker from a KRaft cluster. No effect with ZooKeeper, where a registration ends with its session.",
            footer = {
                "# Ask the cluster to forget broker 7",
                "kafka-cluster.sh unregister --bootstrap-server localhost:9092 --id 7"
            })
    static final class Unregister extends Subcommand {
        @Heading("Which broker")
        @Option(
                names = {"-i", "--id"},
                paramLabel = "ID",
                required = true,
                description = "The id of the broker. Required.")
        int broker;

        @Override
        int execute(Admin admin) throws ExecutionException, InterruptedException {
            tool.json.refuse("unregister");
            try {
                admin.unregisterBroker(broker).get();
                tool.out.println("Broker " + broker + " is no longer registered.");
                return SUCCESS;
            } catch (ExecutionException e) {
                if (Errors.forException(e) != Errors.UNSUPPORTED_VERSION) {
                    throw e;
                }
                tool.out.println("The target cluster does not support the broker unregistration API.");
                return FAILURE;
            }
        }
    }
}
