package io.barnabas.console.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.acl.Acls;
import io.barnabas.common.Time;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.http.Request;
import io.barnabas.server.config.AuthorizerConfig;
import io.barnabas.server.config.HttpListenerConfig;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.network.PeerLogger;
import io.barnabas.server.security.AclAuthorizer;
import io.barnabas.server.security.AuthorizerLogger;
import io.barnabas.server.security.FixedAcls;
import io.barnabas.server.security.listener.BrokerSecurity;
import java.net.InetAddress;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may open the console without Describe on the cluster. Topics without ACLs are open to everyone. */
class AdmissionTest {
    private final KafkaConfig config = KafkaConfig.of(Map.of(
            "zookeeper.connect", "zk:2181",
            "listeners", "PLAINTEXT://:9092,SASL_PLAINTEXT://:9093",
            "sasl.enabled.mechanisms", "PLAIN",
            "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                    "org.apache.kafka.common.security.plain.PlainLoginModule required user_tina=\"pw\";"));
    private final BrokerSecurity security = new BrokerSecurity(config, (mechanism, name, isToken) -> null);

    @ParameterizedTest
    @CsvSource({
        "SASL_PLAINTEXT, User:tina, *, ALLOW, true",
        "SASL_PLAINTEXT, User:tina, 127.0.0.1, ALLOW, true",
        "SASL_PLAINTEXT, User:tina, 10.0.0.1, ALLOW, false",
        "SASL_PLAINTEXT, User:tina, *, DENY, false",
        "SASL_PLAINTEXT, User:*, *, ALLOW, false",
        "SASL_PLAINTEXT, User:bob, *, ALLOW, false",
        "PLAINTEXT, User:ANONYMOUS, *, ALLOW, false",
    })
    void shouldAdmitOnlyAUserWhomAnAllowAclNames(
            String listener, String principal, String host, AclPermissionType permission, boolean expected)
            throws Exception {
        // Given
        List<AclBinding> acls = List.of(
                new AclBinding(
                        new ResourcePattern(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME, PatternType.LITERAL),
                        new AccessControlEntry("User:admin", "*", AclOperation.ALL, AclPermissionType.ALLOW)),
                new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                        new AccessControlEntry(principal, host, AclOperation.READ, permission)));
        var authorizer = new AclAuthorizer(
                new AuthorizerConfig(Set.of(), true, 60_000),
                new FixedAcls(Acls.of(acls)),
                new AuthorizerLogger(false));
        var choice =
                new ListenerChoice(new HttpListenerConfig("", 0, listener), config.listeners(), security::allListeners);
        String login = "Basic " + Base64.getEncoder().encodeToString("tina:pw".getBytes(UTF_8));
        var request = new Request(
                "GET", "/", Map.of(), Map.of("Authorization", login)::get, InetAddress.getByName("127.0.0.1"), null);

        // When
        CompletableFuture<Integer> status = new CompletableFuture<>();
        try (HttpLogins logins = choice.security().protocol().usesSasl()
                ? new HttpLogins(choice.security(), new PeerLogger(1, Time.SYSTEM), Auditor.NONE, Time.SYSTEM)
                : null) {
            new Access(choice, new PooledAuthorizer(authorizer, null), logins, Auditor.NONE)
                    .admit(request, user -> status.complete(200), response -> status.complete(response.status()));

            // Then
            assertEquals(expected ? 200 : 403, status.get(20, TimeUnit.SECONDS));
        }
    }
}
