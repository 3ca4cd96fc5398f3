package io.barnabas.tests.integration;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Schema registries as processes, started by their script. */
public final class SchemaRegistries implements AutoCloseable {
    private static final Duration START_LIMIT = Duration.ofSeconds(60);
    private static final Duration RESPONSE_LIMIT = Duration.ofSeconds(40);
    private static final Pattern ID = Pattern.compile("\\{\"id\":(\\d+).*}");

    private final HttpClient client = HttpClient.newHttpClient();
    private final Path work;
    private final List<RunningProcess> processes = new ArrayList<>();
    private final List<String> urls = new ArrayList<>();

    public SchemaRegistries(Path work) {
        this.work = work;
    }

    /** Starts one more and returns its number. */
    public int start(String bootstrap) {
        return start(bootstrap, Map.of());
    }

    /** @param client security settings of a Kafka client, without the prefix {@code kafkastore.} */
    int start(String bootstrap, Map<String, String> client) {
        return start(bootstrap, client, Ports.free());
    }

    /** Starts one on a port that a broker knows already. */
    public int start(String bootstrap, Map<String, String> client, int port) {
        int number = urls.size();
        String url = "http://127.0.0.1:" + port;
        String protocol = client.getOrDefault("security.protocol", "PLAINTEXT");
        List<String> lines = new ArrayList<>(
                List.of("listeners=" + url, "kafkastore.bootstrap.servers=" + protocol + "://" + bootstrap));
        client.forEach((name, value) -> lines.add("kafkastore." + name + "=" + value));
        Path properties = Installation.write(
                work.resolve("schema-registry-" + number + ".properties"), lines.toArray(String[]::new));
        RunningProcess process = Installation.start(work, "schema-registry-start.sh", properties.toString());
        processes.add(process);
        urls.add(url);
        process.awaitLine("The schema registry is at " + url, START_LIMIT);
        return number;
    }

    public RunningProcess process(int number) {
        return processes.get(number);
    }

    public String url(int number) {
        return urls.get(number);
    }

    /** Registers a record without fields and returns its id, or -1 if the registry cannot do it now. */
    public int register(int number, String name) throws IOException, InterruptedException {
        String schema =
                "{\"schema\":\"{\\\"type\\\":\\\"record\\\",\\\"name\\\":\\\"" + name + "\\\",\\\"fields\\\":[]}\"}";
        HttpRequest request = HttpRequest.newBuilder(URI.create(url(number) + "/subjects/" + name + "/versions"))
                .timeout(RESPONSE_LIMIT)
                .header("Content-Type", "application/vnd.schemaregistry.v1+json")
                .POST(HttpRequest.BodyPublishers.ofString(schema))
                .build();
        Matcher answer = ID.matcher(
                client.send(request, HttpResponse.BodyHandlers.ofString()).body());
        return answer.matches() ? Integer.parseInt(answer.group(1)) : -1;
    }

    @Override
    public void close() {
        processes.forEach(RunningProcess::abandon);
    }
}
