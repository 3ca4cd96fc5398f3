package io.barnabas.tests.integration.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.security.SaslLogins;
import io.barnabas.tests.integration.BrokerOfProduct;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Strimzi's OAuth plugins as they are published, in brokers of both kinds and in our tools. */
@Tag("plugins")
class StrimziOAuthIT {
    private static final String STRIMZI = "io.strimzi.kafka.oauth.";
    private static final String LOGIN_HANDLER = STRIMZI + "client.JaasClientOauthLoginCallbackHandler";
    private static final String OAUTH_MODULE = SaslLogins.module("OAUTHBEARER") + " required ";
    private static final String PLAIN_MODULE = SaslLogins.module("PLAIN") + " required ";
    private static final String TOPIC = "orders";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    private final String address = "127.0.0.1:" + Ports.free();

    @ParameterizedTest
    @EnumSource
    void shouldAcceptTokensAndSecretsOfTheProvider(Product product) throws Exception {
        Map<String, String> environment = PluginJars.published(work);
        try (IdentityProviderStub provider = new IdentityProviderStub(Duration.ofSeconds(12));
                BrokerOfProduct broker = BrokerOfProduct.start(product, work, environment, settings(provider))) {
            assertInstanceOf(SaslAuthenticationException.class, refusalOverPlain("admin", "wrong"));
            assertInstanceOf(TopicAuthorizationException.class, refusalOverPlain("guest", "guest-secret"));
            createTopicOverPlain("admin", "admin-secret");

            assertWritesLongerThanATokenLasts(provider, environment);
        }
    }

    private String[] settings(IdentityProviderStub provider) {
        String prefix = "listener.name.sasl_plaintext.";
        return new String[] {
            "listeners=SASL_PLAINTEXT://" + address,
            "security.inter.broker.protocol=SASL_PLAINTEXT",
            "sasl.enabled.mechanisms=OAUTHBEARER,PLAIN",
            "sasl.mechanism.inter.broker.protocol=OAUTHBEARER",
            "principal.builder.class=" + STRIMZI + "server.OAuthKafkaPrincipalBuilder",
            "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
            "super.users=User:broker;User:admin;User:writer",
            prefix + "oauthbearer.sasl.server.callback.handler.class=" + STRIMZI
                    + "server.JaasServerOauthValidatorCallbackHandler",
            prefix + "oauthbearer.sasl.login.callback.handler.class=" + LOGIN_HANDLER,
            prefix + "oauthbearer.sasl.jaas.config=" + OAUTH_MODULE + provider.validatorOptions() + " "
                    + provider.loginOptions("broker") + ";",
            prefix + "plain.sasl.server.callback.handler.class=" + STRIMZI
                    + "server.plain.JaasServerOauthOverPlainValidatorCallbackHandler",
            prefix + "plain.sasl.jaas.config=" + PLAIN_MODULE + provider.validatorOptions()
                    + " oauth.token.endpoint.uri=\"" + provider.tokenUrl() + "\";"
        };
    }

    private Throwable refusalOverPlain(String client, String secret) {
        return assertThrows(ExecutionException.class, () -> createTopicOverPlain(client, secret))
                .getCause();
    }

    private void createTopicOverPlain(String client, String secret) throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Map.of(
                "bootstrap.servers",
                address,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PLAIN_MODULE + "username=\"" + client + "\" password=\"" + secret + "\";"))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
        }
    }

    /** Writes for 16 s without retries, so that a connection that is closed with its token fails a record. */
    private void assertWritesLongerThanATokenLasts(IdentityProviderStub provider, Map<String, String> environment) {
        Path file = Installation.write(
                work.resolve("writer.properties"),
                "bootstrap.servers=" + address,
                "security.protocol=SASL_PLAINTEXT",
                "sasl.mechanism=OAUTHBEARER",
                "sasl.login.callback.handler.class=" + LOGIN_HANDLER,
                "sasl.jaas.config=" + OAUTH_MODULE + provider.loginOptions("writer") + ";",
                "enable.idempotence=false",
                "retries=0");
        String[] arguments = ("--topic " + TOPIC + " --num-records 160 --throughput 10 --record-size 10"
                        + " --producer.config " + file)
                .split(" ");
        try (RunningProcess writer = Installation.start(work, environment, "kafka-producer-perf-test.sh", arguments)) {
            assertEquals(0, writer.awaitExit(Duration.ofSeconds(90)), writer::transcript);
            assertTrue(writer.said("160 records sent"), writer::transcript);
        }
        assertTrue(provider.issuedTokens("writer") > 1, "The token was renewed");
    }
}
