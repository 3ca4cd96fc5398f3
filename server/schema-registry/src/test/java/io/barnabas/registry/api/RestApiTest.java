package io.barnabas.registry.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.security.jaas.JaasConfig;
import io.barnabas.http.Request;
import io.barnabas.registry.access.Cors;
import io.barnabas.registry.access.Users;
import io.barnabas.registry.config.RegistryConfig;
import io.barnabas.registry.config.ResponseHeaders;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.client.SchemaRegistryClient;
import io.barnabas.schema.client.SchemaRegistryException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestApiTest {
    private static final String STORE_PASSWORD = "secret";

    @BeforeEach
    void setUp(@TempDir Path dir) throws IOException {
        Path users = Files.writeString(dir.resolve("users"), "ann: secret, admin\nbob: secret, guest\n");
        String section = "Registry { org.eclipse.jetty.jaas.spi.PropertyFileLoginModule required file=\"%s\"; };";
        String path = users.toString().replace('\\', '/');
        Path jaas = Files.writeString(dir.resolve("jaas.conf"), section.formatted(path));
        System.setProperty(JaasConfig.FILE_PROPERTY, jaas.toString());
    }

    @AfterEach
    void tearDown() {
        System.clearProperty(JaasConfig.FILE_PROPERTY);
    }

    @Test
    void shouldAdmitOnlyUsersWithPasswordAndRoleOverHttps() throws Exception {
        // Given a registry that is still starting, so that it answers each admitted request with 503
        RegistryConfig config = new RegistryConfig(Map.of(
                "listeners", "https://127.0.0.1:0",
                "ssl.keystore.location", keyStore(),
                "ssl.keystore.password", STORE_PASSWORD,
                "authentication.method", "BASIC",
                "authentication.realm", "Registry",
                "authentication.roles", "admin"));
        try (RestApi api = new RestApi(config)) {
            // When
            String host = "localhost:" + api.bind(config.listeners().get(0)).port();

            // Then
            assertEquals(503, errorCode("https://ann:secret@" + host));
            assertEquals(401, errorCode("https://ann:wrong@" + host));
            assertEquals(401, errorCode("https://bob:secret@" + host));
            assertEquals(401, errorCode("https://" + host));
        }
    }

    private static String keyStore() throws Exception {
        return Path.of(RestApiTest.class.getResource("localhost.p12").toURI()).toString();
    }

    private static int errorCode(String url) throws Exception {
        SchemaRegistryClient client = new SchemaRegistryClient(Map.of(
                "schema.registry.url", url,
                "schema.registry.ssl.truststore.location", keyStore(),
                "schema.registry.ssl.truststore.password", STORE_PASSWORD));
        return assertThrows(SchemaRegistryException.class, () -> client.byId(SchemaId.of(1), null))
                .errorCode();
    }

    @Test
    void shouldRefuseStrangersWithoutAPlaceInTheQueue() {
        // Given a site whose queues take nothing, as if they were full
        RegistrySite site = new RegistrySite(
                new Router(),
                new Cors("", "", null),
                new ResponseHeaders(""),
                Users.ofRealm("Registry", List.of("admin")));
        site.close();
        List<Integer> statuses = new ArrayList<>();

        // When
        site.handle(
                new Request("GET", "/subjects", Map.of(), name -> null, InetAddress.getLoopbackAddress(), null),
                response -> statuses.add(response.status()));

        // Then
        assertEquals(List.of(401), statuses);
    }

    @Test
    void shouldSendTheConfiguredHeadersAlsoWithARefusal() throws Exception {
        // Given
        RegistryConfig config = new RegistryConfig(Map.of(
                "listeners", "http://127.0.0.1:0",
                "authentication.method", "BASIC",
                "authentication.realm", "Registry",
                "response.http.headers.config", "set X-Frame-Options: DENY, \"add Cache-Control: private, no-cache\""));
        try (RestApi api = new RestApi(config)) {
            int port = api.bind(config.listeners().get(0)).port();

            // When
            Map<String, List<String>> headers = URI.create("http://127.0.0.1:" + port + "/subjects")
                    .toURL()
                    .openConnection(Proxy.NO_PROXY)
                    .getHeaderFields();

            // Then
            assertEquals(List.of("DENY"), headers.get("X-Frame-Options"));
            assertEquals(List.of("private, no-cache"), headers.get("Cache-Control"));
            assertEquals(1, headers.get("WWW-Authenticate").size());
        }
    }
}
