package io.barnabas.server.handler.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.AlterConfigsRequestData;
import io.barnabas.common.message.AlterConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.BrokerSecrets;
import io.barnabas.server.config.ConfigOp.Type;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.FakeCluster;
import io.barnabas.server.handler.FakeContext;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerLoggersTest {
    private static final byte BROKER_LOGGER = 8;
    private static final String NAME = "test.parent.child";

    private final Logger parent = Logger.getLogger("test.parent");
    private final Logger logger = Logger.getLogger(NAME);
    private final FakeCluster store = new FakeCluster(Runnable::run);
    private final KafkaConfig config =
            KafkaConfig.of(new TreeMap<>(Map.of("broker.id", "1", "zookeeper.connect", "localhost:2181")));
    private final BrokerConfigs configs = BrokerConfigs.of(config);
    private final ConfigAlteration alteration = new ConfigAlteration(
            1,
            store,
            null,
            new BrokerSecrets(config),
            Runnable::run,
            new ConfigAlteration.Checks(null, null, List.of()));

    @BeforeEach
    void setLevels() {
        parent.setLevel(Level.ERROR);
        logger.setLevel(Level.INFO);
    }

    @AfterEach
    void resetLevels() {
        parent.setLevel(null);
        logger.setLevel(null);
    }

    @Test
    void shouldSetAndRemoveALevel() {
        // When
        Result set = alter("1", false, Type.SET, NAME, "DEBUG");

        // Then
        assertEquals(new Result(Errors.NONE, null), set);
        assertEquals(Level.DEBUG, logger.getLevel());

        // When
        Result removed = alter("1", false, Type.DELETE, NAME, null);

        // Then: it has its parent's level.
        assertEquals(new Result(Errors.NONE, null), removed);
        assertNull(logger.getLevel());
        assertEquals("ERROR", described(NAME).value());
    }

    @Test
    void shouldOnlyCheckIfAsked() {
        assertEquals(new Result(Errors.NONE, null), alter("1", true, Type.SET, NAME, "DEBUG"));
        assertEquals(Level.INFO, logger.getLevel());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1 | SET      | test.parent.child | LOUD  | INVALID_CONFIG  | Cannot set the log level of"
                        + " test.parent.child to LOUD as it is not a supported log level. Choose one of DEBUG, ERROR,"
                        + " FATAL, INFO, TRACE, WARN",
                "1 | SET      | no.such.logger    | DEBUG | INVALID_CONFIG  | Logger no.such.logger does not exist!",
                "1 | SET      | test.parent.child |       | INVALID_REQUEST | Null value not supported for :"
                        + " test.parent.child",
                "1 | DELETE   | root              |       | INVALID_REQUEST | Removing the log level of the root logger is"
                        + " not allowed",
                "1 | APPEND   | test.parent.child | DEBUG | INVALID_REQUEST | APPEND operation is not allowed for the"
                        + " BROKER_LOGGER resource",
                "1 | SUBTRACT | test.parent.child | DEBUG | INVALID_REQUEST | SUBTRACT operation is not allowed for the"
                        + " BROKER_LOGGER resource",
                "2 | SET      | test.parent.child | DEBUG | INVALID_REQUEST | Unexpected node id. Expected 1, but received 2",
                "x | SET      | test.parent.child | DEBUG | INVALID_REQUEST | Node id must be an integer, but it is: x"
            })
    void shouldRefuseWhatApacheRefuses(
            String broker, Type type, String name, String level, Errors error, String message) {
        assertEquals(new Result(error, message), alter(broker, false, type, name, level));
        assertEquals(Level.INFO, logger.getLevel());
    }

    @Test
    void shouldChangeNothingIfOneChangeIsInvalid() {
        // When
        AlterConfigsResourceResponse result = alter(
                "1",
                false,
                List.of(
                        new AlterableConfig().setName(NAME).setValue("DEBUG"),
                        new AlterableConfig().setName("no.such.logger").setValue("DEBUG")));

        // Then
        assertEquals(Errors.INVALID_CONFIG.code(), result.errorCode());
        assertEquals(Level.INFO, logger.getLevel());
    }

    @Test
    void shouldRefuseToReplaceAllLevels() {
        // When
        AlterConfigsResponseData response = new FakeContext(ApiKeys.ALTER_CONFIGS, 2)
                .handledBy(
                        new AlterConfigsHandler(alteration, () -> configs),
                        new AlterConfigsRequestData()
                                .setResources(List.of(new AlterConfigsRequestData.AlterConfigsResource()
                                        .setResourceType(BROKER_LOGGER)
                                        .setResourceName("1"))))
                .response();

        // Then
        assertEquals(Errors.INVALID_REQUEST.code(), response.responses().get(0).errorCode());
    }

    @Test
    void shouldDescribeLevels() {
        // When
        DescribeConfigsResourceResult described = described(NAME);

        // Then
        assertEquals("INFO", described.value());
        assertEquals(6, described.configSource());
        assertEquals(
                Logger.getRootLogger().getLevel().toString(), described("root").value());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | Broker id must not be empty",
                "x  | Broker id must be an integer, but it is: x",
                "2  | Unexpected broker id, expected 1 but received 2"
            })
    void shouldDescribeOnlyItsOwnLevels(String broker, String message) {
        // When
        DescribeConfigsResult result = describe(broker, null);

        // Then
        assertEquals(Errors.INVALID_REQUEST.code(), result.errorCode());
        assertEquals(message, result.errorMessage());
    }

    @Test
    void shouldRequireThePermissionForTheCluster() {
        // When
        IncrementalAlterConfigsResponseData response = new FakeContext(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1)
                .denied(AclOperation.ALTER_CONFIGS)
                .handledBy(
                        new IncrementalAlterConfigsHandler(alteration, () -> configs),
                        request(
                                "1",
                                false,
                                List.of(new AlterableConfig().setName(NAME).setValue("DEBUG"))))
                .response();

        // Then
        assertEquals(
                Errors.CLUSTER_AUTHORIZATION_FAILED.code(),
                response.responses().get(0).errorCode());
        assertEquals(Level.INFO, logger.getLevel());
    }

    private record Result(Errors error, String message) {}

    private Result alter(String broker, boolean validateOnly, Type type, String name, String level) {
        AlterConfigsResourceResponse result = alter(
                broker,
                validateOnly,
                List.of(new AlterableConfig()
                        .setName(name)
                        .setConfigOperation(type.id())
                        .setValue(level)));
        return new Result(Errors.forCode(result.errorCode()), result.errorMessage());
    }

    private AlterConfigsResourceResponse alter(String broker, boolean validateOnly, List<AlterableConfig> changes) {
        IncrementalAlterConfigsResponseData response = new FakeContext(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1)
                .handledBy(
                        new IncrementalAlterConfigsHandler(alteration, () -> configs),
                        request(broker, validateOnly, changes))
                .response();
        return response.responses().get(0);
    }

    private static IncrementalAlterConfigsRequestData request(
            String broker, boolean validateOnly, List<AlterableConfig> changes) {
        return new IncrementalAlterConfigsRequestData()
                .setValidateOnly(validateOnly)
                .setResources(List.of(new AlterConfigsResource()
                        .setResourceType(BROKER_LOGGER)
                        .setResourceName(broker)
                        .setConfigs(changes)));
    }

    private DescribeConfigsResourceResult described(String name) {
        return describe("1", List.of(name)).configs().get(0);
    }

    private DescribeConfigsResult describe(String broker, List<String> names) {
        DescribeConfigsResponseData response = new FakeContext(ApiKeys.DESCRIBE_CONFIGS, 4)
                .handledBy(
                        new DescribeConfigsHandler(store, null, () -> configs, 1),
                        new DescribeConfigsRequestData()
                                .setResources(List.of(new DescribeConfigsResource()
                                        .setResourceType(BROKER_LOGGER)
                                        .setResourceName(broker)
                                        .setConfigurationKeys(names))))
                .response();
        return response.results().get(0);
    }
}
