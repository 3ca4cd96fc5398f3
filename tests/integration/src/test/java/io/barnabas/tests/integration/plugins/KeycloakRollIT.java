package io.barnabas.tests.integration.plugins;

import static io.barnabas.tests.integration.SecuredRoll.TOPIC;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.Await;
import io.barnabas.common.security.SaslLogins;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Place;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.SecuredRoll;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Strimzi's OAuth handlers, principal builder and Keycloak authorizer, as published. Tokens expire many times during a test, and the
 * authorizer denies a client whose principal has an expired one.
 */
@Tag("plugins")
class KeycloakRollIT {
    private static final String STRIMZI = "io.strimzi.kafka.oauth.";
    private static final String OAUTH_MODULE = SaslLogins.module("OAUTHBEARER") + " required ";
    private static final String PLAIN_MODULE = SaslLogins.module("PLAIN") + " required ";
    private static final Duration TOKEN_LIFETIME = Duration.ofSeconds(20);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    @Test
    void shouldRollAClusterToBarnabasAndBack() throws Exception {
        try (IdentityProviderStub provider = new IdentityProviderStub(TOKEN_LIFETIME);
                ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = cluster(zooKeeper, provider, 3).start(Product.APACHE);
                ClusterAdmin admin = new ClusterAdmin(cluster, withToken(provider, "admin"))) {
            admin.create(TOPIC, SecuredRoll.PARTITIONS, 3, Map.of());
            provider.grant("alice", "Topic:" + TOPIC, "Describe", "Read", "Write");
            provider.grant("alice", "Cluster:*", "IdempotentWrite");
            provider.grant("mallory", "Cluster:*", "IdempotentWrite");

            SecuredRoll.run(cluster, admin, withToken(provider, "alice"), withToken(provider, "mallory"));
        }
    }

    @Test
    void shouldAdmitByGrantsOverPlainAndByAcls() throws Exception {
        try (IdentityProviderStub provider = new IdentityProviderStub(TOKEN_LIFETIME);
                ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = cluster(zooKeeper, provider, 1).start(Product.BARNABAS);
                ClusterAdmin admin = new ClusterAdmin(cluster, withToken(provider, "admin"))) {
            // Given
            admin.create(TOPIC, 1, 1, Map.of("min.insync.replicas", "1"));
            provider.grant("alice", "Topic:" + TOPIC, "Describe", "Write");

            // When, then
            assertNull(write(cluster, overPlain("alice")));
            assertInstanceOf(TopicAuthorizationException.class, write(cluster, overPlain("bob")));
            assertInstanceOf(TopicAuthorizationException.class, write(cluster, withToken(provider, "bob")));

            ClusterAdmin.get(admin.admin()
                    .createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, TOPIC, PatternType.LITERAL),
                            new AccessControlEntry("User:bob", "*", AclOperation.WRITE, AclPermissionType.ALLOW))))
                    .all());
            Await.until(
                    "the ACL admits bob",
                    RequestPluginChecks.LIMIT,
                    () -> write(cluster, withToken(provider, "bob")) == null);
        }
    }

    /** The listener keeps the name PLAINTEXT. */
    private BrokerCluster cluster(ZooKeeperEnsemble zooKeeper, IdentityProviderStub provider, int size) {
        Place withJars = new Place(
                "127.0.0.1",
                List.of("env", "CLASSPATH=" + PluginJars.published(work).get("CLASSPATH")));
        String prefix = "listener.name.plaintext.";
        return logs.of(new BrokerCluster(
                work,
                zooKeeper,
                Collections.nCopies(size, withJars),
                "listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT",
                "inter.broker.listener.name=PLAINTEXT",
                "sasl.enabled.mechanisms=OAUTHBEARER,PLAIN",
                "sasl.mechanism.inter.broker.protocol=OAUTHBEARER",
                "connections.max.reauth.ms=3600000",
                "principal.builder.class=" + STRIMZI + "server.OAuthKafkaPrincipalBuilder",
                "authorizer.class.name=" + STRIMZI + "server.authorizer.KeycloakAuthorizer",
                "strimzi.authorization.token.endpoint.uri=" + provider.tokenUrl(),
                "strimzi.authorization.client.id=kafka",
                "strimzi.authorization.delegate.to.kafka.acl=true",
                "super.users=User:broker;User:admin",
                prefix + "oauthbearer.sasl.server.callback.handler.class=" + STRIMZI
                        + "server.JaasServerOauthValidatorCallbackHandler",
                prefix + "oauthbearer.sasl.login.callback.handler.class=" + STRIMZI
                        + "client.JaasClientOauthLoginCallbackHandler",
                prefix + "oauthbearer.sasl.jaas.config=" + OAUTH_MODULE + provider.validatorOptions() + " "
                        + provider.loginOptions("broker") + ";",
                prefix + "plain.sasl.server.callback.handler.class=" + STRIMZI
                        + "server.plain.JaasServerOauthOverPlainValidatorCallbackHandler",
                prefix + "plain.sasl.jaas.config=" + PLAIN_MODULE + provider.validatorOptions()
                        + " oauth.token.endpoint.uri=\"" + provider.tokenUrl() + "\";"));
    }

    private static Map<String, String> withToken(IdentityProviderStub provider, String client) {
        return Map.of(
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "OAUTHBEARER",
                "sasl.oauthbearer.token.endpoint.url", provider.tokenUrl(),
                "sasl.login.callback.handler.class",
                        "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler",
                "sasl.jaas.config", OAUTH_MODULE + "clientId=" + client + " clientSecret=" + client + "-secret;");
    }

    private static Map<String, String> overPlain(String client) {
        return Map.of(
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", PLAIN_MODULE + "username=" + client + " password=" + client + "-secret;");
    }

    private static Throwable write(BrokerCluster cluster, Map<String, String> client) throws InterruptedException {
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("bootstrap.servers", cluster.bootstrap());
        settings.put("enable.idempotence", "false");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            return RequestPluginChecks.failure(producer.send(new ProducerRecord<>(TOPIC, "value")));
        }
    }
}
