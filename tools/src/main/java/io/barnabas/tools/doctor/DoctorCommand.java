package io.barnabas.tools.doctor;

import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsageException;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.tools.SharedHelp;
import io.barnabas.tools.Tool;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code kafka-doctor.sh}: explains why a client cannot use its cluster. The exit status is 0 if there is no problem.
 */
@Command(
        name = "kafka-doctor.sh",
        description = "Checks step by step whether a client can use a cluster, and says what to fix. Exits with 1"
                + " if a step fails.",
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
    private static final int NAME_WIDTH = 11;
    private static final int VERDICT_WIDTH = 5;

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
            description = "Check these ZooKeeper servers too, separated by commas.")
    String zooKeeper;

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
    public Integer call() throws IOException {
        if (bootstrapServer == null && brokerList == null) {
            throw UsageException.missing("bootstrap-server");
        }
        if (timeoutMs < 1 || timeoutMs > MAX_TIMEOUT_MS) {
            throw new UsageException("--timeout-ms must be from 1 to " + MAX_TIMEOUT_MS);
        }
        if (bootstrapServer == null) {
            err.println("Note: --broker-list is the old name of --bootstrap-server.");
            bootstrapServer = brokerList;
        }
        Examination examination = new Examination(
                servers(bootstrapServer, "bootstrap-server", USUAL_BROKER_PORT),
                commandConfig == null ? Map.of() : propertiesFrom(commandConfig),
                timeoutMs);
        suitCommand(new HashMap<>());
        return examine(examination, steps(examination.security().protocol()));
    }

    @Override
    protected int failed(Exception failure) {
        String before = failure instanceof NoSuchFileException ? "--command-config names no file: " : "";
        err.println(before + failure.getMessage());
        hint(failure);
        return FAILURE;
    }

    private static List<Server> servers(String text, String option, int usualPort) {
        if (text.contains("@")) {
            // Every step prints the address.
            throw new UsageException("--" + option + " takes no login: write host:port");
        }
        List<Server> servers = new ArrayList<>();
        for (String each : text.split(",")) {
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
        steps.add(new MetadataStep());
        if (topic != null) {
            steps.add(new TopicStep(topic));
        }
        steps.add(new AdvertisedStep());
        if (roundTrip) {
            steps.add(new RoundTripStep(topic));
        }
        if (zooKeeper != null) {
            String withoutChroot = zooKeeper.split("/", 2)[0];
            steps.add(new ZooKeeperStep(servers(withoutChroot, "zookeeper", USUAL_ZOOKEEPER_PORT)));
        }
        steps.add(new ToleranceStep(topic));
        return steps;
    }

    private int examine(Examination examination, List<Step> steps) {
        int failed = 0;
        int warned = 0;
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            Finding finding = failed == 0 || step.standsAlone()
                    ? step.examine(examination)
                    : Finding.skipped("not looked at: an earlier step failed");
            show(i + 1, step.name(), finding);
            failed += finding.failed() ? 1 : 0;
            warned += finding.verdict() == Finding.Verdict.WARN ? 1 : 0;
        }
        out.println();
        out.println(summary(failed, warned));
        return failed == 0 ? SUCCESS : FAILURE;
    }

    private void show(int number, String name, Finding finding) {
        out.println(number + " " + padded(name, NAME_WIDTH) + padded(finding.verdict().shown, VERDICT_WIDTH)
                + finding.text());
        for (String line : finding.advice()) {
            out.println(" ".repeat(2 + NAME_WIDTH + VERDICT_WIDTH) + line);
        }
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(1, width - text.length()));
    }

    private String summary(int failed, int warned) {
        if (failed > 0) {
            return "Start with the first FAIL. It may be the cause of the later failures.";
        }
        String all = warned > 0 ? "Clients can work; see the warnings above." : "All checks passed.";
        return roundTrip ? all : all + " --round-trip also writes a record and reads it back.";
    }
}
