package io.barnabas.tests.integration.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.Await;
import io.barnabas.common.Json;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A real Prometheus with the files of {@code config/monitoring}. It reads the brokers every second, and an hour of the alert
 * rules takes {@value #HOUR_S} seconds.
 */
final class Prometheus implements AutoCloseable {
    /** The shipped files. */
    static final Path FILES = Installation.HOME.resolve("config/monitoring");

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int HOUR_S = 12;

    private final HttpClient http = HttpClient.newHttpClient();
    private final int port = Ports.free();
    private final RunningProcess process;

    private Prometheus(Path work, List<String> brokers, List<String> zooKeepers) {
        Path folder = work.resolve("monitoring");
        try {
            Files.createDirectories(folder);
            Files.writeString(
                    folder.resolve("prometheus.yml"),
                    Files.readString(FILES.resolve("prometheus.yml"))
                            .replace("15s", "1s")
                            .replace("targets: []", "targets: " + zooKeepers)
                            .replace("[localhost:8090]", brokers.toString()));
            Files.writeString(
                    folder.resolve("kafka-alerts.yml"),
                    Files.readString(FILES.resolve("kafka-alerts.yml"))
                            .replaceAll("for: \\w+", "for: 1s")
                            .replaceAll("\\[\\w+]", "[" + HOUR_S + "s]")
                            .replace("3600", Integer.toString(HOUR_S)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        process = RunningProcess.start(
                "prometheus",
                folder,
                Map.of(),
                List.of(
                        "prometheus",
                        "--config.file=prometheus.yml",
                        "--storage.tsdb.path=data",
                        "--web.listen-address=127.0.0.1:" + port));
    }

    /** The programs of Debian's package prometheus that are not installed here. */
    static Set<String> missing() {
        List<Path> folders = Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                .map(Path::of)
                .toList();
        return Set.of("prometheus", "promtool").stream()
                .filter(program -> folders.stream().noneMatch(folder -> Files.isExecutable(folder.resolve(program))))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Starts to read the brokers.
     *
     * @param brokers the addresses of their HTTP listeners
     * @param zooKeepers the addresses of the metrics of one ensemble
     */
    static Prometheus started(Path work, List<String> brokers, List<String> zooKeepers) {
        Prometheus prometheus = new Prometheus(work, brokers, zooKeepers);
        prometheus.process.awaitLine("Server is ready to receive web requests", LIMIT);
        return prometheus;
    }

    /** The labels of all series in the result of a query. */
    List<Map<?, ?>> query(String expression) throws IOException, InterruptedException {
        URI uri =
                URI.create("http://127.0.0.1:" + port + "/api/v1/query?query=" + URLEncoder.encode(expression, UTF_8));
        byte[] body = http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofByteArray())
                .body();
        Map<String, Object> answer = Json.object(body, uri.toString());
        if (!"success".equals(answer.get("status"))) {
            throw new AssertionError(expression + ": " + answer.get("error"));
        }
        List<Map<?, ?>> labels = new ArrayList<>();
        for (Object series : (List<?>) ((Map<?, ?>) answer.get("data")).get("result")) {
            labels.add((Map<?, ?>) ((Map<?, ?>) series).get("metric"));
        }
        return labels;
    }

    /** Returns when each query has had a result. */
    void awaitResults(Collection<String> queries) {
        Set<String> open = new TreeSet<>(queries);
        Await.until(
                "each query has a result",
                LIMIT,
                () -> {
                    for (String query : List.copyOf(open)) {
                        if (!query(query).isEmpty()) {
                            open.remove(query);
                        }
                    }
                    return open.isEmpty();
                },
                () -> "No result:\n" + String.join("\n", open));
    }

    /** Returns when no alert fires. A broker that has just started may miss the limit of a second for its first response. */
    void awaitQuiet() {
        awaitAlerts("no alert", Set::isEmpty);
    }

    /** Returns when all these alerts fire. */
    void awaitAlerts(String... names) {
        awaitAlerts("alerts " + List.of(names), firing -> firing.containsAll(List.of(names)));
    }

    /** Returns when the names of the alerts that fire meet a condition. */
    void awaitAlerts(String what, Predicate<Set<String>> condition) {
        Set<String> firing = new TreeSet<>();
        Await.until(
                what,
                LIMIT,
                () -> {
                    firing.clear();
                    firing.addAll(alerts());
                    return condition.test(firing);
                },
                () -> "firing: " + firing);
    }

    /** The names of the alerts that fire now. */
    private Set<String> alerts() throws IOException, InterruptedException {
        return query("ALERTS{alertstate=\"firing\"}").stream()
                .map(labels -> labels.get("alertname").toString())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public void close() {
        process.close();
    }
}
