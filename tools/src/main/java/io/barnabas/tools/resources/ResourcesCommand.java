package io.barnabas.tools.resources;

import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.admin.Admin;
import io.barnabas.common.config.Password;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.admin.AdminTool;
import io.barnabas.tools.resources.Change.State;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-resources.sh}: exports topics and users, compares the cluster with such files, and applies them. */
@Command(
        name = "kafka-resources.sh",
        description = "Keeps topics, users, ACLs and quotas in YAML files, in the format of Strimzi's KafkaTopic and"
                + " KafkaUser. It exports them, shows how the cluster differs from the files, and applies the files.",
        footer = {
            "# Write the cluster's topics and users into a new folder",
            "kafka-resources.sh --bootstrap-server localhost:9092 --export cluster",
            "# Onboard a team, with the password in the file billing.txt, and this in team/billing.yaml:",
            "#   apiVersion: kafka.strimzi.io/v1",
            "#   kind: KafkaTopic",
            "#   metadata: {name: billing.invoices}",
            "#   spec: {partitions: 6, replicas: 1, config: {retention.ms: 86400000}}",
            "#   ---",
            "#   apiVersion: kafka.strimzi.io/v1",
            "#   kind: KafkaUser",
            "#   metadata: {name: billing}",
            "#   spec:",
            "#     authentication: {type: scram-sha-512}",
            "#     quotas: {producerByteRate: 1048576, consumerByteRate: 2097152}",
            "#     authorization:",
            "#       type: simple",
            "#       acls:",
            "#         - resource: {type: topic, name: billing., patternType: prefix}",
            "#           operations: [Read, Write]",
            "#         - resource: {type: group, name: billing}",
            "#           operations: [Read]",
            "kafka-resources.sh --bootstrap-server localhost:9092 --from team"
                    + " --secret-file billing/password=billing.txt --execute --allow-dangerous",
            "# Show how the cluster differs from the files, and change nothing",
            "kafka-resources.sh --bootstrap-server localhost:9092 --from team"
        })
@UsesCluster(changedBy = "--execute")
public final class ResourcesCommand extends AdminTool {
    @Mixin
    final ResourcesOptions options = new ResourcesOptions();

    @Mixin
    final JsonOption json = new JsonOption();

    private final Passwords passwords;

    /** Whether the cluster may have changes that the output does not show yet. */
    private volatile boolean isApplying;

    ResourcesCommand(PrintStream out, PrintStream err, Map<String, String> environment) {
        super(Syntax.STANDARD, out, err);
        this.passwords = new Passwords(options, environment);
    }

    public static void main(String[] args) {
        exit(new ResourcesCommand(System.out, System.err, System.getenv()), args);
    }

    @Override
    public Integer call() throws IOException, ExecutionException, InterruptedException {
        options.check(given());
        Map<String, String> settings =
                clientSettings(options.bootstrapServer, options.commandConfig, "kafka-resources");
        if (options.export != null) {
            Export.checkIsFree(options.export);
            try (Admin admin = Admin.create(settings)) {
                json.print(Export.write(options.export, ClusterState.ofAll(admin)), out);
            }
            return SUCCESS;
        }
        Resources wanted = Resources.read(options.from);
        passwords.checkResets(wanted.users());
        try (Admin admin = Admin.create(settings)) {
            Plan plan = plan(wanted, ClusterState.of(admin, wanted), settings);
            Applier.validate(admin, plan, options.execute);
            String obstacle = obstacle(plan);
            if (options.execute && obstacle == null) {
                apply(admin, plan);
                obstacle = plan.count(State.FAILED) == 0
                        ? null
                        : "Not all changes were applied. Remove the cause, and run the command again.";
            }
            json.print(plan, out);
            return conclude(plan, obstacle);
        } finally {
            isApplying = false;
        }
    }

    private void apply(Admin admin, Plan plan) throws InterruptedException {
        Map<String, Password> byPrincipal = readPasswords(plan);
        Runtime.getRuntime().addShutdownHook(new Thread(this::reportInterruption, "resources-shutdown-hook"));
        isApplying = true;
        Applier.apply(admin, plan, byPrincipal);
    }

    private void reportInterruption() {
        if (isApplying) {
            err.println("Interrupted: some changes may have been applied, and running the command again shows and"
                    + " finishes the rest.");
            err.flush();
        }
    }

    private Plan plan(Resources wanted, ClusterState cluster, Map<String, String> settings) {
        Plan plan = new Plan();
        plan.notes.addAll(wanted.notes());
        wanted.topics().forEach(topic -> TopicPlanner.plan(plan, topic, cluster.topics.get(topic.name())));
        wanted.users().forEach(new UserPlanner(plan, cluster, passwords)::plan);
        String ownPrincipal = options.ownPrincipal != null ? options.ownPrincipal : LockoutGuard.principalOf(settings);
        new LockoutGuard(plan, cluster, options, ownPrincipal).check();
        return plan;
    }

    /** Returns why the plan must not be applied, or null. */
    private String obstacle(Plan plan) {
        if (plan.count(State.REFUSED) > 0) {
            return "Nothing was changed. The files cannot be applied while a change is refused.";
        }
        return options.execute && !options.allowDangerous && plan.dangers() > 0
                ? "Nothing was changed. Check the dangerous changes, and add --allow-dangerous if you want them."
                : null;
    }

    /** Reads them all before the first change, so that a missing one leaves nothing half done. */
    private Map<String, Password> readPasswords(Plan plan) {
        return plan.passwords.stream()
                .filter(change -> change.state == State.PLANNED)
                .collect(Collectors.toMap(change -> change.subject, change -> passwords.read(change.value)));
    }

    private int conclude(Plan plan, String obstacle) {
        out.flush();
        if (obstacle != null) {
            err.println(obstacle);
            return FAILURE;
        } else if (plan.count(State.PLANNED) > 0) {
            hint("to apply the changes, add --execute" + (plan.dangers() > 0 ? " --allow-dangerous." : "."));
        }
        return plan.changes().allMatch(change -> change.state == State.APPLIED) ? SUCCESS : PROBLEMS;
    }

    @Override
    protected int failed(Exception failure) {
        return failedPlainly("The cluster", failure);
    }
}
