package io.barnabas.tools.tier;

import static io.barnabas.tools.tier.ClientCluster.await;
import static io.barnabas.tools.tier.ClientCluster.tieredAmong;
import static io.barnabas.tools.tier.ClientCluster.unless;

import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.ClusterDescription;
import io.barnabas.clients.admin.Config;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.clients.admin.NewTopic;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.Errors;
import io.barnabas.diagnosis.TierProblems;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.PropertiesFile;
import io.barnabas.server.handler.NewTopics;
import io.barnabas.storage.tier.BuiltInStore;
import io.barnabas.storage.tier.MetadataRecords;
import io.barnabas.storage.tier.StoreSettings;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.Problem;
import io.barnabas.tools.StepwiseResult;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.admin.AdminTool;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-tier.sh}: shows tiered topics, and compares the built-in store with {@code __remote_log_metadata}. */
@UsesCluster(changedBy = "--execute")
@Command(
        name = "kafka-tier.sh",
        description =
                "Shows what tiered topics have locally and remotely. For the built-in store it also verifies the objects,"
                        + " deletes orphans, rebuilds lost metadata, and salvages lost records.",
        footer = {
            "# Show the sizes of the tiered topics, and their problems",
            "kafka-tier.sh --bootstrap-server localhost:9092 --status",
            "# Check that the store has every segment",
            "kafka-tier.sh --bootstrap-server localhost:9092 --broker-config server.properties --verify",
            "# Record the segments again after the loss of __remote_log_metadata",
            "kafka-tier.sh --bootstrap-server localhost:9092 --broker-config server.properties --rebuild --execute"
        })
public final class TierCommand extends AdminTool {
    @Mixin
    final TierOptions options = new TierOptions();

    @Mixin
    final JsonOption json = new JsonOption();

    TierCommand(PrintStream out, PrintStream err) {
        super(Syntax.STANDARD, out, err);
    }

    public static void main(String[] args) {
        exit(new TierCommand(System.out, System.err), args);
    }

    @Override
    public Integer call() throws IOException, ExecutionException, InterruptedException {
        options.check(given());
        Uuid namedId = options.namedId();
        KafkaConfig broker = options.status ? null : brokerConfig();
        Map<String, String> settings = clientSettings(options.bootstrapServer, options.commandConfig, "kafka-tier");
        try (Admin admin = Admin.create(settings);
                StepwiseResult result = new StepwiseResult(json, out, err, options.status || options.verify)) {
            boolean areNamed = !options.topics.isEmpty();
            List<TopicDescription> topics = areNamed ? describeTopics(admin, options.topics) : tieredTopics(admin);
            if (options.status) {
                return printStatus(admin, settings, topics, areNamed, result);
            }
            Set<Uuid> ids = namedId != null
                    ? Set.of(namedId)
                    : areNamed ? topics.stream().map(TopicDescription::topicId).collect(Collectors.toSet()) : null;
            return survey(admin, settings, broker, topics, ids, result);
        }
    }

    private int printStatus(
            Admin admin,
            Map<String, String> settings,
            List<TopicDescription> topics,
            boolean areNamed,
            StepwiseResult result) {
        List<TopicDescription> shown = new ArrayList<>(topics);
        if (areNamed) {
            Set<String> tiered = Set.copyOf(tieredAmong(admin, options.topics));
            shown.removeIf(topic -> !tiered.contains(topic.name()));
            options.topics.stream().filter(name -> !tiered.contains(name)).forEach(name -> json.messages(out, err)
                    .println("The topic " + name + " is not tiered: it lacks remote.storage.enable=true."));
        }
        StatusReport report = new StatusReport(result, admin, settings);
        report.print(shown, options.topics);
        return report.hasProblems() ? PROBLEMS : SUCCESS;
    }

    private KafkaConfig brokerConfig() {
        KafkaConfig config = KafkaConfig.of(PropertiesFile.read(options.brokerConfig));
        if (config.builtInStore().isEmpty()) {
            throw new TerseException(
                    options.brokerConfig + " has no barnabas.tier.url.",
                    "this action needs the built-in store. With a plugin, only --status works.");
        }
        return config;
    }

