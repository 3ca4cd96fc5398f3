package io.barnabas.server.handler.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.AlterConfigsRequestData;
import io.barnabas.common.message.AlterConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.BrokerSecrets;
import io.barnabas.server.config.DynamicBrokerConfig;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.OfflineBrokerConfig;
import io.barnabas.server.handler.FakeCluster;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.handler.RequestHandler;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.apache.log4j.PatternLayout;
import org.apache.log4j.WriterAppender;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One secret is in all settings that can hold one. It must not appear in an answer, in ZooKeeper or in the log. */
class HiddenSecretsTest {
    private static final String SECRET = "one-hidden-secret";
    private static final String JAAS = "a.Login required password=\"" + SECRET + "\";";
    private static final byte BROKER = 4;

    /** Keys of secrets that a broker encrypts. */
    private static final Map<String, String> DYNAMIC = Map.of(
            "listener.name.x.ssl.keystore.password", SECRET,
            "listener.name.x.ssl.key.password", SECRET,
            "listener.name.x.ssl.keystore.key", SECRET,
            "listener.name.x.ssl.truststore.password", SECRET,
            "listener.name.x.scram-sha-512.sasl.jaas.config", JAAS,
            "sasl.jaas.config", JAAS,
            "plugin.sasl.jaas.config", JAAS);

    private final FakeCluster store = new FakeCluster(Runnable::run);
    private final KafkaConfig file = KafkaConfig.of(new TreeMap<>(Map.of(
            "broker.id", "0",
            "zookeeper.connect", "localhost:2181",
            "password.encoder.secret", SECRET,
            "ssl.keystore.password", SECRET,
            "listener.name.y.plain.sasl.jaas.config", JAAS,
            "delegation.token.secret.key", SECRET,
            "zookeeper.ssl.keystore.password", SECRET,
            "some.plugin.token", SECRET)));
    private final DynamicBrokerConfig dynamic = new DynamicBrokerConfig(0, BrokerConfigs.of(file), Runnable::run);
    private final ConfigAlteration alteration = new ConfigAlteration(
            0, store, null, new BrokerSecrets(file), Runnable::run, new ConfigAlteration.Checks(null, null, List.of()));

    private final StringWriter log = new StringWriter();
    private final WriterAppender appender = new WriterAppender(new PatternLayout("%p %c %m%n"), log);

    @BeforeEach
    void listen() {
        Logger.getRootLogger().addAppender(appender);
        Logger.getRootLogger().setLevel(Level.TRACE);
        dynamic.follow(store);
    }

    @AfterEach
    void expectNothingInTheLog() {
        Logger.getRootLogger().removeAppender(appender);
        Logger.getRootLogger().setLevel(Level.WARN);
        assertFalse(log.toString().contains(SECRET), log::toString);
    }

