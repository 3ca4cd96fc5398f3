package io.barnabas.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.http.HostNames;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.http.Site;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerSiteTest {
    private static final Site PAGE = (request, reply) -> reply.accept(Response.text(200, "OK"));
    private final BrokerSite site = new BrokerSite(
            new HostNames(List.of("broker1")),
            Map.of("/health", PAGE, "/metrics", PAGE, "/ready", PAGE),
            Map.of("/change", PAGE));

    @ParameterizedTest
    @CsvSource({
        "GET, broker1:8090, /health, 200",
        "HEAD, 127.0.0.1, /ready, 200",
        "POST, broker1, /health, 405",
        "GET, balancer.example.com, /health, 200",
        "GET, balancer.example.com, /ready, 200",
        "GET, broker1, /metrics, 200",
        "GET, evil.example.com, /metrics, 403",
        "GET, evil.example.com, /unknown, 403",
        "GET, broker1, /unknown, 404",
        "GET, broker1, /health/, 404",
        "POST, broker1, /change, 200",
        "POST, evil.example.com, /change, 403",
        "GET, broker1, /change, 405",
        "HEAD, broker1, /change, 405",
    })
    void shouldServePagesToRequestsForThisBroker(String method, String host, String path, int expected) {
        assertEquals(expected, response(method, path, Map.of("Host", host)).status());
    }

    @ParameterizedTest
    @CsvSource({
        "same-origin, , 200",
        "same-origin, http://broker1:8090, 200",
        "same-site, , 403",
        "cross-site, , 403",
        "none, , 403",
        "cross-site, http://broker1:8090, 403",
        ", http://broker1:8090, 200",
        ", https://broker1:8090, 200",
        ", http://broker1:80, 403",
        ", http://evil.example.com, 403",
        ", http://evil-broker1:8090, 403",
        ", null, 403",
    })
    void shouldRefuseChangesFromForeignPages(String site, String origin, int expected) {
        Map<String, String> headers = new HashMap<>(Map.of("Host", "broker1:8090"));
        headers.put("Sec-Fetch-Site", site);
        headers.put("Origin", origin);
        assertEquals(expected, response("POST", "/change", headers).status());
        assertEquals(200, response("GET", "/health", headers).status());
    }

    @ParameterizedTest
    @CsvSource({
        "/actions/topic, name, orders, cross-site, 403",
        "/messages, download, true, same-site, 403",
        "/messages, download, csv, same-site, 403",
        "/messages, download, jsonl, cross-site, 403",
        "/balance, plan, true, cross-site, 403",
        "/messages, download, true, none, 200",
        "/actions/topic, name, orders, same-origin, 200"
    })
    void shouldNotLetForeignPagesStartPreviewsDownloadsOrPlans(
            String path, String parameter, String value, String from, int expected) {
        Map<String, List<String>> query = Map.of(parameter, List.of(value));
        Map<String, String> headers = Map.of("Host", "broker1", "Sec-Fetch-Site", from);
        List<Integer> statuses = new ArrayList<>();

        new BrokerSite(new HostNames(List.of("broker1")), Map.of(path, PAGE), Map.of())
                .handle(
                        new Request("GET", path, query, headers::get, InetAddress.getLoopbackAddress(), null),
                        response -> statuses.add(response.status()));

        assertEquals(List.of(expected), statuses);
    }

    @ParameterizedTest
    @CsvSource({
        "cross-site, document, 200",
        "cross-site, empty, 403",
        "same-site, image, 403",
        "cross-site, iframe, 403",
        "same-origin, empty, 200"
    })
    void shouldLetForeignPagesOnlyLinkToAPage(String from, String destination, int expected) {
        var headers = Map.of("Host", "broker1", "Sec-Fetch-Site", from, "Sec-Fetch-Dest", destination);

        assertEquals(expected, response("GET", "/metrics", headers).status());
        assertEquals(200, response("GET", "/health", headers).status());
    }

    @Test
    void shouldNameThePagesThatExist() throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        response("GET", "/", Map.of("Host", "broker1")).body().writePart(text);
        assertEquals("Not found. This broker has /health, /metrics, /ready.\n", text.toString(StandardCharsets.UTF_8));
    }

    private Response response(String method, String path, Map<String, String> headers) {
        List<Response> responses = new ArrayList<>();
        site.handle(
                new Request(method, path, Map.of(), headers::get, InetAddress.getLoopbackAddress(), null),
                responses::add);
        return responses.get(0);
    }
}
