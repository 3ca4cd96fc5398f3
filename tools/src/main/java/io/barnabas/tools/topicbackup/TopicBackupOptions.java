package io.barnabas.tools.topicbackup;

import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.common.ShellWord;
import io.barnabas.controller.ReplicaPlacer;
import io.barnabas.metadata.TopicNames;
import io.barnabas.storage.tier.StoreSettings;
import io.barnabas.tools.SharedHelp;
import io.barnabas.tools.Times;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code kafka-backup.sh}. */
final class TopicBackupOptions {
    private static final List<String> STORE = List.of("s3-endpoint", "s3-region", "s3-path-style");

    /** For each action, the options that it requires, and after the bar those that it allows. */
    private static final Map<String, String> ACTIONS = Map.of(
            "backup",
                    "bootstrap-server to | command-config topic include exclude schemas-topic full allow-unencrypted rate-limit",
            "list", "from | topic include exclude run",
            "verify", "from | run rate-limit",
            "check", "from max-age | topic include exclude metrics-file",
            "prune", "from keep | topic include execute",
            "restore",
                    "bootstrap-server from | command-config topic include exclude run until as group all-groups"
                            + " replication-factor allow-unencrypted allow-erased rate-limit execute"
                            + " skip-damaged skip-damaged-in allow-inconsistent ignore-cut",
            "end-freeze", "bootstrap-server from | command-config topic include exclude execute",
            "plan-cluster",
                    "from plan brokers | topic include exclude run until replication-factor allow-unencrypted allow-erased execute"
                            + " skip-damaged skip-damaged-in allow-inconsistent ignore-cut",
            "restore-broker", "from plan | override rate-limit execute",
            "restore-zookeeper", "plan inventories | zk-tls-config-file execute");

    @Heading("Actions")
    @Option(
            names = "--backup",
            description = "Add a run with the new records, the topics' settings and the groups' offsets.")
    boolean backup;

    @Option(names = "--list", description = "Show the runs and their topics.")
    boolean list;

    @Option(
            names = "--verify",
            description = "Read all objects, check their checksums, and note damage for the next --backup.")
    boolean verify;

    @Option(
            names = "--check",
            description = "For monitoring: exit with 1 if a topic's newest complete copy is older than --max-age.")
    boolean check;

    @Option(
            names = "--prune",
            description =
                    "Delete the runs that are older than --keep. It keeps the last copy of each topic, and its copy from before an accident.")
    boolean prune;

    @Option(
            names = "--restore",
            description = "Create topics in a running cluster, and write their records with new offsets.")
    boolean restore;

    @Option(
            names = "--end-freeze",
            description = "Give the topics of --restore their own retention back, and show what that deletes.")
    boolean endFreeze;

    @Option(
            names = "--plan-cluster",
            description = "Step 1 of a restore as a new cluster, which keeps every offset: write the plan file.")
    boolean planCluster;

    @Option(
            names = "--restore-broker",
            paramLabel = "FILE",
            description =
                    "Step 2: fill the empty log directories of the broker with this server.properties. Run it on that broker's machine.")
    Path restoreBroker;

    @Option(
            names = "--restore-zookeeper",
            paramLabel = "HOST:PORT",
            description = "Step 3: write the znodes to this empty zookeeper.connect, when all brokers are complete.")
    String restoreZooKeeper;

    @Option(
            names = "--execute",
            description =
                    "Carry out --prune, --end-freeze or a step of a restore. Without it, they only print their plan.")
    boolean execute;

    @Heading("Store")
    @Option(
            names = "--to",
            paramLabel = "URL",
            description = "Where --backup writes: s3://BUCKET/PREFIX, or a folder that exists.")
    String to;

    @Option(names = "--from", paramLabel = "URL", description = "Where the other actions find the backup.")
    String from;

    @Option(
            names = "--s3-endpoint",
            paramLabel = "URL",
            description =
                    "The address of a store other than Amazon's. Credentials come from the environment, such as AWS_ACCESS_KEY_ID.")
    String endpoint = "";

    @Option(
            names = "--s3-region",
            paramLabel = "REGION",
            description = "The bucket's region. Default: that of the environment.")
    String region = "";

    @Option(
            names = "--s3-path-style",
            paramLabel = "true|false",
            description =
                    "Whether the bucket is named in the path instead of the host name. Default: true with --s3-endpoint.")
    String pathStyle = "";

    @Option(
            names = "--rate-limit",
            paramLabel = "MB",
            description = "Copy at most so many megabytes of records per second.")
    Double rateLimit;

    @Heading("Topics")
    @Option(
            names = "--topic",
            paramLabel = "TOPIC",
            description =
                    "A topic. Repeatable. Default: all. With --prune: a topic whose copies from before an accident may be deleted.")
    Set<String> topics = new TreeSet<>();

    @Option(
            names = "--include",
            paramLabel = "REGEX",
            description = "The topics whose whole name matches, like --topic.")
    Pattern include;

    @Option(names = "--exclude", paramLabel = "REGEX", description = "Leave out the topics whose whole name matches.")
    Pattern exclude;

