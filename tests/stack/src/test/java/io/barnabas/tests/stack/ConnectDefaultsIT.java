package io.barnabas.tests.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the settings that Connect's scripts pass to the runtime. A script that prints them replaces the runtime. */
@Tag("thorough")
class ConnectDefaultsIT {
    private static final String USER_DATA = "da\\ta";
    private static final String LOGIN = "rest.extension.classes=org.acme.Login";

    @TempDir
    Path work;

    @BeforeEach
    void install() throws IOException {
        Path bin = Files.createDirectory(work.resolve("bin"));
        for (String script : List.of("connect-distributed.sh", "connect-worker.sh", "functions.bash")) {
            Files.copy(
                    Installation.HOME.resolve("bin").resolve(script),
                    bin.resolve(script),
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
        Path runtime = Files.writeString(bin.resolve("kafka-run-class.sh"), "#!/bin/sh\ncat /dev/fd/9\n");
        assertTrue(runtime.toFile().setExecutable(true));
        Files.createDirectories(work.resolve("libs/plugins"));
    }

    private Properties settings(String... file) throws IOException {
        Path path = Installation.write(work.resolve("worker.properties"), file);
        String script = work.resolve("bin/connect-distributed.sh").toString();
        Map<String, String> variables = Map.of("CLASSPATH", "", "XDG_DATA_HOME", work + "/" + USER_DATA);
        List<String> command = List.of(script, path.toString());
        try (RunningProcess process = RunningProcess.start("connect", work, variables, command)) {
            assertEquals(0, process.awaitExit(Duration.ofSeconds(30)), process::transcript);
            Properties settings = new Properties();
            settings.load(new StringReader(String.join("\n", process.out())));
            return settings;
        }
    }

    @Test
    void shouldOpenTheRestPortToThisMachineOnlyAndFindOurPlugins() throws IOException {
        Properties settings = settings("group.id=a");

        assertEquals("a", settings.getProperty("group.id"));
        assertEquals("http://127.0.0.1:8083", settings.getProperty("listeners"));
        assertTrue(settings.getProperty("plugin.path")
                .startsWith(work.resolve("libs/plugins").toString()));
        assertEquals("service_load", settings.getProperty("plugin.discovery"));
    }

    @Test
    void shouldRefuseAByteOrderMarkOnlyBeforeASetting() throws IOException {
        assertEquals("a", settings("\uFEFF# One", "group.id=a").getProperty("group.id"));

        Path file = Installation.write(work.resolve("worker.properties"), "group.id=a", "\uFEFF" + LOGIN);
        List<String> command =
                List.of(work.resolve("bin/connect-distributed.sh").toString(), file.toString());
        try (RunningProcess process = RunningProcess.start("connect", work, Map.of(), command)) {
            assertEquals(2, process.awaitExit(Duration.ofSeconds(30)), process::transcript);
            assertTrue(process.transcript().contains(": line 2 has an invisible byte order mark"), process::transcript);
        }
    }

    @Test
    void shouldEscapeTheFoldersOfPlugins() throws IOException {
        Path tables = Files.createDirectories(work.resolve(USER_DATA).resolve("barnabas/components/tables"));

        Properties settings = settings("group.id=a");

        assertEquals(work.resolve("libs/plugins") + "," + tables, settings.getProperty("plugin.path"));
    }

    @Test
    void shouldKeepTheOffsetsOfTheShippedFileInTheInstallation() throws IOException {
        Properties settings =
                settings(Files.readString(Installation.HOME.resolve("config/connect-standalone.properties")));

        Path data = work.resolve("data");
        assertEquals(data + "/connect.offsets", settings.getProperty("offset.storage.file.filename"));
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(data)));
    }

    @Test
    void shouldRespectTheSettingsOfTheFile() throws IOException {
        Properties settings = settings("listeners = http://0.0.0.0:80", "plugin.path = /plugins");

        assertEquals("http://0.0.0.0:80", settings.getProperty("listeners"));
        assertEquals("/plugins", settings.getProperty("plugin.path"));
        assertNull(settings.getProperty("plugin.discovery"), "plugins of others may have no manifest");
    }
}
