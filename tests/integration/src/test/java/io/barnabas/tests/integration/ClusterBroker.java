package io.barnabas.tests.integration;

import io.barnabas.common.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One broker of a {@link BrokerCluster}. Its id, port, server.properties and log directories are fixed. Each of its successive
 * processes can be of either product.
 */
public final class ClusterBroker {
    private static final Duration START_LIMIT = Duration.ofMinutes(3);
    private static final Duration STOP_LIMIT = Duration.ofMinutes(3);
    private static final String STARTED = "started (kafka.server.KafkaServer)";
    private static final Pattern COMPLAINT = Pattern.compile("^\\[[^]]*] (WARN|ERROR|FATAL) ");

    private static final Pattern ERROR = Pattern.compile("^\\[[^]]*] (ERROR|FATAL) ");
    private static final int STACK_LINES = 12;

    private final Path work;
    private final int id;
    private final Place place;
    private final int port = Ports.free();
    private final Path properties;
    private final ZooKeeperEnsemble zooKeeper;
    private final String javaOptions;
    private final List<RunningProcess> runs = new ArrayList<>();
    /** The runs that are Barnabas processes. */
    private final List<RunningProcess> ours = new ArrayList<>();

    private Product product;
    private Map<String, String> environment = Map.of();
    private Path installation = Installation.HOME;
    private String apacheRelease = ApacheKafka.RELEASE;

    ClusterBroker(Path work, int id, Place place, ZooKeeperEnsemble zooKeeper, List<String> settings) {
        this.work = work;
        this.id = id;
        this.place = place;
        this.zooKeeper = zooKeeper;
        this.javaOptions = System.getenv().getOrDefault("KAFKA_OPTS", "")
                + (settings.contains(BrokerCluster.FOUR_NETWORK_THREADS) ? " -XX:ActiveProcessorCount=5" : "")
                + (settings.contains(BrokerCluster.ONE_NETWORK_THREAD) ? " -XX:ActiveProcessorCount=2" : "");
        List<String> lines = new ArrayList<>(List.of(
                "broker.id=" + id,
                "listeners=PLAINTEXT://" + place.address(port),
                "log.dirs=" + dataDir(),
                "zookeeper.connect=" + zooKeeper.connect()));
        lines.addAll(settings);
        this.properties =
                Installation.write(work.resolve("server-" + id + ".properties"), lines.toArray(String[]::new));
    }

    public int id() {
        return id;
    }

    public int port() {
        return port;
    }

    /** host:port */
    public String address() {
        return place.address(port);
    }

    /** Returns the product of the current or last process. */
    public Product product() {
        return product;
    }

    void setApacheRelease(String release) {
        apacheRelease = release;
    }

    /** Sets the build of Barnabas for later starts. */
    public void setInstallation(Path home) {
        installation = home;
    }

    /** Sets further variables for later starts. */
    public void setEnvironment(Map<String, String> variables) {
        environment = variables;
    }

    private List<String> prefix() {
        List<String> words = new ArrayList<>(place.prefix());
        environment.forEach((name, value) -> words.addAll(List.of("env", name + "=" + value)));
        return words;
    }

    public Path properties() {
        return properties;
    }

    public Path dataDir() {
        return work.resolve("data-" + id);
    }

    public RunningProcess process() {
        return runs.get(runs.size() - 1);
    }

    public boolean isAlive() {
        return !runs.isEmpty() && process().isAlive();
    }

    /** Starts a process without waiting for its startup. For Apache's broker, first waits until the old registration is gone. */
    public void launch(Product kind, String... overrides) {
        if (kind == Product.APACHE && !runs.isEmpty()) {
            // Apache's broker does not take over a registration. The old session must expire first.
            awaitUnregistered();
        }
        product = kind;
        List<String> arguments = new ArrayList<>(List.of(properties.toString()));
        for (String override : overrides) {
            arguments.add("--override");
            arguments.add(override);
        }
        runs.add(kind == Product.APACHE ? apache(arguments) : barnabas(arguments));
        if (kind == Product.BARNABAS) {
            ours.add(process());
        }
    }

    private RunningProcess apache(List<String> arguments) {
        return ApacheKafka.java(
                "broker-" + id, work, prefix(), apacheRelease, "kafka.Kafka", arguments.toArray(String[]::new));
    }

    private RunningProcess barnabas(List<String> arguments) {
        // Log to the console, like Apache's broker here, so that each process has one transcript.
        Path log4j = ApacheKafka.log4j(work, "broker-" + id);
        return Installation.start(
                installation,
                work,
                prefix(),
                Map.of(
                        "LOG_DIR",
                        work.resolve("logs-" + id).toString(),
                        "KAFKA_OPTS",
                        javaOptions,
                        "KAFKA_LOG4J_OPTS",
                        "-Dlog4j.configuration=file:" + log4j),
                "kafka-server-start.sh",
                arguments.toArray(String[]::new));
    }

    public void awaitStarted() {
        process().awaitLine(STARTED, START_LIMIT);
    }

    /** Waits until the broker has started or has refused to. */
    public void awaitStartedOrEnded() {
        Await.until(
                "broker " + id + " starts or ends",
                START_LIMIT,
                () -> process().said(STARTED) || !isAlive(),
                process()::transcript);
    }

    public void start(Product kind, String... overrides) {
        launch(kind, overrides);
        awaitStarted();
    }

    /** Returns once ZooKeeper holds no registration of this broker. */
    public void awaitUnregistered() {
        Await.until("the session of broker " + id + " ends", START_LIMIT, () -> !zooKeeper
                .children("/brokers/ids")
                .contains(Integer.toString(id)));
    }

    /** SIGKILL. */
    public void kill() {
        process().killHard();
    }

    /** Sends SIGTERM, waits for the exit, and returns the exit code. */
    public int terminate() {
        process().requestEnd();
        return process().awaitExit(STOP_LIMIT);
    }

    /** SIGSTOP. */
    public void pause() {
        process().signal("STOP");
    }

    /** SIGCONT. */
    public void resume() {
        process().signal("CONT");
    }

    /** Returns the output of all processes, oldest first. */
    public String transcript() {
        return runs.stream().map(RunningProcess::transcript).collect(Collectors.joining("\n"));
    }

    /** Returns the last output lines of the latest process. */
    public String tail(int lines) {
        List<String> out = runs.isEmpty() ? List.of() : process().out();
        return String.join("\n", out.subList(Math.max(0, out.size() - lines), out.size()));
    }

    /** Returns the lines that the processes logged at WARN and above, in order. */
    public List<String> complaints() {
        return runs.stream()
                .flatMap(run -> run.out().stream())
                .filter(line -> COMPLAINT.matcher(line).find())
                .toList();
    }

    /** Returns the ERROR lines of the Barnabas processes, each with the start of its stack trace. */
    List<String> ourErrors() {
        List<String> errors = new ArrayList<>();
        for (RunningProcess run : ours) {
            List<String> out = run.out();
            for (int i = 0; i < out.size(); i++) {
                if (ERROR.matcher(out.get(i)).find()) {
                    errors.add(String.join("\n    ", out.subList(i, Math.min(out.size(), i + STACK_LINES))));
                }
            }
        }
        return errors;
    }

    void abandon() {
        runs.forEach(RunningProcess::abandon);
    }

    void close() {
        runs.forEach(RunningProcess::close);
    }
}
