package io.barnabas.tools.doctor;

import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.BootstrapServers;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.common.ShellWord;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.SharedHelp;
import io.barnabas.tools.Tool;
import io.barnabas.tools.doctor.lag.LagCheck;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code kafka-doctor.sh}: explains why a client cannot use its cluster, or runs the {@link LagCheck}, {@link MayStop} or the {@link Preflight}. The
 * exit status is 0 if there is no problem.
 */
@UsesCluster(changedBy = "--round-trip", notFor = "--preflight")
@Command(
        name = "kafka-doctor.sh",
        description = "Checks step by step whether a client can use a cluster, and says what to fix. Exits with 1 if a"
                + " step fails, for example while a partition cannot be read or written. It can also say why a consumer"
                + " group lags, whether a broker may be stopped, or whether Barnabas can replace it.",
        footer = {
            "# Check the way to the cluster, and show how many broker failures the topics tolerate",
            "kafka-doctor.sh --bootstrap-server localhost:9092",
            "# Check one topic, and ZooKeeper too",
            "kafka-doctor.sh --bootstrap-server localhost:9092 --topic orders --zookeeper localhost:2181",
            "# Check a login, and write and read a record",
            "kafka-doctor.sh --bootstrap-server localhost:9093 --command-config client.properties --round-trip"
        })
public final class DoctorCommand extends Tool {
    private static final int USUAL_BROKER_PORT = 9092;
    private static final int USUAL_ZOOKEEPER_PORT = 2181;
    private static final int MAX_TIMEOUT_MS = 60_000;

    @Heading("Connection")
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(names = "--broker-list", hidden = true)
    String brokerList;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    @Option(
            names = "--timeout-ms",
            paramLabel = "MS",
            description = "The wait for each answer, up to 60000. Default: ${DEFAULT-VALUE}.")
    int timeoutMs = 2000;

    @Mixin
    final JsonOption json = new JsonOption();

    @Heading("More checks")
    @Option(
            names = "--topic",
            paramLabel = "NAME",
            description = "Check that the client can see this topic, and show the tolerated failures only for it.")
    String topic;

    @Option(
            names = "--round-trip",
            description = "Write a record and read it back. It stays in --topic. Without --topic, a temporary topic is"
                    + " created.")
    boolean roundTrip;

    @Option(
            names = "--zookeeper",
            paramLabel = "HOST:PORT",
            description = "Check these ZooKeeper servers too, written as in zookeeper.connect. They also tell which"
                    + " brokers a partition without a leader waits for.")
    String zooKeeper;

    @Heading("If a consumer group lags")
    @Option(
            names = "--group",
            paramLabel = "NAME",
            description = "Observe this group, and say why it lags: no members, rebalances, a stuck partition, an open"
                    + " transaction, a quota, or slow consumers. Exit codes: 0 it keeps up, 1 unknown, 2 it lags.")
    String group;

    @Option(
            names = "--observe",
            paramLabel = "SECONDS",
            description = "Observe the group for this long, up to " + LagCheck.MAX_SECONDS
                    + ". Default: until the answer is certain, and at most " + LagCheck.DEFAULT_SECONDS + ".")
    Integer observeSeconds;

    @Heading("Before a broker is stopped")
    @Option(
            names = "--may-stop",
            paramLabel = "BROKER",
            description =
                    "Check that no partition would go offline or refuse writes with acks=all without the broker with"
                            + " this id. Exit codes: 0 yes, 1 unknown, 2 not yet, 3 never.")
    Integer mayStop;

    @Option(names = "--wait", paramLabel = "SECONDS", description = "Wait this long for a yes.")
    int waitSeconds;

    @Option(names = "--accept-never-safe", description = SharedHelp.ACCEPT_NEVER_SAFE)
    boolean acceptNeverSafe;

    @Heading("Before a broker is replaced")
    @Option(
            names = "--preflight",
            paramLabel = "FILE",
            description = "Check whether Barnabas can take over from the broker with this server.properties. Run it on"
                    + " that broker's machine, as its user and with its environment. Nothing is changed.")
    String preflight;

    @Option(
            names = "--override",
            paramLabel = "KEY=VALUE",
            description = "A setting on that broker's command line. Repeatable.")
    List<String> overrides = new ArrayList<>();

    @Option(
            names = "--version",
            versionHelp = true,
            description = "Print the release of Apache Kafka that this command is compatible with.")
    boolean version;

    DoctorCommand(PrintStream out, PrintStream err) {
        super(Syntax.STANDARD, out, err);
    }

    public static void main(String[] args) {
        exit(new DoctorCommand(System.out, System.err), args);
    }