    /** @param ids null for all */
    private int survey(
            Admin admin,
            Map<String, String> settings,
            KafkaConfig broker,
            List<TopicDescription> topics,
            Set<Uuid> ids,
            StepwiseResult result)
            throws IOException, ExecutionException, InterruptedException {
        TopicDescription target = options.into == null
                ? null
                : describeTopics(admin, List.of(options.into)).get(0);
        if (target != null && ids.contains(target.topicId())) {
            throw new TerseException("--into must name another topic.");
        }
        StoreSettings location = broker.builtInStore().orElseThrow();
        ClusterDescription described = await(admin.describeCluster());
        // A backup of the store is a valid source of lost records.
        if (options.execute && !options.salvage) {
            requireStoreOfBrokers(admin, described, location);
        }
        if (options.execute && options.orphans) {
            requireDeletionsOfBrokers(admin);
        }
        var metadata = NewTopics.creation(MetadataRecords.TOPIC, broker);
        NewTopic expected = new NewTopic(metadata.name(), metadata.numPartitions(), metadata.replicationFactor())
                .configs(metadata.configs());
        TierReport report = new TierReport(result, options.verbose);
        // The cluster's own id selects the objects, so those of another cluster are never seen.
        try (BuiltInStore store = BuiltInStore.open(location, described.clusterId());
                StoreWorkers workers = new StoreWorkers(store);
                ClientCluster cluster = new ClientCluster(admin, settings, expected)) {
            result.println("Cluster " + described.clusterId() + " in " + location.location());
            checkRetention(admin, expected, report);
            StoreSurvey.Action action = action(workers, report, cluster, target);
            result.add(fields -> fields.with("clusterId", described.clusterId())
                    .with("store", location.location())
                    .with("executed", false));
            try {
                new StoreSurvey(cluster, report, id -> ids == null || ids.contains(id)).run(store, topics, action);
            } finally {
                report.print();
                result.add(action::addTotals);
            }
            if (options.execute) {
                result.setExecuted();
            }
            result.text().println();
            result.println(action.summary());
        }
        return report.hasProblems() ? PROBLEMS : SUCCESS;
    }

    private StoreSurvey.Action action(
            StoreWorkers store, TierReport report, TierCluster cluster, TopicDescription target) {
        long nowMs = System.currentTimeMillis();
        boolean isNamed = options.topicId != null;
        if (options.verify) {
            return new Verification(store, report, options.checksums);
        }
        if (options.salvage) {
            return new Salvage(store, report, cluster, target, isNamed, options.checksums, options.execute);
        }
        return options.orphans
                ? new Orphans(store, report, isNamed, options.execute, nowMs)
                : new Rebuild(store, report, cluster, options.checksums, options.execute, nowMs);
    }

    /** Reports a metadata topic whose retention is limited. Apache's brokers create it with their defaults if a client names it. */
    private static void checkRetention(Admin admin, NewTopic expected, TierReport report) {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, expected.name());
        unless(
                        Errors.UNKNOWN_TOPIC_OR_PARTITION,
                        admin.describeConfigs(List.of(topic)).get(topic))
                .ifPresent(config -> {
                    for (String name : List.of("retention.ms", "retention.bytes")) {
                        String value = config.get(name).value();
                        if (!value.equals("-1")
                                && !value.equals(expected.configs().get(name))) {
                            report.problem(Problem.of(
                                    expected.name(),
                                    expected.name() + " has " + name + "=" + value
                                            + ", so it loses records. Set it to -1."));
                        }
                    }
                });
    }

    /**
     * Refuses a store that the brokers do not use. The marker is no proof, because a backup has it too. Apache's brokers do not show their
     * store.
     */
    private void requireStoreOfBrokers(Admin admin, ClusterDescription cluster, StoreSettings location) {
        List<ConfigResource> brokers = cluster.nodes().stream()
                .map(node -> new ConfigResource(ConfigResource.Type.BROKER, node.idString()))
                .toList();
        List<String> used = admin.describeConfigs(brokers).values().stream()
                .flatMap(config -> StoreSettings.ofBroker(storeSettings(await(config))).stream())
                .map(StoreSettings::location)
                .toList();
        if (!used.isEmpty() && !used.contains(location.location())) {
            throw new TerseException(options.brokerConfig + " names " + location.location() + ", but the brokers use "
                    + used.get(0) + ". Nothing has changed.");
        }
    }

    /**
     * Refuses to delete while the brokers have suspended their deletions. In a cloned cluster, unused objects may be the original's data.
     */
    private static void requireDeletionsOfBrokers(Admin admin) {
        await(admin.privateCalls().describeTier(List.of(), ClientCluster.PER_BROKER)).received().values().stream()
                .flatMap(response -> response.problems().stream())
                .filter(problem -> problem.startsWith(TierProblems.DELETIONS_SUSPENDED))
                .findFirst()
                .ifPresent(problem -> {
                    throw new TerseException(problem + " Nothing has changed.");
                });
    }

    private static Map<String, String> storeSettings(Config config) {
        Map<String, String> settings = new HashMap<>();
        config.entries().stream()
                .filter(entry -> entry.name().startsWith("barnabas.tier."))
                .forEach(entry -> settings.put(entry.name(), entry.value()));
        return settings;
    }

    /** Leaves out the topics that are deleted meanwhile. */
    private static List<TopicDescription> tieredTopics(Admin admin) {
        List<String> tiered = tieredAmong(admin, await(admin.listTopics(false)).keySet());
        return admin.describeTopics(tiered).values().stream()
                .flatMap(topic -> unless(Errors.UNKNOWN_TOPIC_OR_PARTITION, topic).stream())
                .toList();
    }

    @Override
    protected int failed(Exception failure) {
        return failedPlainly("The cluster", failure);
    }
}
