package io.barnabas.development;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.config.ConfigException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DevelopmentServerTest {
    private static final String[] FREE_PORTS = {"--port", "0", "--zookeeper-port", "0", "--registry-port", "0"};

    @Test
    void shouldServeSchemasAndDeleteItsDataAtTheEnd() throws IOException {
        // Given
        String line;
        try (DevelopmentServer server = new DevelopmentServer(parsed(FREE_PORTS))) {
            // When
            line = server.start();

            // Then
            assertEquals("[]", get(group("registry at ([^,]+),", line) + "/subjects"));
        }
        assertTrue(Files.notExists(Path.of(group("data is in (\\S+) until", line))), line);
    }

    @Test
    void shouldRefuseWhatABrokerRefuses() {
        Options options = parsed("--zookeeper-port", "0", "--override", "remote.log.storage.system.enable=true");

        try (DevelopmentServer server = new DevelopmentServer(options)) {
            ConfigException refusal = assertThrows(ConfigException.class, server::start);

            assertTrue(refusal.getMessage().contains("tiered storage"), refusal.getMessage());
        }
    }

    @Test
    void shouldNameThePortOfZooKeeperThatIsTaken(@TempDir Path data) throws IOException {
        // Given ZooKeeper's own address, which macOS would grant beside a wildcard address
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = Integer.toString(taken.getLocalPort());
            Options options = parsed("--data", data.toString(), "--zookeeper-port", port);

            // When
            try (DevelopmentServer server = new DevelopmentServer(options)) {
                IOException failure = assertThrows(IOException.class, server::start);

                // Then
                assertTrue(failure.getMessage().contains(port), failure.getMessage());
            }
        }
    }

    @Test
    void shouldExplainWrongOptions() {
        assertEquals("prot is not a recognized option", mistake("--prot", "9092"));
        assertEquals("Option port requires an argument", mistake("--port"));
        assertEquals("Cannot parse argument 'many' of option port", mistake("--port", "many"));
        assertEquals("--port needs a port, not 65536", mistake("--port", "65536"));
        assertEquals("--override needs KEY=VALUE, not a", mistake("--override", "a"));
    }

    private static Options parsed(String... args) {
        DevelopmentCommand command = new DevelopmentCommand(System.out, System.err);
        command.commandLine().parseArgs(args);
        return command.options;
    }

    private static String mistake(String... args) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        assertEquals(
                1, new DevelopmentCommand(System.out, new PrintStream(err, true, StandardCharsets.UTF_8)).run(args));
        return err.toString(StandardCharsets.UTF_8).lines().findFirst().orElseThrow();
    }

    private static String group(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertTrue(matcher.find(), text);
        return matcher.group(1);
    }

    private static String get(String url) throws IOException {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