    @Option(
            names = "--allow-unencrypted",
            description =
                    "Let --backup save encrypted topics in readable form, or let a restore store them unencrypted.")
    boolean allowUnencrypted;

    @Heading("Backup and pruning")
    @Option(
            names = "--schemas-topic",
            paramLabel = "TOPIC",
            description = "The schema registry's topic. It is always saved, and last. Default: _schemas.")
    String schemasTopic = "_schemas";

    @Option(names = "--full", description = "Copy all records again, and not only the new ones.")
    boolean full;

    @Option(
            names = "--keep",
            paramLabel = "TIME",
            description = "How far before the newest run --prune keeps runs, in s, m, h or d. For example, 30d.")
    String keep;

    @Heading("Monitoring")
    @Option(
            names = "--max-age",
            paramLabel = "TIME",
            description = "The age that --check allows, in s, m, h or d. For example, 3h.")
    String maxAge;

    @Option(
            names = "--metrics-file",
            paramLabel = "FILE",
            description = "Let --check also write this file for the textfile collector of Prometheus' node exporter.")
    Path metricsFile;

    @Heading("Restore")
    @Option(
            names = "--run",
            paramLabel = "RUN",
            description = "A run of --list, such as 42-3fa9c1d0 or 42. Default: the newest.")
    String run;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description =
                    "Restore the last run that ended before this time, and the later records up to the first one with a later"
                            + " timestamp. Transactional topics and those of Kafka Streams stop at that run's cut. For example, 2027-01-04T09:00:00Z.")
    String until;

    @Option(names = "--as", paramLabel = "TOPIC", description = "Restore the one --topic under this name.")
    String newName;

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description = "Translate the offsets of this inactive group. Repeatable.")
    Set<String> groups = new TreeSet<>();

    @Option(names = "--all-groups", description = "Translate the offsets of all inactive groups.")
    boolean allGroups;

    @Option(
            names = "--replication-factor",
            paramLabel = "N",
            description = "The replicas of each partition. Default: as saved, but at most one on each broker.")
    Short replicationFactor;

    @Option(
            names = "--allow-erased",
            description = "Restore a run from before an erasure, which brings the erased records back.")
    boolean allowErased;

    @Option(
            names = "--allow-inconsistent",
            description =
                    "Restore transactional topics without a cut. That can split transactions, and groups repeat records.")
    boolean allowInconsistent;

    @Option(
            names = "--ignore-cut",
            description = "Also restore the saved records after the run's cut, with the risks of --allow-inconsistent.")
    boolean ignoreCut;

    @Option(
            names = "--skip-damaged",
            description = "Check all objects first, leave out the records of damaged ones, and name their offsets.")
    boolean skipDamaged;

    @Option(
            names = "--skip-damaged-in",
            paramLabel = "TOPIC",
            description =
                    "The same for one topic, even if it is compacted or has the schemas. Deleted keys can return, and schema"
                            + " ids can be used twice. Repeatable.")
    Set<String> skipDamagedIn = new TreeSet<>();

    @Heading("Restore as a new cluster")
    @Option(
            names = "--plan",
            paramLabel = "FILE",
            description = "The plan file, which step 1 writes and the other steps read.")
    Path plan;

    @Option(
            names = "--brokers",
            paramLabel = "ID[:RACK]",
            split = ",",
            description = "The brokers of the new cluster, separated by commas. For example, 1,2,3 or 1:east,2:west.")
    List<String> brokerList = new ArrayList<>();

    @Option(
            names = "--override",
            paramLabel = "KEY=VALUE",
            description = "A setting that the broker gets on its command line. Repeatable.")
    List<String> overrides = new ArrayList<>();

    @Option(
            names = "--inventories",
            paramLabel = "FILE",
            arity = "1..*",
            description = "The files that step 2 has written, one for each broker.")
    List<Path> inventories = new ArrayList<>();

    @Option(
            names = "--zk-tls-config-file",
            paramLabel = "FILE",
            description =
                    "A properties file with the zookeeper.ssl.* settings for TLS, such as server.properties. For SASL, put the"
                            + " brokers' -Djava.security.auth.login.config into KAFKA_OPTS.")
    String tlsFile;

    @Heading("Connection")
    @Option(
            names = "--bootstrap-server",
            paramLabel = "HOST:PORT",
            description =
                    "Some brokers of the cluster, separated by commas. Required for --backup, --restore and --end-freeze.")
    String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    private List<String> commandLine = List.of();

    /** @throws UsageException if the options do not go together, or a value is invalid */
    void check(GivenOptions given) {
        commandLine = given.words();
        String[] actions = new TreeSet<>(ACTIONS.keySet()).toArray(String[]::new);
        given.requireOne(actions);
        String action = given.among(actions).get(0);
        Set<String> others = new TreeSet<>(STORE);
        ACTIONS.values().forEach(each -> others.addAll(words(each)));
        others.removeAll(words(ACTIONS.get(action)));
        if (restoreZooKeeper == null) {
            others.removeAll(STORE);
        }
        given.require(words(ACTIONS.get(action).split("\\|", 2)[0]).toArray(String[]::new));
        given.exclude(action, others.toArray(String[]::new));
        given.exclude("run", "until");
        given.exclude("group", "all-groups");
        given.exclude("as", "include");
        require(newName == null || topics.size() == 1, "--as needs exactly one --topic");
        require(rateLimit == null || rateLimit >= 0.001, "--rate-limit must be at least 0.001");
        require(replicationFactor == null || replicationFactor > 0, "--replication-factor must be at least 1");
        for (String topic : Stream.concat(topics.stream(), Stream.of(schemasTopic, newName))
                .filter(Objects::nonNull)
                .toList()) {
            require(
                    TopicNames.isValid(topic),
                    topic + " is not the name of a topic"
                            + (topics.contains(topic) && newName == null
                                    ? ". --include takes a regular expression"
                                    : ". A name has up to 249 letters, digits, dots, underscores and hyphens"));
            require(!Source.isInternal(topic), topic + " belongs to the brokers, and is neither saved nor restored");
        }
    }

    private static List<String> words(String text) {
        return List.of(text.split("[ |]+"));
    }

    private static void require(boolean condition, String mistake) {
        if (!condition) {
            throw new UsageException(mistake);
        }
    }

    /** Returns the command as it was given, without some options that have a value. */
    String command(String... dropped) {
        StringBuilder command = new StringBuilder("bin/kafka-backup.sh");
        for (Iterator<String> words = commandLine.iterator(); words.hasNext(); ) {
            String word = words.next();
            if (!List.of(dropped).contains(word.split("=", 2)[0])) {
                command.append(' ').append(ShellWord.quote(word));
            } else if (!word.contains("=")) {
                words.next();
            }
        }
        return command.toString();
    }

    Selection selection() {
        return new Selection(topics, include, exclude);
    }

    StoreSettings store() {
        String url = to != null ? to : from;
        require(!url.isBlank(), "--to and --from need a folder or s3://BUCKET/PREFIX");
        return StoreSettings.parse(
                Map.of(
                        "barnabas.tier.url",
                                url.matches("\\w\\w+:.*")
                                        ? url
                                        : Path.of(url).toUri().toString(),
                        "barnabas.tier.s3.endpoint", endpoint,
                        "barnabas.tier.s3.region", region,
                        "barnabas.tier.s3.path.style", pathStyle),
                "barnabas.tier.");
    }

    /** Replaces the broker's settings in a message of the store, which tiered storage also uses, with this command's options. */
    String inOwnTerms(String message) {
        return message.replace("barnabas.tier.url", to != null ? "--to" : "--from")
                .replace("barnabas.tier.s3.path.style", "--s3-path-style")
                .replace("barnabas.tier.s3.", "--s3-")
                .replace("the broker has the right", "this command has the right");
    }

    /** The options for S3 that were given, each after a blank. */
    String storeOptions() {
        return (endpoint.isEmpty() ? "" : " --s3-endpoint " + ShellWord.quote(endpoint))
                + (region.isEmpty() ? "" : " --s3-region " + ShellWord.quote(region))
                + (pathStyle.isEmpty() ? "" : " --s3-path-style " + pathStyle);
    }

    long untilMs() {
        return until == null
                ? RestorePoint.NO_CUT
                : Times.zoned(until)
                        .orElseThrow(
                                () -> new UsageException(
                                        "--until needs a time with its zone, such as 2027-01-04T09:00:00Z or 2027-01-04T10:00:00+01:00"));
    }

    long keepMs() {
        return durationMs("--keep", keep);
    }

    long maxAgeMs() {
        return durationMs("--max-age", maxAge);
    }

    private static long durationMs(String option, String value) {
        return Times.durationMs(value)
                .orElseThrow(() -> new UsageException(option + " needs a number and a unit, such as 30d or 12h"));
    }

    /** Returns the replication factor of a topic in a cluster with so many brokers. */
    int replicas(SavedTopic topic, int brokers) {
        return replicationFactor != null ? replicationFactor : Math.min(topic.replicationFactor(), brokers);
    }

    List<ReplicaPlacer.Candidate> brokers() {
        Map<Integer, ReplicaPlacer.Candidate> brokers = new TreeMap<>();
        for (String broker : brokerList) {
            require(broker.matches("\\d{1,9}(:.+)?"), "--brokers needs broker ids, such as 1,2,3 or 1:east,2:west");
            String[] parts = broker.split(":", 2);
            int id = Integer.parseInt(parts[0]);
            var candidate =
                    new ReplicaPlacer.Candidate(id, Stream.of(parts).skip(1).findFirst());
            require(brokers.put(id, candidate) == null, "--brokers names broker " + id + " twice");
        }
        require(
                !ReplicaPlacer.isRackInformationIncomplete(brokers.values()),
                "--brokers must give a rack to all brokers, or to none");
        return List.copyOf(brokers.values());
    }
}
