package io.barnabas.server.config;

import static io.barnabas.server.config.Configs.config;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigAdviceTest {
    private static final String OAUTH = "listeners=PLAINTEXT://:9092,SASL_SSL://:9093;ssl.keystore.location=broker.jks;"
            + "sasl.enabled.mechanisms=OAUTHBEARER;sasl.oauthbearer.jwks.endpoint.url=https://provider/keys;";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sasl.oauthbearer.expected.audience=kafka",
                "sasl.oauthbearer.expected.issuer= ",
                "listener.name.plaintext.sasl.oauthbearer.expected.issuer=me",
                "listener.name.sasl_ssl.oauthbearer.sasl.server.callback.handler.class="
                        + "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler",
            })
    void shouldRefuseAListenerThatAcceptsTokensOfAnyIssuer(String settings) {
        assertEquals(
                List.of("Listener SASL_SSL would accept OAuth tokens of every issuer that shares the provider's keys,"
                        + " such as another tenant. Set sasl.oauthbearer.expected.issuer to the claim iss of your"
                        + " tokens. If they have several issuers or none, set"
                        + " barnabas.sasl.oauthbearer.allow.any.issuer=true."),
                config(OAUTH + settings).refusals());
        assertEquals(
                List.of(),
                config(OAUTH + "barnabas.sasl.oauthbearer.allow.any.issuer=true;" + settings)
                        .refusals());
    }

    @Test
    void shouldWarnOfAnUncheckedAudienceButStart() {
        KafkaConfig noAudience = config(OAUTH + "sasl.oauthbearer.expected.issuer=me");

        assertEquals(
                List.of("Listener SASL_SSL accepts OAuth tokens that name no audience."
                        + " Set sasl.oauthbearer.expected.audience."),
                noAudience.warnings());
        assertEquals(List.of(), noAudience.refusals());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sasl.oauthbearer.expected.audience=kafka;sasl.oauthbearer.expected.issuer=me",
                "listener.name.sasl_ssl.sasl.oauthbearer.expected.audience=kafka;"
                        + "listener.name.sasl_ssl.oauthbearer.sasl.oauthbearer.expected.issuer=me",
                "listener.name.sasl_ssl.sasl.enabled.mechanisms=PLAIN",
                "listener.name.sasl_ssl.oauthbearer.sasl.server.callback.handler.class=org.acme.Tokens",
            })
    void shouldNotWarnOfTokensThatAreCheckedOrNotAccepted(String settings) {
        assertEquals(List.of(), config(OAUTH + settings).warnings());
        assertTrue(config(OAUTH + settings).refusals().stream().noneMatch(refusal -> refusal.contains("issuer")));
    }

    @Test
    void shouldNameTheKeyThatWasProbablyMeant() {
        assertEquals(
                List.of("Unknown configuration 'log.retention.hour' is ignored. Did you mean 'log.retention.hours'?"),
                config("log.retention.hour=1").warnings());
        assertEquals(
                List.of("Unknown configuration 'num.partitons' is ignored. Did you mean 'num.partitions'?"),
                config("num.partitons=1").warnings());
    }

    @Test
    void shouldKnowOurOwnKeys() {
        assertEquals(
                List.of(), config("barnabas.failure.detection.enable=false").warnings());
        assertEquals(
                List.of("Unknown configuration 'barnabas.failure.detection.probe' is ignored. Did you mean"
                        + " 'barnabas.failure.detection.probes'?"),
                config("barnabas.failure.detection.probe=1").warnings());
    }

    @Test
    void shouldWarnOfAnOldMessageFormatThatApacheWouldWrite() {
        String protocol = "inter.broker.protocol.version=2.8;";
        List<String> warnings =
                config(protocol + "log.message.format.version=0.10.2").warnings();
        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).contains("log.message.format.version=0.10.2 is ignored"), warnings::toString);
        assertEquals(
                List.of(),
                config(protocol + "log.message.format.version=0.11.0").warnings());
    }

    @Test
    void shouldNotGuessWildly() {
        assertEquals(
                List.of("Unknown configuration 'unknown.setting' is ignored."),
                config("unknown.setting=1").warnings());
    }

    @Test
    void shouldSayWhatReplacedAKeyOfOldReleases() {
        assertEquals(
                List.of("Unknown configuration 'port' is ignored: Kafka 3.0 dropped it, use listeners=PLAINTEXT://:PORT"
                        + " instead."),
                config("port=9093").warnings());
    }

    @Test
    void shouldWarnOnceAboutAllKeysWithoutEffect() {
        assertEquals(
                List.of("Configurations of features this release does not have are ignored: early.start.listeners,"
                        + " metadata.log.dir"),
                config("early.start.listeners=A;metadata.log.dir=a;replica.selector.class=")
                        .warnings());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "super.users=User:a",
                "listener.name.plaintext.ssl.client.auth=none",
                "config.providers=file",
                "rsm.config.x=1",
                "metric.reporters=",
                "ssl.client.auth=none",
                "log.message.format.version=3.0",
            })
    void shouldSayNothingAboutWhatIsInOrder(String setting) {
        assertEquals(List.of(), config(setting).warnings());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "create.topic.policy.class.name",
                "alter.config.policy.class.name",
                "client.quota.callback.class",
                "principal.builder.class",
                "listener.name.internal.principal.builder.class",
                "authorizer.class.name",
                "metric.reporters",
                "kafka.metrics.reporters",
                "listener.name.internal.plain.sasl.server.callback.handler.class"
            })
    void shouldSayHowToInstallWhatAPluginNeeds(String key) {
        List<String> refusals = config(key + "=org.acme.Guard").refusals();
        assertEquals(1, refusals.size());
        assertTrue(refusals.get(0).startsWith(key + " names the plugin org.acme.Guard"), refusals.get(0));
        assertTrue(refusals.get(0).contains("bin/install-component.sh plugins"), refusals.get(0));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.engine.factory.class",
                "listener.name.internal.ssl.engine.factory.class",
                "security.providers",
                "replica.selector.class"
            })
    void shouldRefuseAKindOfPluginThatIsNotSupported(String key) {
        List<String> refusals = config(key + "=org.acme.Guard").refusals();
        assertEquals(1, refusals.size());
        assertTrue(refusals.get(0).startsWith(key + "=org.acme.Guard names a kind of plugin that"), refusals.get(0));
    }

    /** Apache Kafka does not load them either. */
    @Test
    void shouldAcceptTheClassesOfTieredStorageWhileItIsOff() {
        assertEquals(
                List.of(),
                config("remote.log.storage.manager.class.name=a.B;remote.log.metadata.manager.class.name=a.C")
                        .refusals());
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka.security.authorizer.AclAuthorizer", "kafka.security.auth.SimpleAclAuthorizer"})
    void shouldStartWithApachesAuthorizers(String name) {
        assertEquals(
                List.of(),
                config("authorizer.class.name=" + name + ";super.users=User:CN=a,O=b")
                        .refusals());
    }

    @Test
    void shouldRefuseKRaftsAuthorizerAndInvalidSettingsOfThisOne() {
        assertEquals(
                List.of(
                        "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer keeps its ACLs in"
                                + " KRaft's metadata, which a cluster with ZooKeeper does not have. Use"
                                + " kafka.security.authorizer.AclAuthorizer."),
                config("authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .refusals());
        assertEquals(
                List.of("Invalid value admin for configuration super.users: expected a string in format"
                        + " principalType:principalName but got admin. Write User:NAME, and separate several users with"
                        + " semicolons."),
                config("authorizer.class.name=kafka.security.authorizer.AclAuthorizer;super.users=admin")
                        .refusals());
    }

    @Test
    void shouldStartWithTheGuardThatIsBuiltIn() {
        String builtIn = "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder";
        assertEquals(List.of(), config("principal.builder.class=" + builtIn).refusals());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "remote.log.storage.system.enable=true",
                "zookeeper.metadata.migration.enable=true;broker.id=1;controller.quorum.voters=9@h:1;"
                        + "controller.listener.names=C;listener.security.protocol.map=C:PLAINTEXT,PLAINTEXT:PLAINTEXT"
            })
    void shouldRefuseAFeatureWhoseAbsenceHarmsTheCluster(String settings) {
        List<String> refusals = config(settings).refusals();

        assertEquals(1, refusals.size());
        assertTrue(refusals.get(0).startsWith(settings.split(";")[0] + " asks for "), refusals.get(0));
    }

    @Test
    void shouldNotLetAStoredReporterStopTheBroker() {
        KafkaConfig config = Configs.config("metric.reporters=com.example.Gone");

        assertTrue(config.refusals().get(0).contains("com.example.Gone, which was not found"), "in the file");
        config.throwIfRefused();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "advertised.listeners=PLAINTEXT://broker1:9092",
                "advertised.listeners=PLAINTEXT://:9092",
                "zookeeper.connect=localhost:2181,zookeeper2:2181/kafka"
            })
    void shouldWarnIfOtherMachinesCannotConnect(String setting) {
        KafkaConfig config = config("listeners=PLAINTEXT://localhost:9092;" + setting);

        assertEquals(
                List.of(
                        setting.substring(0, setting.indexOf('='))
                                + " is set up for other machines, but they cannot connect to this broker, which listens only on"
                                + " loopback. Change the line listeners=PLAINTEXT://localhost:9092 to an address that they reach."),
                config.warnings());
        assertEquals(List.of(), config.refusals());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "listeners=PLAINTEXT://[::1]:9092;zookeeper.connect=127.0.0.2:2181,[::1]:2181,localhost/kafka",
                "listeners=PLAINTEXT://:9092;zookeeper.connect=zookeeper1:2181"
            })
    void shouldNotWarnOfListenersThatFitTheCluster(String settings) {
        assertEquals(List.of(), config(settings).warnings());
    }
}
