package io.barnabas.common.security.jaas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.Password;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JaasConfigTest {
    private static final String KEY = "sasl.jaas.config";
    private static final Optional<Map<String, ?>> REFUSED = Optional.empty();

    @TempDir
    private Path folder;

    @AfterEach
    void forgetFile() {
        System.clearProperty(JaasConfig.FILE_PROPERTY);
    }

    private static Optional<Map<String, ?>> ours(String text) {
        try {
            return Optional.of(JaasConfig.parse(KEY, new Password(text)).options());
        } catch (ConfigException e) {
            return REFUSED;
        }
    }

    private static Optional<Map<String, ?>> kafkas(String text) {
        try {
            List<AppConfigurationEntry> entries = JaasContext.loadClientContext(
                            Map.of(KEY, new org.apache.kafka.common.config.types.Password(text)))
                    .configurationEntries();
            Map<String, ?> options = entries.get(0).getOptions();
            // Where the name of an option is missing, Kafka uses null.
            return options.containsKey(null) ? REFUSED : Optional.of(options);
        } catch (IllegalArgumentException e) {
            return REFUSED;
        }
    }

    @Test
    void shouldReadOptionsAsKafkaDoes() {
        // Given
        List<String> words = List.of(
                "\"a b\"",
                "'x'",
                "\"q\\\"r\\\\\"",
                "name",
                "a-b",
                "a.b_c$d",
                "\"\"",
                "=",
                " ",
                ";",
                "\"a;b=c\"",
                "\n",
                "/* c */",
                "// c\n",
                "\"tab\\t\"",
                "7",
                "-3",
                "@");
        long seed = Long.getLong("seed", 1);
        Random random = new Random(seed);
        int accepted = 0;

        // When, Then
        for (int round = 0; round < 2000; round++) {
            StringBuilder text = new StringBuilder("a.B required ");
            for (int option = random.nextInt(3); option >= 0; option--) {
                text.append("k").append(option).append(random.nextInt(9) == 0 ? "" : "=");
                text.append(words.get(random.nextInt(words.size()))).append(' ');
            }
            text.append(random.nextInt(9) == 0 ? "" : ";");
            Optional<Map<String, ?>> kafkas = kafkas(text.toString());
            accepted += kafkas.isPresent() ? 1 : 0;
            // Numbers without quotes are accepted here only.
            if (kafkas.isPresent()) {
                assertEquals(kafkas, ours(text.toString()), () -> "seed " + seed + " " + text);
            }
        }
        assertTrue(accepted > 100, "seed " + seed);
    }

    @Test
    void shouldExplainMistakesWithoutRepeatingThePassword() {
        for (String text : List.of(
                "",
                "a.B",
                "a.B needed password=\"secret\";",
                "a.B required password=\"secret\"",
                "a.B required password=\"secret",
                "a.B required password=very secret;",
                "a.B required password=secret; c.D required;")) {
            String message = assertThrows(ConfigException.class, () -> JaasConfig.parse(KEY, new Password(text)))
                    .getMessage();
            assertTrue(message.contains(KEY), message);
            assertFalse(message.contains("secret"), message);
        }
        assertFalse(JaasConfig.parse(KEY, new Password("a.B required password=\"secret\";"))
                .toString()
                .contains("secret"));
    }

    private void useFile(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("jaas.conf"), text);
        System.setProperty(JaasConfig.FILE_PROPERTY, file.toString());
    }

    @Test
    void shouldFindASectionOfTheJvmsFile() throws IOException {
        // Given
        useFile("Client { z.K required; };\nKafkaClient { a.B required keyTab=\"${java.io.tmpdir}/k\" user=x; };");

        // When
        JaasEntry entry = JaasConfig.section("KafkaClient").orElseThrow();

        // Then
        assertEquals("a.B required", entry.toString());
        assertEquals(Map.of("keyTab", System.getProperty("java.io.tmpdir") + "/k", "user", "x"), entry.options());
        assertTrue(JaasConfig.section("KafkaServer").isEmpty());
        System.clearProperty(JaasConfig.FILE_PROPERTY);
        assertTrue(JaasConfig.section("KafkaClient").isEmpty());
    }

    @Test
    void shouldSayWhereTheJvmsFileIsWrong() throws IOException {
        useFile("KafkaClient {\n a.B required\n password=very secret; };");

        String message = assertThrows(ConfigException.class, () -> JaasConfig.section("KafkaClient"))
                .getMessage();

        assertTrue(message.contains("jaas.conf") && message.contains("line 3"), message);
        assertFalse(message.contains("secret"), message);
        System.setProperty(JaasConfig.FILE_PROPERTY, "/no/such/file");
        assertThrows(ConfigException.class, () -> JaasConfig.section("KafkaClient"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void shouldFindSectionsAfterByteOrderMarks(String encoding) throws IOException {
        // Given
        String text =
                "\uFEFFKafkaServer { a.B required user=\"M\u00FCller\"; };\r\n\uFEFF// two\r\nClient { c.D required; };";
        System.setProperty(
                JaasConfig.FILE_PROPERTY,
                Files.write(folder.resolve("jaas.conf"), text.getBytes(encoding))
                        .toString());

        try {
            // When
            JaasConfig.skipMarksInJvm();

            // Then
            assertEquals(
                    Map.of("user", "M\u00FCller"),
                    JaasConfig.section("KafkaServer").orElseThrow().options());
            assertEquals(
                    "c.D",
                    Configuration.getConfiguration()
                            .getAppConfigurationEntry("Client")[0]
                            .getLoginModuleName());
        } finally {
            Configuration.setConfiguration(null);
        }
    }
}
