package io.barnabas.tests.integration.plugins;

import static io.barnabas.tests.integration.plugins.RequestPluginChecks.LIMIT;
import static io.barnabas.tests.integration.plugins.RequestPluginChecks.failure;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerOfProduct;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** OPA's authorizer and Strimzi's quota callback, as published. */
@Tag("plugins")
class OpaAndQuotasIT {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    private final int saslPort = Ports.free();
    private final int brokerPort = Ports.free();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @EnumSource(Product.class)
    void shouldAskOpaAndThrottleAllButTheExcludedUser(Product product) throws Exception {
        HttpServer opa = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        opa.createContext("/allow", this::decide);
        opa.start();
        try (var broker = BrokerOfProduct.start(product, work, PluginJars.published(work), settings(opa));
                var alice = producer("alice");
                var bob = producer("bob");
                var mallory = producer("mallory");
                Admin admin = Admin.create(client("alice"))) {
            assertNull(failure(alice.send(new ProducerRecord<>("orders", "first"))), broker.process()::transcript);
            assertInstanceOf(
                    TopicAuthorizationException.class, failure(mallory.send(new ProducerRecord<>("orders", "stolen"))));
            String question = requests.stream()
                    .filter(each -> each.contains("mallory-app"))
                    .findAny()
                    .orElseThrow();
            for (String fact :
                    List.of("\"name\":\"mallory\"", "\"CLIENTS\"", "\"softwareName\":\"apache-kafka-java\"")) {
                assertTrue(question.contains(fact), question);
            }
            assertInstanceOf(
                    UnknownServerException.class,
                    failure(admin.describeAcls(AclBindingFilter.ANY).values()));

            Await.until("the full disk throttles bob", LIMIT, () -> throttleMsAfterARecord(bob) > 0);
            assertEquals(0, throttleMsAfterARecord(alice));
            bob.close(Duration.ZERO);
        } finally {
            opa.stop(0);
        }
    }

    private String[] settings(HttpServer opa) {
        String quotas = "client.quota.callback.static.";
        return new String[] {
            "listeners=PLAINTEXT://127.0.0.1:" + brokerPort + ",CLIENTS://127.0.0.1:" + saslPort,
            "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CLIENTS:SASL_PLAINTEXT",
            "sasl.enabled.mechanisms=PLAIN",
            "listener.name.clients.plain.sasl.jaas.config=" + PLAIN + "user_alice=a user_bob=b user_mallory=m;",
            "auto.create.topics.enable=true",
            "authorizer.class.name=org.openpolicyagent.kafka.OpaAuthorizer",
            "opa.authorizer.url=http://127.0.0.1:" + opa.getAddress().getPort() + "/allow",
            "super.users=User:ANONYMOUS",
            "client.quota.callback.class=io.strimzi.kafka.quotas.StaticQuotaCallback",
            quotas + "produce=100000000",
            quotas + "storage.per.volume.limit.min.available.bytes=" + Long.MAX_VALUE / 2,
            quotas + "storage.check-interval=4",
            quotas + "excluded.principal.name.list=User:alice",
            quotas + "kafka.admin.bootstrap.servers=127.0.0.1:" + brokerPort
        };
    }

    private void decide(HttpExchange exchange) throws IOException {
        try (exchange) {
            String question = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            requests.add(question);
            byte[] answer = ("{\"result\":" + !question.contains("mallory") + "}").getBytes(UTF_8);
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
        }
    }

    private Map<String, Object> client(String user) {
        return Map.of(
                "bootstrap.servers", "127.0.0.1:" + saslPort,
                "client.id", user + "-app",
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", PLAIN + "username=" + user + " password=" + user.charAt(0) + ";");
    }

    private KafkaProducer<String, String> producer(String user) {
        Map<String, Object> settings = new HashMap<>(client(user));
        settings.put("enable.idempotence", "false");
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static double throttleMsAfterARecord(KafkaProducer<String, String> producer) throws InterruptedException {
        assertNull(failure(producer.send(new ProducerRecord<>("orders", "x".repeat(1_000)))));
        return RequestPluginChecks.throttleMs(producer);
    }
}