    @Override
    public Integer call() throws IOException, ExecutionException, InterruptedException {
        if (bootstrapServer == null && brokerList == null && preflight == null) {
            throw UsageException.missing("bootstrap-server");
        }
        checkOptions();
        if (preflight != null) {
            if (bootstrapServer != null || commandConfig != null || topic != null || zooKeeper != null || roundTrip) {
                throw new UsageException("--preflight goes only with --override, --timeout-ms and --json");
            }
            Readiness readiness =
                    new Readiness(new Preflight(timeoutMs).run(Path.of(preflight), overrides, System.getenv()));
            json.print(readiness, out);
            return readiness.passed() ? SUCCESS : FAILURE;
        }
        if (!overrides.isEmpty()) {
            throw new UsageException("--override needs --preflight");
        }
        if (bootstrapServer == null) {
            err.println("Note: --broker-list is the old name of --bootstrap-server.");
            bootstrapServer = brokerList;
        }
        if (mayStop != null) {
            return mayStop();
        }
        List<Server> servers = servers(BootstrapServers.split(bootstrapServer), "bootstrap-server", USUAL_BROKER_PORT);
        if (group != null) {
            String connection = "--bootstrap-server " + ShellWord.quote(bootstrapServer)
                    + (commandConfig == null ? "" : " --command-config " + ShellWord.quote(commandConfig));
            return new LagCheck(this, json, connection, timeoutMs).run(adminSettings(), group, observeSeconds);
        }
        Examination examination =
                new Examination(servers, commandConfig == null ? Map.of() : propertiesFrom(commandConfig), timeoutMs);
        suitCommand(new HashMap<>());
        Checkup checkup = Checkup.run(examination, steps(examination.security().protocol()), json.messages(out, err));
        json.print(checkup, out);
        return checkup.passed() ? SUCCESS : FAILURE;
    }

    private void checkOptions() {
        if (timeoutMs < 1 || timeoutMs > MAX_TIMEOUT_MS) {
            throw new UsageException("--timeout-ms must be from 1 to " + MAX_TIMEOUT_MS);
        }
        given().exclude("may-stop", "preflight", "topic", "round-trip", "zookeeper", "timeout-ms");
        if (mayStop == null && !given().among("wait", "accept-never-safe").isEmpty()) {
            throw new UsageException("--wait and --accept-never-safe need --may-stop");
        }
        given().exclude("group", "may-stop", "preflight", "topic", "round-trip", "zookeeper");
        if (observeSeconds != null && group == null) {
            throw new UsageException("--observe needs --group");
        }
        if (observeSeconds != null && (observeSeconds < 0 || observeSeconds > LagCheck.MAX_SECONDS)) {
            throw new UsageException("--observe must be from 0 to " + LagCheck.MAX_SECONDS);
        }
    }

    private int mayStop() throws IOException, InterruptedException {
        if (waitSeconds < 0) {
            throw new UsageException("--wait must not be negative");
        }
        return new MayStop(this, json, mayStop, acceptNeverSafe).run(adminSettings(), waitSeconds);
    }

    private Map<String, String> adminSettings() throws IOException {
        Map<String, String> settings = commandConfig == null ? new HashMap<>() : propertiesFrom(commandConfig);
        settings.put(ClientConfigs.BOOTSTRAP_SERVERS, bootstrapServer);
        settings.putIfAbsent(ClientConfigs.CLIENT_ID, Examination.CLIENT_ID);
        suitCommand(settings);
        return settings;
    }

    @Override
    protected int failed(Exception failure) {
        String before = failure instanceof NoSuchFileException ? "--command-config names no file: " : "";
        err.println(before + unwrap(failure).getMessage());
        hint(unwrap(failure));
        return FAILURE;
    }

    private static List<Server> servers(List<String> addresses, String option, int usualPort) {
        if (addresses.stream().anyMatch(address -> address.contains("@"))) {
            // Every step prints the address.
            throw new UsageException("--" + option + " takes no login: write host:port");
        }
        List<Server> servers = new ArrayList<>();
        for (String each : addresses) {
            if (!each.isBlank()) {
                servers.add(Server.parse(each.trim(), usualPort));
            }
        }
        if (servers.isEmpty()) {
            throw new UsageException("--" + option + " names no server: write host:port");
        }
        return servers;
    }

    private List<Step> steps(SecurityProtocol protocol) {
        List<Step> steps = new ArrayList<>(List.of(new NameStep(), new TcpStep()));
        if (protocol.usesTls()) {
            steps.add(new TlsStep());
        }
        steps.add(new ProtocolStep());
        if (protocol.usesSasl()) {
            steps.add(new LoginStep());
        }
        steps.add(new MetadataStep(new LeaderlessAdvice(topic, zooKeeper, commandConfig)));
        if (topic != null) {
            steps.add(new TopicStep(topic));
        }
        steps.add(new AdvertisedStep());
        if (roundTrip) {
            steps.add(new RoundTripStep(topic));
        }
        if (zooKeeper != null) {
            String withoutChroot = zooKeeper.split("/", 2)[0];
            steps.add(new ZooKeeperStep(
                    servers(List.of(withoutChroot.split(",")), "zookeeper", USUAL_ZOOKEEPER_PORT), zooKeeper));
        }
        steps.add(new BrokersStep(commandConfig));
        steps.add(new LeadersStep(topic));
        steps.add(new ToleranceStep(topic));
        steps.add(new GroupsStep());
        steps.add(new TierStep(commandConfig));
        steps.add(new AuditStep());
        return steps;
    }
}
