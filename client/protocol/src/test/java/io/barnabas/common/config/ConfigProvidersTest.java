package io.barnabas.common.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ConfigProvidersTest {
    private static final String PACKAGE = "org.apache.kafka.common.config.provider.";

    @TempDir
    Path dir;

    private final Map<String, String> settings = new HashMap<>(Map.of(
            "config.providers", "strimzienv, file,dir",
            "config.providers.strimzienv.class", PACKAGE + "EnvVarConfigProvider",
            "config.providers.file.class", PACKAGE + "FileConfigProvider",
            "config.providers.dir.class", PACKAGE + "DirectoryConfigProvider"));

    @BeforeEach
    void write() throws IOException {
        Files.writeString(dir.resolve("secrets.properties"), "user=ann\npassword=a$b\\\\c\n");
        Files.writeString(dir.resolve("rack"), "zone-1");
    }

    private String resolve(String value) {
        settings.put("some.key", value);
        return ConfigProviders.resolve(settings, name -> name.startsWith("RACK") ? "r-" + name : null)
                .get("some.key");
    }

    @Test
    void shouldReplaceVariablesOfAllProviders() {
        String file = "${file:" + dir.resolve("secrets.properties") + ":";
        assertEquals("r-RACK_ID", resolve("${strimzienv:RACK_ID}"));
        assertEquals("ann:a$b\\c", resolve(file + "user}:" + file + "password}"));
        assertEquals("zone-1", resolve("${dir:" + dir + ":rack}"));
    }

    @Test
    void shouldTakeADriveAsPartOfThePathOnlyOnWindows() {
        ConfigException failure = assertThrows(ConfigException.class, () -> resolve("${file:C:/missing:user}"));

        String path = OS.WINDOWS.isCurrentOs() ? "C:/missing" : "C";
        assertEquals("Could not read properties from file " + path, failure.getMessage());
    }

    @Test
    void shouldLeaveWhatNoProviderKnows() {
        assertEquals("${other:x}", resolve("${other:x}"));
        assertEquals("${strimzienv:HOME}", resolve("${strimzienv:HOME}"));
        assertEquals("${dir:" + dir + ":../x}", resolve("${dir:" + dir + ":../x}"));
    }

    @Test
    void shouldReadOnlyWhatIsAllowed() {
        settings.put("config.providers.strimzienv.param.allowlist.pattern", "RACK_.*");
        settings.put("config.providers.dir.param.allowed.paths", "/etc/kafka");
        assertEquals("r-RACK_ID", resolve("${strimzienv:RACK_ID}"));
        assertEquals("${strimzienv:RACK}", resolve("${strimzienv:RACK}"));
        assertEquals("${dir:" + dir + ":rack}", resolve("${dir:" + dir + ":rack}"));
    }

    @Test
    void shouldUseOnlyTheClassesThatTheSystemPropertyAllows() {
        String property = "org.apache.kafka.automatic.config.providers";
        settings.put("config.providers", "strimzienv");
        try {
            System.setProperty(property, "a.B, " + PACKAGE + "EnvVarConfigProvider");
            assertEquals("r-RACK", resolve("${strimzienv:RACK}"));
            System.setProperty(property, "none");
            assertThrows(ConfigException.class, () -> resolve("${strimzienv:RACK}"));
        } finally {
            System.clearProperty(property);
        }
    }

    @Test
    void shouldRefuseWhatItCannotDo() {
        assertThrows(ConfigException.class, () -> resolve("${file:" + dir.resolve("missing") + ":x}"));
        settings.put("config.providers.file.class", "org.acme.VaultProvider");
        assertThrows(ConfigException.class, () -> resolve("x"));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege")
    void shouldNotLeaveTheAllowedPathsThroughTheParentOfALink() throws IOException {
        Path allowed = Files.createDirectory(dir.resolve("allowed"));
        Files.createSymbolicLink(allowed.resolve("link"), Files.createDirectory(dir.resolve("other")));
        Files.writeString(allowed.resolve("secrets.properties"), "user=bob");
        settings.put("config.providers.file.param.allowed.paths", allowed.toString());

        assertEquals("bob", resolve("${file:" + allowed + "/link/../secrets.properties:user}"));
    }

    @Test
    void shouldSkipAByteOrderMarkExceptInASecretFromWhichKeysAreDerived() throws IOException {
        Files.writeString(dir.resolve("secrets.properties"), "\uFEFFuser=ann\n");
        Files.writeString(dir.resolve("rack"), "\uFEFFzone-1");
        Files.writeString(dir.resolve("secret"), "\uFEFFs3cret");
        settings.put("password.encoder.secret", "${dir:" + dir + ":secret}");

        assertEquals("ann", resolve("${file:" + dir.resolve("secrets.properties") + ":user}"));
        assertEquals("zone-1", resolve("${dir:" + dir + ":rack}"));
        assertEquals("\uFEFFs3cret", ConfigProviders.resolve(settings).get("password.encoder.secret"));
    }
}
