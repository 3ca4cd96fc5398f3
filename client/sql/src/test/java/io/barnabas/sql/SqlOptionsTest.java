package io.barnabas.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.cli.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqlOptionsTest {
    @TempDir
    Path folder;

    private static SqlOptions parsed(String... args) {
        SqlMain command = new SqlMain(System.out, System.err);
        assertEquals(List.of(), command.commandLine().parseArgs(args).unmatched());
        return command.options;
    }

    @Test
    void shouldRefuseAJobThatCouldNotResume() {
        parsed("--job", "daily_report-2").check();
        assertThrows(UsageException.class, parsed("--job", "../report")::check);
        assertThrows(UsageException.class, parsed("--job", "report", "--until-now")::check);
        assertThrows(UsageException.class, parsed("--job", "report", "--flink", "host:8081")::check);
    }

    @Test
    void shouldKeepTheOrderOfTextsAndFiles() throws IOException {
        String file = Files.writeString(folder.resolve("b.sql"), "B").toString();

        assertEquals(List.of(), parsed().texts());
        assertEquals(
                List.of("A", "B", "C", "D", "B"),
                parsed("A", "-f", file, "C", "D", "--file", file).texts());
    }

    @Test
    void shouldBeginWhereTheLastOptionSays() {
        assertFalse(parsed().latest);
        assertFalse(parsed("--latest", "--from-beginning").latest);
        assertTrue(parsed("--from-beginning", "--latest").latest);
    }

    @Test
    void shouldPreferOptionsToTheFileAndTheFileToDefaults() throws IOException {
        Path file = Files.writeString(folder.resolve("c"), "bootstrap.servers=file:1\nschema.registry.url=http://file");

        assertEquals(
                Map.of(
                        "bootstrap.servers",
                        "option:1",
                        "schema.registry.url",
                        "http://file",
                        "isolation.level",
                        "read_committed"),
                parsed("--bootstrap-server", "option:1", "--command-config", file.toString())
                        .clientSettings());
    }
}
