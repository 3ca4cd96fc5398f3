package io.barnabas.tools.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectorCommandTest {
    private static final String RUNS =
            "{\"connector\":{\"state\":\"RUNNING\"},\"tasks\":[{\"id\":0,\"state\":\"RUNNING\"}]}";

    @TempDir
    Path folder;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final Deque<String> responses = new ArrayDeque<>();
    private final List<String> requests = new ArrayList<>();
    /** Each look at the clock takes two seconds. */
    private final AtomicLong now = new AtomicLong();

    private HttpServer worker;

    @BeforeEach
    void startWorker() throws IOException {
        worker = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        worker.createContext("/", exchange -> {
            byte[] body = exchange.getRequestBody().readAllBytes();
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI()
                    + (body.length == 0 ? "" : " " + new String(body, StandardCharsets.UTF_8)));
            String[] answer = responses.remove().split(" ", 2);
            byte[] json = answer[1].getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(Integer.parseInt(answer[0]), json.length == 0 ? -1 : json.length);
            exchange.getResponseBody().write(json);
            exchange.close();
        });
        worker.start();
    }

    @AfterEach
    void stopWorker() {
        worker.stop(0);
    }

    @Test
    void shouldLoadAConnectorUnderTheGivenNameAndWaitForItsTasks() throws IOException {
        // Given: the first request meets a worker that is still busy, and the tasks start a moment after the connector
        Path file = Files.writeString(folder.resolve("c.properties"), "name=other\nconnector.class=Source\n");
        responses.addAll(List.of(
                "409 {\"message\":\"rebalance\"}",
                "201 {}",
                "404 {\"message\":\"No status found\"}",
                "200 {\"connector\":{\"state\":\"RUNNING\"},\"tasks\":[]}",
                "200 " + RUNS,
                "200 " + RUNS));

        // When
        boolean success = run("load", "my source", file.toString());

        // Then
        assertTrue(success, err::toString);
        assertEquals("Loading my source\nmy source is [RUNNING]\n", out.toString(StandardCharsets.UTF_8));
        assertEquals(
                "PUT /connectors/my%20source/config {\"connector.class\":\"Source\",\"name\":\"my source\"}",
                requests.get(1));
        assertEquals(6, requests.size());
    }

    @Test
    void shouldRestartWhatHadFailedWhenAConnectorGetsNewSettings() throws IOException {
        Path file = Files.writeString(folder.resolve("c.properties"), "connector.class=Source\n");
        responses.addAll(
                List.of("200 {}", "202 {}", "200 " + RUNS.replace("RUNNING", "FAILED"), "200 " + RUNS, "200 " + RUNS));

        assertTrue(run("load", "source", file.toString()));

        assertEquals("POST /connectors/source/restart?includeTasks=true&onlyFailed=true", requests.get(1));
    }

    @Test
    void shouldSayWhyATaskFailedSoonAfterItsStart() throws IOException {
        Path file = Files.writeString(folder.resolve("c.properties"), "connector.class=Source\n");
        String trace = "ConnectException: Tolerance\\n\\tat A.b\\nCaused by: IOException: no table\\n\\tat C.d";
        String task = "{\"state\":\"FAILED\",\"trace\":\"" + trace + "\"}";
        responses.addAll(List.of(
                "201 {}", "200 " + RUNS, "200 {\"connector\":{\"state\":\"RUNNING\"},\"tasks\":[" + task + "]}"));

        assertFalse(run("load", "source", file.toString()));

        assertTrue(out.toString(StandardCharsets.UTF_8).endsWith("source is [FAILED]\n"));
        assertEquals(
                "    IOException: no table\nFor details, run: bin/barnabas log connect\n",
                err.toString(StandardCharsets.UTF_8));
    }

    @Test
    void shouldNameTheConnectorsThatExistInsteadOfAnUnknownOne() throws IOException {
        Path file = Files.writeString(folder.resolve("c.properties"), "connector.class=Nope\n");
        String plugin = "PluginDesc{klass=class a.B, name='a.B', location='x'}";
        responses.add("400 {\"message\":\"available connectors are: " + plugin + "\"}");

        assertFalse(run("load", "source", file.toString()));

        assertEquals("source was not loaded: available connectors are: a.B\n", err.toString(StandardCharsets.UTF_8));
    }

    @Test
    void shouldReadTheJsonOfTheRestApiAndMakePathsOfFilesAbsolute() throws IOException {
        Path file = Files.writeString(
                folder.resolve("c.json"),
                " {\"name\":\"x\",\"config\":{\"connector.class\":\"FileStreamSource\",\"tasks.max\":1,\"file\":\"a.txt\"}}");

        assertEquals(
                "{connector.class=FileStreamSource, file=" + folder.resolve("a.txt") + ", tasks.max=1}",
                ConnectorFile.read(file, folder).toString());
    }

    @Test
    void shouldFailIfAConnectorNeverStarts() throws IOException {
        Path file = Files.writeString(folder.resolve("c.properties"), "connector.class=Source\n");
        responses.add("201 {}");
        responses.addAll(Collections.nCopies(40, "200 " + RUNS.replace("RUNNING", "UNASSIGNED")));

        assertEquals(1, exitCode("load", "source", file.toString()));
    }

    @Test
    void shouldExitWithTwoIfTheStatusShowsAFailedConnector() {
        String healthy = "\"b\":{\"status\":" + RUNS + "}";
        responses.add("200 {" + healthy + "}");
        responses.add("200 {\"a\":{\"status\":" + RUNS.replace("RUNNING", "FAILED") + "}," + healthy + "}");

        assertEquals(0, exitCode("status"));
        assertEquals(2, exitCode("status"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[\"password\"]", "{\"a\":1}"})
    void shouldRefuseAValueThatIsNoString(String value) throws IOException {
        Path file = Files.writeString(
                folder.resolve("c.json"), "{\"connector.class\":\"A\",\"column.exclude.list\":" + value + "}");

        assertFalse(run("load", "source", file.toString()));

        assertTrue(err.toString(StandardCharsets.UTF_8).startsWith(file + ": the value of column.exclude.list is an "));
    }

    @Test
    void shouldKeepNullAndTheDigitsOfANumberInUtf16() throws IOException {
        Path file = Files.writeString(
                folder.resolve("c.json"), "{\"connector.class\":\"A\",\"a\":null,\"b\":1.10}", StandardCharsets.UTF_16);

        Map<String, String> settings = ConnectorFile.read(file, folder);

        assertNull(settings.get("a"));
        assertEquals("1.10", settings.get("b"));
    }

    private boolean run(String... arguments) {
        return exitCode(arguments) == 0;
    }

    private int exitCode(String... arguments) {
        URI address = URI.create("http://127.0.0.1:" + worker.getAddress().getPort());
        List<String> all = new ArrayList<>(List.of(address.toString()));
        all.addAll(List.of(arguments));
        ConnectorCommand command = new ConnectorCommand(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                () -> now.addAndGet(TimeUnit.SECONDS.toNanos(2)));
        return command.run(all.toArray(String[]::new));
    }
}
