package io.barnabas.server.config;

import static io.barnabas.server.config.Configs.config;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.ConfigOp.Type;
import io.barnabas.server.rest.RestServer;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The settings for the validation of schema ids, which have the names of Confluent Server. */
class SchemaRegistryConfigTest {
    private static final String URL = "confluent.schema.registry.url=http://localhost:8081";
    private static final String VALIDATION = "confluent.value.schema.validation";

    @Test
    void shouldRefuseAUrlWhosePasswordWouldBeShownAsItsPath() {
        assertEquals(
                1,
                config("confluent.schema.registry.url=http://alice:12/secret@localhost")
                        .refusals()
                        .size());
    }

    @Test
    void shouldReadAListOfServersWithTheirCredentials() {
        // Given
        KafkaConfig config = config(URL + "/,https://alice:secret@registry:8082/path;"
                + "confluent.ssl.truststore.type=PEM;confluent.ssl.endpoint.identification.algorithm=");

        // When
        SchemaRegistryConfig registry = SchemaRegistryConfig.of(config);

        // Then
        assertEquals(
                List.of(URI.create("http://localhost:8081"), URI.create("https://registry:8082/path")),
                registry.servers().stream().map(RestServer::url).toList());
        assertEquals("alice:secret", registry.servers().get(1).credentials().value());
        assertFalse(registry.toString().contains("secret"), registry.toString());
        assertFalse(registry.tls().orElseThrow().verifiesHostName());
        assertEquals(List.of(), config.warnings());
        assertEquals(List.of(), config.refusals());
    }

    @Test
    void shouldRefuseToStartWithAnInvalidAddressAndNotPrintIt() {
        List<String> refusals = config("confluent.schema.registry.url=alice:secret@localhost:8081")
                .refusals();
        assertEquals(1, refusals.size());
        assertTrue(refusals.get(0).contains("http://host:port"), refusals.get(0));
        assertFalse(refusals.get(0).contains("secret"), refusals.get(0));
    }

    @Test
    void shouldValidateSchemasOnlyWithARegistry() {
        // Given
        List<ConfigOp> on = List.of(new ConfigOp(VALIDATION, Type.SET, "true"));

        // When
        Map<String, String> changed = ConfigChanges.alterTopic(config(URL), "t", Map.of(), on);
        ApiException refusal = assertThrows(
                ApiException.class, () -> ConfigChanges.alterTopic(config("broker.id=0"), "t", Map.of(), on));

        // Then
        assertEquals(Map.of(VALIDATION, "true"), changed);
        List<ConfigOp> other = List.of(new ConfigOp("retention.ms", Type.SET, "1"));
        assertEquals(
                2,
                ConfigChanges.alterTopic(config("broker.id=0"), "t", changed, other)
                        .size());
        assertEquals(Errors.INVALID_CONFIG, refusal.error());
        assertTrue(refusal.getMessage().contains("confluent.schema.registry.url"), refusal.getMessage());
    }

    /** The address can contain a password. */
    @Test
    void shouldNotShowTheSettingsOfTheRegistry() {
        BrokerConfigs configs =
                BrokerConfigs.of(config("confluent.schema.registry.url=http://alice:pa55word@registry:8081"));
        assertFalse(configs.describeBroker().toString().contains("pa55word"));
        assertFalse(configs.effective().describeNonDefaults().toString().contains("pa55word"));
    }

    /** Other topics are described as by Apache Kafka. */
    @Test
    void shouldDescribeTheValidationOfTopicsThatSetIt() {
        BrokerConfigs configs = BrokerConfigs.of(config(URL));
        assertEquals(36, configs.describeTopic(Map.of()).size());
        DescribedConfig described = configs.describeTopic(Map.of(VALIDATION, "true")).stream()
                .filter(each -> each.name().equals(VALIDATION))
                .findFirst()
                .orElseThrow();
        assertEquals("true", described.value());
        assertEquals(ConfigSource.DYNAMIC_TOPIC_CONFIG, described.source());
    }
}
