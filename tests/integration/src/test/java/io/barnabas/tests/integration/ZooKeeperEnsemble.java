package io.barnabas.tests.integration;

import io.barnabas.common.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * One ZooKeeper server process, or an ensemble of several. The tick time is short, to allow sessions of one second and fast
 * leader elections.
 */
public final class ZooKeeperEnsemble implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int REQUEST_LIMIT_MS = 1_000;
    private static final String APACHES_MAIN = "org.apache.zookeeper.server.quorum.QuorumPeerMain";

    private final Path work;
    private final List<Member> members;
    private boolean withMetrics;
    private List<String> settings = List.of();
    /** Starts another server instead of ours from a file of settings, or is null. */
    private Function<String, RunningProcess> otherServer;

    /** A server with its ports and processes. Ids start at 1. */
    private static final class Member {
        final int id;
        final Place place;
        final int clientPort = Ports.free();
        final int peerPort = Ports.free();
        final int electionPort = Ports.free();
        final int metricsPort = Ports.free();
        final List<RunningProcess> runs = new ArrayList<>();
        Product product = Product.BARNABAS;

        Member(int id, Place place) {
            this.id = id;
            this.place = place;
        }

        RunningProcess process() {
            return runs.get(runs.size() - 1);
        }

        /** {@code leader}, {@code follower} or {@code standalone}; empty when it does not serve. */
        String mode() {
            try (Socket socket = new Socket()) {
                socket.setSoTimeout(REQUEST_LIMIT_MS);
                socket.connect(new InetSocketAddress(place.host(), clientPort), REQUEST_LIMIT_MS);
                socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
                String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                return answer.lines()
                        .filter(line -> line.startsWith("Mode: "))
                        .map(line -> line.substring("Mode: ".length()))
                        .findFirst()
                        .orElse("");
            } catch (IOException e) {
                return "";
            }
        }
    }

    private ZooKeeperEnsemble(Path work, List<Place> places) {
        this.work = work;
        this.members = IntStream.range(0, places.size())
                .mapToObj(i -> new Member(i + 1, places.get(i)))
                .toList();
    }

    /** Starts the servers on loopback and waits until all of them serve requests. */
    public static ZooKeeperEnsemble started(Path work, int servers) {
        return started(
                work, IntStream.range(0, servers).mapToObj(i -> Place.LOOPBACK).toList());
    }

    /** Starts one server in each of the places. */
    public static ZooKeeperEnsemble started(Path work, List<Place> places) {
        return started(new ZooKeeperEnsemble(work, places));
    }

    /** Starts servers on loopback that serve metrics for Prometheus, and whose settings allow no four-letter word. */
    public static ZooKeeperEnsemble startedWithMetrics(Path work, int servers) {
        ZooKeeperEnsemble ensemble = new ZooKeeperEnsemble(work, Collections.nCopies(servers, Place.LOOPBACK));
        ensemble.withMetrics = true;
        return started(ensemble);
    }

    /** Returns servers on loopback with further settings. None runs before {@link #launch(int)}. */
    public static ZooKeeperEnsemble stopped(Path work, int servers, String... settings) {
        ZooKeeperEnsemble ensemble = new ZooKeeperEnsemble(work, Collections.nCopies(servers, Place.LOOPBACK));
        ensemble.settings = List.of(settings);
        return ensemble;
    }

    /** Starts the server that a release of Apache Kafka contains. */
    public static ZooKeeperEnsemble ofApache(Path work, String release) {
        return ofOther(work, file -> ApacheKafka.java("zookeeper", work, List.of(), release, APACHES_MAIN, file));
    }

    /** Starts Apache Kafka's server in each of the places. The settings override those of this class. */
    public static ZooKeeperEnsemble ofApache(Path work, List<Place> places, List<String> settings) {
        ZooKeeperEnsemble ensemble = new ZooKeeperEnsemble(work, places);
        ensemble.settings = settings;
        ensemble.members.forEach(member -> member.product = Product.APACHE);
        return started(ensemble);
    }

    /** Starts a release of ZooKeeper that the pom downloads. Its logging libraries come from Apache Kafka. */
    public static ZooKeeperEnsemble ofRelease(Path work, String release) {
        Path tests = Installation.HOME.resolve("tests");
        String jars =
                tests + "/integration/target/zookeeper/" + release + "/*:" + tests + "/apache-kafka/target/libs/*";
        return ofOther(work, file -> {
            List<String> command = new ArrayList<>(Installation.QUICK_JAVA);
            command.add("-Dlog4j.configuration=file:" + ApacheKafka.log4j(work, "zookeeper"));
            // It would look for the MBeans of log4j, which reload4j has dropped.
            command.add("-Dzookeeper.jmx.log4j.disable=true");
            command.addAll(List.of("-Xmx256m", "-cp", jars, APACHES_MAIN, file));
            return RunningProcess.start("zookeeper-" + release, work, Map.of(), command);
        });
    }

    private static ZooKeeperEnsemble ofOther(Path work, Function<String, RunningProcess> server) {
        ZooKeeperEnsemble ensemble = new ZooKeeperEnsemble(work, List.of(Place.LOOPBACK));
        ensemble.otherServer = server;
        return started(ensemble);
    }

    /** The addresses for Prometheus. */
    public List<String> metricsAddresses() {
        return members.stream()
                .map(member -> member.place.address(member.metricsPort))
                .toList();
    }

    private static ZooKeeperEnsemble started(ZooKeeperEnsemble ensemble) {
        try {
            ensemble.members.forEach(member -> ensemble.launch(member));
            ensemble.awaitServing();
            return ensemble;
        } catch (RuntimeException | Error e) {
            ensemble.close();
            throw e;
        }
    }

    /** Returns the value for {@code zookeeper.connect}. */
    public String connect() {
        return members.stream()
                .map(member -> member.place.address(member.clientPort))
                .collect(Collectors.joining(","));
    }

    public int size() {
        return members.size();
    }

    /** Starts a server, and does not wait for it. */
    public void launch(int id) {
        launch(member(id));
    }

    private void launch(Member member) {
        if (otherServer != null) {
            member.runs.add(otherServer.apply(properties(member).toString()));
            return;
        }
        if (member.product == Product.APACHE) {
            String file = properties(member).toString();
            member.runs.add(ApacheKafka.java(
                    "zookeeper-" + member.id, work, member.place.prefix(), ApacheKafka.RELEASE, APACHES_MAIN, file));
            return;
        }
        member.runs.add(Installation.start(
                work,
                member.place.prefix(),
                Map.of(
                        "LOG_DIR",
                        work.resolve("zookeeper-" + member.id + "-logs").toString()),
                "zookeeper-server-start.sh",
                properties(member).toString()));
    }

    private Path properties(Member member) {
        Path data = dataDir(member.id);
        List<String> lines = new ArrayList<>(List.of(
                "dataDir=" + data,
                "clientPort=" + member.clientPort,
                "clientPortAddress=" + member.place.host(),
                "maxClientCnxns=0",
                "admin.enableServer=false",
                "tickTime=400",
                "maxSessionTimeout=60000",
                // Tests only kill processes, so unsynced writes are not lost.
                "forceSync=no"));
        if (withMetrics) {
            lines.add("metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider");
            lines.add("metricsProvider.httpHost=" + member.place.host());
            lines.add("metricsProvider.httpPort=" + member.metricsPort);
            lines.add("4lw.commands.whitelist=");
        }
        if (members.size() > 1) {
            lines.add("initLimit=20");
            lines.add("syncLimit=5");
            for (Member each : members) {
                lines.add(
                        "server." + each.id + "=" + each.place.host() + ":" + each.peerPort + ":" + each.electionPort);
            }
            try {
                Files.createDirectories(data);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            Installation.write(data.resolve("myid"), Integer.toString(member.id));
        }
        lines.addAll(settings);
        return Installation.write(work.resolve("zookeeper-" + member.id + ".properties"), lines.toArray(String[]::new));
    }

    /** Returns when every server that is alive serves and, in an ensemble, one of them leads. */
    public void awaitServing() {
        Await.until(
                "ZooKeeper serves",
                LIMIT,
                () -> {
                    List<String> modes = members.stream()
                            .filter(member -> member.process().isAlive())
                            .map(Member::mode)
                            .toList();
                    return modes.stream().noneMatch(String::isEmpty)
                            && (members.size() == 1 || modes.contains("leader"));
                },
                this::transcript);
    }

    /** Returns the id of the leader, or of the standalone server. */
    public int leader() {
        return members.stream()
                .filter(member -> List.of("leader", "standalone").contains(member.mode()))
                .map(member -> member.id)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no ZooKeeper server leads\n" + transcript()));
    }

    public boolean serves(int id) {
        return !member(id).mode().isEmpty();
    }

    /** SIGKILL. */
    public void kill(int id) {
        member(id).process().killHard();
    }

    /** Starts a killed server again; returns when all servers serve. */
    public void restart(int id) {
        launch(member(id));
        awaitServing();
    }

    /** Stops a server, and starts that of the product with the same settings and data. Does not wait until it serves. */
    public void replace(int id, Product product) {
        process(id).terminate();
        member(id).product = product;
        launch(member(id));
    }

    public RunningProcess process(int id) {
        return member(id).process();
    }

    private Member member(int id) {
        return members.get(id - 1);
    }

    /** Returns the output of the ZooKeeper shell for a command such as {@code get /controller}. The last line is the result. */
    public List<String> shell(String... command) {
        List<String> arguments = new ArrayList<>(List.of(connect()));
        arguments.addAll(List.of(command));
        return Installation.run(work, "zookeeper-shell.sh", arguments.toArray(String[]::new))
                .out();
    }

    /** Returns the names of a znode's children, and none if it does not exist. */
    public List<String> children(String path) throws IOException, InterruptedException, KeeperException {
        try (ZooKeeper client = new ZooKeeper(connect(), (int) LIMIT.toMillis(), event -> {})) {
            return client.getChildren(path, false);
        } catch (KeeperException.NoNodeException e) {
            return List.of();
        }
    }

    public byte[] data(String path) throws IOException, InterruptedException, KeeperException {
        try (ZooKeeper client = new ZooKeeper(connect(), (int) LIMIT.toMillis(), event -> {})) {
            return client.getData(path, false, null);
        }
    }

    public Path dataDir(int id) {
        return work.resolve("zookeeper-" + id);
    }

    public String transcript() {
        return members.stream()
                .flatMap(member -> member.runs.stream())
                .map(RunningProcess::transcript)
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        // Kill all servers at once. Otherwise each stop could cause an election.
        members.forEach(member -> member.runs.forEach(RunningProcess::abandon));
        members.forEach(member -> member.runs.forEach(RunningProcess::close));
    }
}
