package io.barnabas.registry.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.http.HostNames;
import io.barnabas.http.Request;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CorsTest {
    private static final HostNames OWN = new HostNames(List.of());

    private static Request request(String method, String host, String origin) {
        Map<String, String> headers = new HashMap<>(Map.of("Host", host));
        headers.put("Origin", origin);
        return new Request(method, "/", Map.of(), headers::get, InetAddress.getLoopbackAddress(), null);
    }

    @Test
    void shouldRefuseChangesByForeignPages() {
        Cors cors = new Cors("", "", OWN);
        assertNull(cors.refusal(request("POST", "localhost:8081", null)));
        assertNull(cors.refusal(request("POST", "localhost:8081", "http://localhost:8081")));
        assertNotNull(cors.refusal(request("POST", "localhost:8081", "http://example.com")));
        assertNull(cors.refusal(request("GET", "localhost:8081", "http://example.com")));
        assertEquals(Map.of(), cors.headers(request("GET", "localhost:8081", "http://example.com")));
    }

    @Test
    void shouldRefuseForeignNamesOfThisMachine() {
        assertNotNull(new Cors("*", "", OWN).refusal(request("GET", "example.com:8081", null)));
        assertNull(new Cors("*", "", null).refusal(request("GET", "example.com:8081", null)));
    }

    @Test
    void shouldAllowTheConfiguredSite() {
        Cors cors = new Cors("http://example.com", "GET", OWN);
        Request request = request("POST", "localhost:8081", "http://example.com");
        assertNull(cors.refusal(request));
        assertEquals("http://example.com", cors.headers(request).get("Access-Control-Allow-Origin"));
        assertEquals("GET", cors.headers(request).get("Access-Control-Allow-Methods"));
    }
}
