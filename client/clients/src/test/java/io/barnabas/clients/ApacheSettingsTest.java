package io.barnabas.clients;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.clients.admin.AdminConfig;
import io.barnabas.clients.consumer.ConsumerConfig;
import io.barnabas.clients.producer.ProducerConfig;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract for the settings of Apache's clients: each one is implemented, is refused, or is documented to have no effect. */
class ApacheSettingsTest {
    /** The defaults that we write in another form: assignors have short names. */
    private static final Set<String> OTHER_DEFAULT = Set.of("partition.assignment.strategy");

    record Kind(String name, ConfigDef apache, List<ConfigKey<?>> keys, Consumer<Map<String, String>> parser) {
        /** Whether the client refuses the value, with a message that names the setting. */
        boolean refuses(String key, String value) {
            try {
                parser.accept(Map.of("group.id", "g", key, value));
                return false;
            } catch (ConfigException e) {
                assertTrue(e.getMessage().contains(key), e.getMessage());
                return true;
            }
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Kind> kinds() {
        return Stream.of(
                new Kind(
                        "producer",
                        org.apache.kafka.clients.producer.ProducerConfig.configDef(),
                        ProducerConfig.keys(),
                        ProducerConfig::new),
                new Kind(
                        "consumer",
                        org.apache.kafka.clients.consumer.ConsumerConfig.configDef(),
                        ConsumerConfig.keys(),
                        ConsumerConfig::new),
                new Kind("admin client", AdminClientConfig.configDef(), AdminConfig.keys(), AdminConfig::new));
    }

    /** The first column of a table in the documentation. */
    private static String documented(String heading) throws IOException {
        String page = Files.readString(Path.of("../../docs/migrate/differences.md"));
        return String.join(
                "",
                page.substring(page.indexOf(heading))
                        .lines()
                        .dropWhile(line -> !line.startsWith("|"))
                        .takeWhile(line -> line.startsWith("|"))
                        .map(row -> row.substring(0, row.indexOf('|', 1)))
                        .toList());
    }

    private static String defaultOf(ConfigDef.ConfigKey key) {
        return key.hasDefault() ? ConfigDef.convertToString(key.defaultValue, key.type) : null;
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldImplementRefuseOrDocumentEverySetting(Kind kind) throws IOException {
        String refused = documented("#### Client settings that are refused");
        String withoutEffect = documented("#### Client settings without an effect");
        Set<String> undocumented = new TreeSet<>(kind.apache().names());
        kind.keys().forEach(key -> undocumented.remove(key.name()));

        undocumented.removeIf(key -> (kind.refuses(key, "other") ? refused : withoutEffect).contains("`" + key + "`"));

        assertEquals(Set.of(), undocumented);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldHaveApachesTypesAndDefaults(Kind kind) {
        for (ConfigKey<?> key : kind.keys()) {
            ConfigDef.ConfigKey apache = kind.apache().configKeys().get(key.name());
            if (apache != null && !OTHER_DEFAULT.contains(key.name())) {
                assertEquals(apache.type.name(), key.type().name(), key.name());
                assertEquals(defaultOf(apache), key.defaultText(), key.name());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldAcceptDefaultsAndTheSettingsOfOtherKindsOfClient(Kind kind) {
        for (String key : UnsupportedSetting.keys()) {
            ConfigDef.ConfigKey apache = kind.apache().configKeys().get(key);
            String value = apache == null ? "other" : defaultOf(apache);
            assertTrue(value == null || !kind.refuses(key, value), key);
        }
    }

    @Test
    void shouldAcceptAGroupProtocolOutsideOfAGroup() {
        assertDoesNotThrow(() -> new ConsumerConfig(Map.of("group.protocol", "consumer")));
    }
}
