package io.barnabas.server.config;

import static io.barnabas.server.config.Configs.config;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.config.ConfigException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the settings of these tests, ~ stands for {@code barnabas.encryption.}. */
class MasterKeyConfigTest {
    private static final String VAULT = "~vault.url=https://vault:8200;~vault.key=kafka;~vault.token.file=/run/token";

    private static String expand(String text) {
        return text.replace("VAULT", VAULT).replace("~", "barnabas.encryption.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            ~vault.key=kafka                                    | ~vault.key needs ~vault.url
            ~key.file=/k;~vault.ssl.truststore.type=PEM         | needs ~vault.url
            VAULT;~vault.key=;~key.file=/k                      | ~vault.url needs ~vault.key
            VAULT;~vault.token.file=                            | ~vault.url needs ~vault.token.file
            VAULT;~vault.unwrap.only=true                       | ~vault.unwrap.only needs ~key.file
            VAULT;~vault.url=vault:8200                         | must be a URL
            VAULT;~vault.url=https://a:pa55word@vault           | cannot have a password
            VAULT;~vault.url=http://v;~vault.ssl.protocol=TLS   | needs an https address
            VAULT;~vault.key=a/b                                | configuration ~vault.key
            VAULT;~vault.mount=transit/../sys                   | configuration ~vault.mount
            VAULT;~vault.namespace=a b                          | configuration ~vault.namespace
            VAULT;log.dirs=/data,/run                           | inside the log directory /run
            log.dirs=/nowhere/a;~key.file=/nowhere/b/../a/keys  | inside the log directory /nowhere/a
            """)
    void shouldRefuseToStart(String settings, String reason) {
        List<String> refusals = config(expand(settings)).refusals();

        assertEquals(1, refusals.size(), refusals.toString());
        assertTrue(refusals.get(0).replace(File.separatorChar, '/').contains(expand(reason)), refusals.get(0));
        assertFalse(refusals.get(0).contains("pa55word"), refusals.get(0));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege")
    void shouldFollowLinksIntoALogDirectory(@TempDir Path folder) throws IOException {
        Path logs = Files.createDirectory(folder.resolve("logs"));
        Path link = Files.createSymbolicLink(folder.resolve("secrets"), logs);
        String settings = expand("log.dirs=" + logs + ";~key.file=");

        assertEquals(1, config(settings + link.resolve("keys")).refusals().size());
        assertEquals(List.of(), config(settings + logs + ".keys").refusals());
    }

    @Test
    void shouldShowTheSettingsButNotTheirPasswords() {
        KafkaConfig config = config(expand("VAULT;~key.file=/etc/keys;~vault.ssl.truststore.password=pa55word"));

        assertEquals(List.of(), config.warnings());
        assertEquals(List.of(), config.refusals());
        for (List<?> shown : List.of(BrokerConfigs.of(config).describeBroker(), config.describeNonDefaults())) {
            assertTrue(shown.toString().contains("/etc/keys"), shown.toString());
            assertTrue(shown.toString().contains("https://vault:8200"), shown.toString());
            assertFalse(shown.toString().contains("pa55word"), shown.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"~key.file", "~vault.url", "~vault.ssl.truststore.location"})
    void shouldTakeTheSettingsOnlyFromTheFile(String name) {
        // Given
        KafkaConfig file = config(expand(VAULT));
        Map<String, String> change = Map.of(expand(name), "https://elsewhere");
        List<String> ignored = new ArrayList<>();

        // When
        assertThrows(ConfigException.class, () -> BrokerChangeRules.throwIfNotDynamic(change, true));
        BrokerConfigs stored = BrokerConfigs.of(file).withStoredOverrides(change, change, ignored::add);

        // Then
        assertEquals(file.originals(), stored.effective().originals());
        assertEquals(2, ignored.size());
    }
}
