package io.barnabas.tests.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** The admin client of {@link BitnamiChartsIT}. It runs on the node, because the test's JVM cannot reach the pods. */
final class BitnamiClient {
    static final String BOOTSTRAP = "kafka-headless:9092";
    static final String TOPIC = "orders";
    static final int BROKERS = 3;

    private static final int FIRST_ID = 100;

    private BitnamiClient() {}

    /** Expects "prepare" or "check". */
    public static void main(String[] args) throws Exception {
        try (Admin admin = admin(BOOTSTRAP, login("admin"))) {
            if (args[0].equals("prepare")) {
                prepare(admin);
            }
            Await.until("all replicas are in sync", Duration.ofMinutes(5), () -> isInSync(admin));
        }
        if (args[0].equals("check")) {
            for (int pod = 0; pod < BROKERS; pod++) {
                assertProtected(pod);
            }
        }
    }

    static Map<String, String> login(String user) {
        return login(user, user + "-secret");
    }

    private static Map<String, String> login(String user, String password) {
        return Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-256",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=%s password=%s;"
                        .formatted(user, password));
    }

    /** The users app and guest exist only in ZooKeeper. Only app may use the topic. */
    private static void prepare(Admin admin) throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(new NewTopic(TOPIC, BROKERS, (short) BROKERS)))
                .all()
                .get();
        ScramCredentialInfo hash = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        admin.alterUserScramCredentials(Stream.of("app", "guest")
                        .<UserScramCredentialAlteration>map(
                                user -> new UserScramCredentialUpsertion(user, hash, user + "-secret"))
                        .toList())
                .all()
                .get();
        admin.createAcls(List.of(new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, TOPIC, PatternType.LITERAL),
                        new AccessControlEntry("User:app", "*", AclOperation.ALL, AclPermissionType.ALLOW))))
                .all()
                .get();
        for (int pod = 0; pod < BROKERS; pod++) {
            String broker = address(pod);
            Await.until(broker + " knows the user and its ACL", Duration.ofMinutes(5), () -> {
                try (Admin app = admin(broker, login("app"))) {
                    return isInSync(app);
                }
            });
        }
    }

    private static boolean isInSync(Admin admin) {
        return admin.describeTopics(List.of(TOPIC))
                .allTopicNames()
                .toCompletionStage()
                .handle((topics, failure) -> failure == null
                        && topics.get(TOPIC).partitions().stream()
                                .allMatch(partition -> partition.isr().size() == BROKERS))
                .toCompletableFuture()
                .join();
    }

    private static void assertProtected(int pod) throws ExecutionException, InterruptedException {
        try (Admin stranger = admin(address(pod), login("app", "wrong"));
                Admin guest = admin(address(pod), login("guest"));
                Admin app = admin(address(pod), login("app"))) {
            assertRefused(
                    SaslAuthenticationException.class,
                    stranger.describeCluster().nodes());
            assertRefused(
                    TopicAuthorizationException.class,
                    guest.describeTopics(List.of(TOPIC)).allTopicNames());
            // Only this broker can answer for its settings.
            ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(FIRST_ID + pod));
            assertRefused(
                    ClusterAuthorizationException.class,
                    app.describeConfigs(List.of(broker)).all());
            assertEquals(List.of(TOPIC), List.copyOf(app.listTopics().names().get()));
        }
    }

    private static void assertRefused(Class<? extends Exception> reason, KafkaFuture<?> answer) {
        assertInstanceOf(
                reason, assertThrows(ExecutionException.class, answer::get).getCause());
    }

    private static String address(int pod) {
        return "kafka-" + pod + "." + BOOTSTRAP;
    }

    private static Admin admin(String bootstrap, Map<String, String> login) {
        Map<String, Object> settings = new HashMap<>(login);
        settings.put("bootstrap.servers", bootstrap);
        return Admin.create(settings);
    }
}
