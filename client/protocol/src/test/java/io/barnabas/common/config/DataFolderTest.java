package io.barnabas.common.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DataFolderTest {
    private static final String DIRS = "${barnabas.data}/kafka-logs";
    private static final Path FILE = Path.of("server.properties");

    @TempDir
    Path home;

    @BeforeEach
    void install() {
        System.setProperty(DataFolder.HOME, home.toString());
    }

    @AfterEach
    void uninstall() {
        System.clearProperty(DataFolder.HOME);
    }

    @Test
    void shouldReplaceOnlyThePlaceholder() {
        assertEquals(home.resolve("data") + "/kafka-logs", DataFolder.expand("log.dirs", DIRS));
        assertEquals("data/${env:X}", DataFolder.expand("log.dirs", "data/${env:X}"));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldCreateAPrivateFolderOnlyForThePlaceholder() throws IOException {
        Path data = home.resolve("data");
        DataFolder.createIfNamed(Map.of("log.dirs", data + "/kafka-logs"), FILE);
        assertFalse(Files.exists(data));

        DataFolder.createIfNamed(Map.of("log.dirs", DIRS), FILE);

        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(data)));
    }

    @Test
    void shouldNameTheLineIfTheFolderCannotBeMade() throws IOException {
        Files.createFile(home.resolve("data"));

        var e = assertThrows(ConfigException.class, () -> DataFolder.createIfNamed(Map.of("log.dirs", DIRS), FILE));

        assertTrue(e.getMessage().contains("change the line log.dirs=" + DIRS + " in " + FILE), e.getMessage());
    }

    @Test
    void shouldRefuseAnInstallationWhosePathHasACommaOrIsUnknown() {
        System.setProperty(DataFolder.HOME, home.resolve("a,b").toString());
        assertThrows(ConfigException.class, () -> DataFolder.expand("log.dirs", DIRS));

        uninstall();
        assertThrows(ConfigException.class, () -> DataFolder.expand("log.dirs", DIRS));
    }
}
