package io.barnabas.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.server.config.DescribedConfig.Synonym;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dynamic settings can use the built-in configuration providers, but no plugins. Requests cannot read files with them. */
class StoredProvidersTest {
    private static final String PROVIDER = "org.apache.kafka.common.config.provider.DirectoryConfigProvider";
    private static final String PATHS = "config.providers.dir.param.allowed.paths";
    private static final String NAME = "sasl.kerberos.service.name";
    private static final String PASSWORD = "listener.name.a.ssl.key.password";
    private static final String NOT_ALLOWED = " has a variable that server.properties does not allow. It needs a"
            + " built-in provider there, whose allowed.paths or allowlist.pattern covers it.";
    private static final String HIDDEN =
            "The settings are invalid. The reason is not shown, because it could contain the value of a variable in ";

    @TempDir
    Path folder;

    private String variable() throws IOException {
        Files.writeString(folder.resolve("secret"), "4711");
        return "${dir:" + folder + ":secret}";
    }

    @Test
    void shouldUseABuiltInProviderOfTheFileOrOfTheChange() throws IOException {
        BrokerConfigs withProvider =
                BrokerConfigs.of(Configs.config("config.providers=dir;config.providers.dir.class=" + PROVIDER));
        Map<String, String> complete = Map.of(
                "config.providers", "dir", "config.providers.dir.class", PROVIDER, "max.connections", variable());

        assertEquals(
                4711,
                withProvider
                        .withBrokerOverrides(Map.of("max.connections", variable()))
                        .effective()
                        .value("max.connections"));
        assertEquals(
                4711,
                BrokerConfigs.of(Configs.config("broker.id=1"))
                        .withDefaultOverrides(complete)
                        .effective()
                        .value("max.connections"));
    }

    @Test
    void shouldRefuseAPluginAndNotLoadTheOneOfTheFileAgain() throws IOException {
        BrokerConfigs configs = BrokerConfigs.of(Configs.config("broker.id=1")
                .with(Map.of("config.providers", "dir", "config.providers.dir.class", "com.example.Vault")));
        Map<String, String> change = Map.of("max.connections", variable());

        assertEquals(
                5,
                configs.withBrokerOverrides(Map.of("max.connections", "5"))
                        .effective()
                        .value("max.connections"));
        assertEquals(
                "max.connections uses the configuration provider com.example.Vault. Only server.properties can use a provider that is a plugin.",
                assertThrows(ConfigException.class, () -> configs.withBrokerOverrides(change))
                        .getMessage());
        assertThrows(
                ConfigException.class,
                () -> configs.withDefaultOverrides(Map.of("config.providers.dir.class", "com.example.Other")));
    }

    private BrokerConfigs broker(String parameters) {
        return BrokerConfigs.of(Configs.config("config.providers=dir,env;config.providers.dir.class=" + PROVIDER
                + ";config.providers.env.class=" + PROVIDER.replace("Directory", "EnvVar") + ";" + parameters));
    }

    private BrokerConfigs limited() {
        return broker(PATHS + "=" + folder + ";config.providers.env.param.allowlist.pattern=PUBLIC_.*");
    }

    private static Map<String, String> set(BrokerConfigs broker, String name, String value) {
        return ConfigChanges.alterBroker(broker, 1, "1", List.of(new ConfigOp(name, ConfigOp.Type.SET, value)));
    }

    private static String refusal(BrokerConfigs broker, String name, String value) {
        return assertThrows(ApiException.class, () -> set(broker, name, value)).getMessage();
    }

    @ParameterizedTest
    @ValueSource(strings = {"config.providers", PATHS, "rsm.config.config.providers"})
    void shouldNotLetARequestConfigureAProvider(String name) {
        Map<String, String> change = Map.of(name, "/");

        assertEquals(name + " can only be set in server.properties.", refusal(limited(), name, "/"));
        assertThrows(ApiException.class, () -> ConfigChanges.replaceBroker(limited(), 1, "", change));
    }

    @ParameterizedTest
    @ValueSource(strings = {"${dir:/etc:passwd}", "${dir:FOLDER/..:x}", "${dir:x}", "${env:PATH}", "${other:x}"})
    void shouldRefuseAVariableBeyondTheLimitsOfTheFile(String variable) {
        assertEquals(NAME + NOT_ALLOWED, refusal(limited(), NAME, variable.replace("FOLDER", folder.toString())));
    }