    private IncrementalAlterConfigsResponseData set(Map<String, String> values) {
        IncrementalAlterConfigsRequestData.AlterConfigsResource resource =
                new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                        .setResourceType(BROKER)
                        .setResourceName("0");
        values.forEach((name, value) -> resource.configs()
                .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName(name)
                        .setValue(value)));
        var request = new IncrementalAlterConfigsRequestData().setResources(List.of(resource));
        // A request log prints this text.
        assertFalse(request.toString().contains(SECRET), request::toString);
        return responseTo(
                ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                new IncrementalAlterConfigsHandler(alteration, dynamic::current),
                request);
    }

    private static <T extends ApiMessage> T responseTo(ApiKeys api, RequestHandler<?> handler, ApiMessage request) {
        return new FakeContext(api, handler.maxVersion())
                .handledBy(handler, request)
                .response();
    }

    private List<DescribeConfigsResourceResult> describe() {
        DescribeConfigsResponseData response = responseTo(
                ApiKeys.DESCRIBE_CONFIGS,
                new DescribeConfigsHandler(store, null, dynamic::current, 0),
                new DescribeConfigsRequestData()
                        .setIncludeSynonyms(true)
                        .setResources(List.of(new DescribeConfigsResource()
                                .setResourceType(BROKER)
                                .setResourceName("0")
                                .setConfigurationKeys(null))));
        assertFalse(response.toString().contains(SECRET), response::toString);
        return response.results().get(0).configs();
    }

    private void expectEncrypted() {
        Map<String, String> stored = store.read(ConfigEntity.broker(0)).join();
        assertEquals(DYNAMIC.keySet(), stored.keySet());
        assertFalse(stored.toString().contains(SECRET), stored::toString);
        assertEquals(DYNAMIC, dynamic.current().brokerOverrides());
    }

    @Test
    void shouldEncryptWhatIncrementalAlterConfigsSets() {
        IncrementalAlterConfigsResponseData response = set(DYNAMIC);

        assertEquals(0, response.responses().get(0).errorCode(), response::toString);
        expectEncrypted();
    }

    @Test
    void shouldEncryptWhatAlterConfigsSets() {
        // Given
        AlterConfigsRequestData.AlterConfigsResource resource = new AlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(BROKER)
                .setResourceName("0");
        DYNAMIC.forEach((name, value) -> resource.configs()
                .add(new AlterConfigsRequestData.AlterableConfig().setName(name).setValue(value)));

        AlterConfigsRequestData request = new AlterConfigsRequestData().setResources(List.of(resource));

        // When
        AlterConfigsResponseData response =
                responseTo(ApiKeys.ALTER_CONFIGS, new AlterConfigsHandler(alteration, dynamic::current), request);

        // Then
        assertFalse(request.toString().contains(SECRET), request::toString);
        assertEquals(0, response.responses().get(0).errorCode(), response::toString);
        expectEncrypted();
    }

    @Test
    void shouldDescribeSecretsAndUnknownKeysWithoutAValue() {
        set(DYNAMIC);

        List<DescribeConfigsResourceResult> described = describe();

        for (String name : List.of(
                "listener.name.x.scram-sha-512.sasl.jaas.config",
                "plugin.sasl.jaas.config",
                "ssl.keystore.password",
                "listener.name.y.plain.sasl.jaas.config",
                "some.plugin.token")) {
            DescribeConfigsResourceResult config = described.stream()
                    .filter(each -> each.name().equals(name))
                    .findFirst()
                    .orElseThrow();
            assertNull(config.value(), name);
            assertTrue(config.isSensitive(), name);
        }
    }

    @Test
    void shouldNotRepeatSecretsInErrors() {
        for (Map<String, String> refused : List.of(
                Map.of("ssl.keystore.password", SECRET),
                Map.of("password.encoder.secret", SECRET),
                Map.of("sasl.jaas.config", JAAS, "log.cleaner.threads", "many"),
                Map.of("listener.name.x.ssl.key.password", SECRET, "broker.id", "2"))) {
            IncrementalAlterConfigsResponseData response = set(refused);
            assertTrue(response.responses().get(0).errorCode() != 0, response::toString);
            assertFalse(response.toString().contains(SECRET), response::toString);
        }
    }

    @Test
    void shouldNotShowSecretsAtTheStart() {
        String printed = file.describeNonDefaults() + "" + file.warnings() + file.refusals() + file.zooKeeper();

        assertTrue(printed.contains("ssl.keystore.password = [hidden]"), printed);
        assertFalse(printed.contains(SECRET), printed);
    }

    @Test
    void shouldKeepSecretsThatItCannotDecryptUnlessARequestNamesThem() {
        // Given secrets that were stored with another password.encoder.secret
        String kept = "listener.name.x.ssl.keystore.password";
        String deleted = "listener.name.x.ssl.key.password";
        Map<String, String> foreign = OfflineBrokerConfig.toStored(
                Map.of(kept, SECRET, deleted, SECRET, "password.encoder.secret", "another"), true);
        store.alter(ConfigEntity.broker(0), present -> foreign);

        // When
        var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(BROKER)
                .setResourceName("0");
        resource.configs()
                .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName(deleted)
                        .setConfigOperation((byte) 1));
        responseTo(
                ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                new IncrementalAlterConfigsHandler(alteration, dynamic::current),
                new IncrementalAlterConfigsRequestData().setResources(List.of(resource)));
        set(Map.of("log.cleaner.threads", "2"));

        // Then
        assertEquals(
                Map.of(kept, foreign.get(kept), "log.cleaner.threads", "2"),
                store.read(ConfigEntity.broker(0)).join());
    }

    @Test
    void shouldNotLogAStoredSecretInClearText() {
        store.alter(ConfigEntity.broker(0), present -> DYNAMIC);

        assertEquals(Map.of(), dynamic.current().brokerOverrides());
        assertTrue(log.toString().contains("Stored configuration sasl.jaas.config is ignored"), log::toString);
    }
}
