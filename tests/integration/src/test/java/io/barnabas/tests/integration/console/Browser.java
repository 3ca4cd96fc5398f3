package io.barnabas.tests.integration.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.common.Await;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A headless Chromium that reaches only 127.0.0.1. It is controlled with the few commands of W3C WebDriver that the tests need, so
 * no library can download a browser.
 */
final class Browser implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final ObjectMapper JSON = new ObjectMapper();
    /** The XPath of a page's content. The pages of a proxy or an identity provider have no element {@code main}. */
    private static final String CONTENT = "(//main | //body[not(.//main)])";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port = Ports.free();
    private final RunningProcess driver;
    private final String session;

    Browser(Path work) throws IOException, InterruptedException {
        Path folder = Files.createDirectories(work.resolve("browser"));
        List<String> arguments = List.of(
                "--headless",
                // The sandbox does not start for root, or in most containers.
                "--no-sandbox",
                "--disable-dev-shm-usage",
                // Without a graphics card, Chromium would emulate one.
                "--disable-gpu",
                "--no-proxy-server",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                // With a pipe instead of a port, the browser ends with its driver.
                "--remote-debugging-pipe",
                "--window-size=1280,1100",
                "--user-data-dir=" + folder.resolve("profile"));
        Map<String, Object> capabilities = Map.of(
                "goog:chromeOptions",
                        Map.of("binary", program("chromium").orElseThrow().toString(), "args", arguments),
                "goog:loggingPrefs", Map.of("browser", "SEVERE"),
                // The CA of a test is not among the browser's.
                "acceptInsecureCerts", true,
                "timeouts", Map.of("script", LIMIT.toMillis()));
        driver = RunningProcess.start(
                "chromedriver",
                folder,
                Map.of("HOME", folder.toString()),
                List.of(program("chromedriver").orElseThrow().toString(), "--port=" + port));
        try {
            Await.until(
                    "the driver is ready",
                    LIMIT,
                    () -> send("GET", "/status", null).get("ready").asBoolean(),
                    driver::transcript);
            session = "/session/"
                    + send("POST", "/session", Map.of("capabilities", Map.of("alwaysMatch", capabilities)))
                            .get("sessionId")
                            .asText();
        } catch (IOException | InterruptedException | AssertionError e) {
            driver.close();
            throw e;
        }
    }

    static boolean isInstalled() {
        return program("chromium").isPresent() && program("chromedriver").isPresent();
    }

    static Optional<Path> program(String name) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(folder -> Path.of(folder, name).toAbsolutePath())
                .filter(Files::isExecutable)
                .findFirst();
    }

    void open(String address) throws IOException, InterruptedException {
        send("POST", session + "/url", Map.of("url", address));
    }

    void back() throws IOException, InterruptedException {
        send("POST", session + "/back", Map.of());
    }

    /** Clicks the link or button with this text or ARIA label. It waits for it, because pages load and replace their parts. */
    void click(String label) {
        click(CONTENT, label);
    }

    void clickInSidebar(String label) {
        click("//*[@id='sidebar']", label);
    }

    private void click(String parent, String label) {
        String xpath = parent
                + "//*[self::a or self::button][normalize-space()='%1$s' or @aria-label='%1$s']".formatted(label);
        Await.until(
                "a click on " + label,
                LIMIT,
                () -> send("POST", find(xpath) + "/click", Map.of()).isNull(),
                this::textOrFailure);
    }

    /** Waits until the page shows this text, and returns all that it shows, with single spaces. */
    String awaitText(String part) {
        String[] text = {""};
        Await.until(
                "the page shows " + part,
                LIMIT,
                () -> {
                    text[0] = text();
                    return text[0].contains(part);
                },
                () -> text[0]);
        return text[0];
    }

    /** Runs the body of a function in the page, and returns its result. It waits for a promise. */
    JsonNode run(String script) throws IOException, InterruptedException {
        return send("POST", session + "/execute/sync", Map.of("script", script, "args", List.of()));
    }

    /** Presses these keys one after the other. Special keys have the characters that WebDriver gives them. */
    void press(String keys) throws IOException, InterruptedException {
        List<Map<String, String>> strokes = keys.chars()
                .mapToObj(Character::toString)
                .flatMap(key -> Stream.of("keyDown", "keyUp").map(type -> Map.of("type", type, "value", key)))
                .toList();
        Map<String, Object> keyboard = Map.of("type", "key", "id", "keyboard", "actions", strokes);
        send("POST", session + "/actions", Map.of("actions", List.of(keyboard)));
    }

    /** Shows pages as a screen of this many pixels would, on a system with the theme {@code light} or {@code dark}. */
    void emulate(int width, String theme) throws IOException, InterruptedException {
        emulate(width, 1000, theme);
    }

    void emulate(int width, int height, String theme) throws IOException, InterruptedException {
        devTools(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        devTools(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", theme))));
    }

    /** Sends this password with all further requests, as a browser does after its login dialog. */
    void sendPassword(String user, String password) throws IOException, InterruptedException {
        String login = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
        devTools("Network.enable", Map.of());
        devTools("Network.setExtraHTTPHeaders", Map.of("headers", Map.of("Authorization", "Basic " + login)));
    }

    void emulateZone(String zone) throws IOException, InterruptedException {
        devTools("Emulation.setTimezoneOverride", Map.of("timezoneId", zone));
    }

    private void devTools(String command, Map<String, Object> parameters) throws IOException, InterruptedException {
        send("POST", session + "/goog/cdp/execute", Map.of("cmd", command, "params", parameters));
    }

    /** The errors since the last call: of scripts, of the content security policy, and of failed requests. */
    List<String> errors() throws IOException, InterruptedException {
        return send("POST", session + "/se/log", Map.of("type", "browser")).findValuesAsText("message");
    }

    /** Saves a picture of the window, if the property {@code screenshots} names a folder. */
    void screenshot(String name) throws IOException, InterruptedException {
        String folder = System.getProperty("screenshots");
        if (folder != null) {
            byte[] png = Base64.getDecoder()
                    .decode(send("GET", session + "/screenshot", null).asText());
            Files.write(Files.createDirectories(Path.of(folder)).resolve(name + ".png"), png);
        }
    }

    /** WebDriver's own command for an element's text can take minutes for the 1,000 rows of a live tail. */
    private String text() throws IOException, InterruptedException {
        return run("return (document.querySelector('main') ?? document.body).innerText")
                .asText()
                .replaceAll("[\\s\\h]+", " ")
                .strip();
    }

    String textOrFailure() {
        try {
            return text();
        } catch (IOException | InterruptedException e) {
            return e.toString();
        }
    }

    /** Returns the path of an element's commands. */
    private String find(String xpath) throws IOException, InterruptedException {
        JsonNode reference = send("POST", session + "/element", Map.of("using", "xpath", "value", xpath));
        return session + "/element/" + reference.elements().next().asText();
    }

    private JsonNode send(String method, String path, Object body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .method(
                        method,
                        body == null
                                ? BodyPublishers.noBody()
                                : BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)))
                .timeout(LIMIT)
                .build();
        HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
        JsonNode value = JSON.readTree(response.body()).path("value");
        if (response.statusCode() != 200) {
            throw new IOException(
                    method + " " + path + " failed: " + value.path("message").asText());
        }
        return value;
    }

    @Override
    public void close() throws IOException {
        try {
            send("DELETE", session, null);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            driver.close();
        }
    }
}