    @Test
    void shouldAcceptANewVariableOnlyFromAProviderWithLimits() throws IOException {
        for (String variable : List.of(variable(), "${env:PUBLIC_NAME}")) {
            assertEquals(Map.of(NAME, variable), set(limited(), NAME, variable));
            assertEquals(NAME + NOT_ALLOWED, refusal(broker(""), NAME, variable));
        }
    }

    @Test
    void shouldAcceptTheProvidersOfTheFileAndAPasswordThatLooksLikeAVariable() {
        assertEquals(Map.of(PATHS, folder.toString()), set(limited(), PATHS, folder.toString()));
        assertEquals(Map.of(PASSWORD, "a${b:c}"), set(limited(), PASSWORD, "a${b:c}"));
        assertEquals(PASSWORD + NOT_ALLOWED, refusal(limited(), PASSWORD, "a${env:PATH}"));
    }

    @Test
    void shouldKeepAStoredVariableButNotLetARequestCopyIt() throws IOException {
        // Given
        String variable = variable();
        Map<String, String> stored =
                Map.of("config.providers", "dir", "config.providers.dir.class", PROVIDER, NAME, variable);
        BrokerConfigs broker = BrokerConfigs.of(Configs.config("")).withBrokerOverrides(stored);

        // When
        BrokerConfigs changed = broker.withBrokerOverrides(set(broker, "max.connections", "5"));

        // Then
        assertEquals("4711", changed.effective().value(NAME));
        assertEquals(stored, ConfigChanges.replaceBroker(broker, 1, "1", stored));
        assertEquals(PASSWORD + NOT_ALLOWED, refusal(broker, PASSWORD, variable));
    }

    @Test
    void shouldAcceptOtherChangesBesideAStoredVariableForANumber() throws IOException {
        BrokerConfigs broker = broker("").withBrokerOverrides(Map.of("max.connections", variable()));

        assertEquals(Map.of("max.connections", variable(), NAME, "a"), set(broker, NAME, "a"));
    }

    @Test
    void shouldDescribeTheVariableInsteadOfItsValue() throws IOException {
        BrokerConfigs broker = limited().withDefaultOverrides(Map.of(NAME, variable()));

        DescribedConfig described = describe(broker);

        assertEquals(variable(), described.value());
        assertEquals(
                List.of(variable()),
                described.synonyms().stream().map(Synonym::value).toList());
        assertEquals(
                "own", describe(broker.withBrokerOverrides(Map.of(NAME, "own"))).value());
    }

    private static DescribedConfig describe(BrokerConfigs broker) {
        return broker.describeBroker().stream()
                .filter(each -> each.name().equals(NAME))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldNotQuoteTheValueOfAVariableInAnErrorOrALogLine() throws IOException {
        List<String> logged = new ArrayList<>();

        limited().withStoredOverrides(Map.of(), Map.of("listeners", variable()), logged::add);

        assertEquals(List.of("Stored configuration listeners is ignored: " + HIDDEN + "listeners."), logged);
        assertEquals(HIDDEN + "listeners.", refusal(limited(), "listeners", variable()));
    }

    @Test
    void shouldNotQuoteAStoredVariableWhenAnotherSettingChanges() throws IOException {
        String location = "listener.name.ssl.ssl.keystore.location";
        String listeners = "PLAINTEXT://:9092,SSL://:9093";
        BrokerConfigs withPath = limited().withBrokerOverrides(Map.of(location, variable()));
        BrokerConfigs withPassword = limited().withBrokerOverrides(Map.of(PASSWORD, variable()));

        assertEquals(HIDDEN + location + ".", refusal(withPath, "listeners", listeners));
        assertEquals(refusal(limited(), "num.io.threads", "99"), refusal(withPassword, "num.io.threads", "99"));
    }

    @Test
    void shouldRefuseTheSettingOfAMechanismAsADefault() {
        Map<String, String> change =
                Map.of("listener.name.a.oauthbearer.sasl.oauthbearer.token.endpoint.url", "file:/master.key");

        assertThrows(ApiException.class, () -> ConfigChanges.replaceBroker(limited(), 1, "", change));
        assertEquals(change, ConfigChanges.replaceBroker(limited(), 1, "1", change));
    }
}
