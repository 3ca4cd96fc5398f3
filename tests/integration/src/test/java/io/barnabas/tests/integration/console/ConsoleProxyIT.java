package io.barnabas.tests.integration.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.SteadyGroup;
import io.barnabas.tests.integration.SteadyProducer;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The console under a path prefix and another host name, behind a real nginx. */
@Tag("thorough")
class ConsoleProxyIT {
    private static final String NAME = "tools.example.com";
    private static final String ORIGIN = "https://" + NAME;
    private static final int VISITS_PER_PATH = 3;
    private static final int TIMEOUT_MS = 60_000;
    /** Also finds addresses in attributes that the broker does not know. The slash in aria-keyshortcuts is a key. */
    private static final Pattern ADDRESS =
            Pattern.compile("\\s(?!aria-key)(?:(?:href|src|action)=|[\\w-]+=(?=[\"']/))[\"']([^\"']*)[\"']");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private int port;

    private record Response(int status, String text) {}

    @Test
    void shouldStayUnderThePrefixAndRefuseForeignNamesAndPages() throws Exception {
        assumeTrue(Nginx.program().isPresent(), "not installed: nginx");
        String listener = "127.0.0.1:" + Ports.free();
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(work, zooKeeper, 1));
                Nginx nginx = new Nginx(work, listener)) {
            // Given
            port = nginx.port();
            cluster.broker(1)
                    .start(
                            Product.BARNABAS,
                            "offsets.topic.replication.factor=1",
                            "offsets.topic.num.partitions=1",
                            "barnabas.http.listener=" + listener,
                            "barnabas.http.host.names=other.example.com, " + NAME,
                            "barnabas.http.path.prefix=/kafka",
                            "barnabas.http.actions=true");
            Await.until(
                    "the broker is ready",
                    Duration.ofMillis(TIMEOUT_MS),
                    () -> get(NAME, "/kafka/ready").status() == 200);
            createTopicInTheConsole();
            consumeAMessage(cluster);

            // When
            Map<String, Integer> visited = crawl();

            // Then
            for (String path : List.of("topic", "messages", "group", "brokers", "assets/console.js")) {
                assertTrue(visited.containsKey("/kafka/" + path), path + " is not in " + visited);
            }
            assertEquals(403, get("evil.example.com", "/kafka/topics").status());
            assertEquals(403, get("evil.example.com", "/kafka/metrics").status());
            assertEquals(200, get("evil.example.com", "/kafka/health").status());
            assertEquals(200, get("evil.example.com", "/kafka/ready").status());
            assertEquals(200, get("evil.example.com", "/kafka/caught-up").status());
            assertEquals(
                    200,
                    get(InetAddress.getLocalHost().getHostName(), "/kafka/topics")
                            .status());
        }
    }

    /** The origin is that of a browser behind a proxy that ends TLS. */
    private void createTopicInTheConsole() throws IOException {
        String preview = get(NAME, "/kafka/actions/topic?name=orders&partitions=1&replicas=1")
                .text();
        Matcher form = Pattern.compile("(?s)method=\"post\" action=\"(/kafka/.*?)\".*?name=\"token\" value=\"(.*?)\"")
                .matcher(preview);
        assertTrue(form.find(), preview);
        String content = "token=" + form.group(2);
        assertEquals(
                403,
                send("POST", NAME, form.group(1), "https://evil.example.com", content)
                        .status());
        Response result = send("POST", NAME, form.group(1), ORIGIN, content);
        assertTrue(result.text().contains("href=\"/kafka/topic?name=orders\""), result.text());
    }

    private static void consumeAMessage(BrokerCluster cluster) {
        try (SteadyProducer producer = SteadyProducer.apache(cluster.bootstrap(), "orders", 1, 20);
                SteadyGroup group = new SteadyGroup(cluster.bootstrap(), "billing", "orders", 1)) {
            producer.awaitMore(1, cluster);
            group.awaitMore(1, cluster);
        }
    }

    /** Follows links, forms, assets and requests of htmx. Returns how often each path was named. */
    private Map<String, Integer> crawl() throws IOException {
        Map<String, Integer> paths = new HashMap<>();
        Map<URI, URI> sources = new HashMap<>();
        Queue<URI> open = new ArrayDeque<>(List.of(URI.create(ORIGIN + "/kafka/")));
        for (URI page = open.poll(); page != null; page = open.poll()) {
            // Asks with HEAD first, because a download or a live tail need not end.
            String path = page.toString().substring(ORIGIN.length());
            Response head = send("HEAD", NAME, path, ORIGIN, "");
            // Forms are asked without their fields, and with the wrong method if they change something.
            assertTrue(List.of(200, 400, 405).contains(head.status()), page + " of " + sources.get(page) + ": " + head);
            String html = head.text().contains("text/html") ? get(NAME, path).text() : "";
            for (Matcher address = ADDRESS.matcher(html); address.find(); ) {
                String target = address.group(1).replace("&amp;", "&").replaceFirst("#.*", "");
                // An anchor stays on the page, and so does its own form, which would lack the topic without its fields.
                URI link = target.isEmpty() || target.equals(page.getPath()) ? page : page.resolve(target);
                assertTrue(link.toString().startsWith(ORIGIN + "/kafka/"), page + " has" + address.group());
                if (sources.putIfAbsent(link, page) == null
                        && paths.merge(link.getPath(), 1, Integer::sum) <= VISITS_PER_PATH) {
                    open.add(link);
                }
            }
        }
        return paths;
    }

    private Response get(String host, String path) throws IOException {
        return send("GET", host, path, ORIGIN, "");
    }

    /** The JDK's client does not let its caller set {@code Host}. */
    private Response send(String method, String host, String path, String origin, String form) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(TIMEOUT_MS);
            String request = method + " " + path + " HTTP/1.0\r\nHost: " + host + "\r\nOrigin: " + origin
                    + "\r\nContent-Type: application/x-www-form-urlencoded\r\nContent-Length: " + form.length()
                    + "\r\n\r\n" + form;
            socket.getOutputStream().write(request.getBytes(UTF_8));
            String text = new String(socket.getInputStream().readAllBytes(), UTF_8);
            return new Response(Integer.parseInt(text.split(" ", 3)[1]), text);
        }
    }
}
