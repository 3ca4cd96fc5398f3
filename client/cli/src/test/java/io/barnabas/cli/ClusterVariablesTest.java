package io.barnabas.cli;

import static io.barnabas.cli.ClusterVariables.CONFIG;
import static io.barnabas.cli.ClusterVariables.SERVER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

class ClusterVariablesTest {
    private static final Map<String, String> BOTH =
            Map.of("BARNABAS_BOOTSTRAP_SERVER", "prod:9092", "BARNABAS_COMMAND_CONFIG", "prod.properties");

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final PrintStream stream = new PrintStream(output, true, UTF_8);

    @UsesCluster(changedBy = "--delete", notFor = "--preflight")
    @Command(name = "flat.sh", footer = "flat.sh --list")
    final class Flat extends BaseCommand {
        @Option(names = "--bootstrap-server")
        String server;

        @Option(names = {"--admin.config", "--command-config"})
        String file;

        @Option(names = "--list")
        boolean list;

        @Option(names = "--delete")
        boolean delete;

        @Option(names = "--preflight")
        boolean preflight;

        @Option(names = "--broker-list")
        String brokers;

        @Option(names = "--zookeeper")
        String zooKeeper;

        @Option(names = "--property")
        List<String> properties = new ArrayList<>();

        Flat() {
            super(Syntax.JOPT, stream, stream);
        }

        @Override
        protected Properties readSettings(Path path) throws IOException {
            Properties settings = new Properties();
            settings.load(new StringReader(Files.readString(path)));
            return settings;
        }

        @Override
        public Integer call() {
            return SUCCESS;
        }
    }

    @UsesCluster(changedBy = "drop")
    @Command(name = "tree.sh", subcommands = Drop.class, footer = "tree.sh drop")
    private final class Tree extends BaseCommand {
        Tree() {
            super(Syntax.ARGPARSE, stream, stream);
        }
    }

    @Command(name = "drop")
    static final class Drop implements Callable<Integer> {
        @Option(names = "--bootstrap-server", required = true)
        String server;

        @Option(names = "--command-config")
        String file;

        @Override
        public Integer call() {
            return server.equals("prod:9092") && file.equals("prod.properties") ? 7 : 8;
        }
    }

    @AfterEach
    void leaveTheTerminal() {
        System.clearProperty(StandardStream.TERMINALS);
    }

    private Flat run(Map<String, String> environment, String... args) {
        Flat command = new Flat();
        assertEquals(0, command.run(environment, args), output::toString);
        return command;
    }

    private List<String> lines() {
        return output.toString(UTF_8).lines().toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --list                                     | prod:9092 | prod.properties
                    --broker-list 1,2                          | prod:9092 | prod.properties
                    --admin.config missing.properties          | prod:9092 | missing.properties
                    --bootstrap-server test:9092               | test:9092 |
                    -bootstrap-server=test:9092                | test:9092 |
                    --broker-list test:9092                    |           |
                    --zookeeper test:2181                      |           |
                    --property bootstrap.servers=test:9092     |           |
                    --property=bootstrap.servers=test:9092     |           |
                    --property my.bootstrap.servers=test:9092  | prod:9092 | prod.properties
                    --preflight                                |           |
                    """)
    void shouldApplyBothOnlyIfNothingElseNamesACluster(String words, String server, String file) {
        Flat command = run(BOTH, words.split(" "));

        assertEquals(server, command.server);
        assertEquals(file, command.file);
        assertEquals(List.of(), lines());
    }

    @Test
    void shouldTreatAnEmptyVariableAsUnset() {
        Flat command = run(Map.of("BARNABAS_BOOTSTRAP_SERVER", "prod:9092", "BARNABAS_COMMAND_CONFIG", ""), "--list");

        assertEquals("prod:9092 null", command.server + " " + command.file);
    }

    @Test
    void shouldReadARepeatableOptionOnlyOnce() {
        assertEquals(List.of("a=1", "b=2"), run(BOTH, "--property", "a=1", "--property", "b=2").properties);
    }

    @Test
    void shouldNotSendTheSettingsOfAnotherClusterToThatOfTheVariable(@TempDir Path folder) throws IOException {
        Path own = Files.writeString(folder.resolve("own"), "security.protocol=SSL");
        Path other = Files.writeString(folder.resolve("other"), "bootstrap.servers=test:9092");

        assertEquals("prod:9092", run(BOTH, "--command-config", own.toString()).server);
        assertEquals(null, run(BOTH, "--command-config", other.toString()).server);
        assertEquals(null, run(BOTH, "--command-config", folder.toString()).server);

        String note = "Note: BARNABAS_BOOTSTRAP_SERVER is ignored, because ";
        assertEquals(
                List.of(
                        note + other + " sets bootstrap.servers.",
                        note + folder + " is not a regular file, and may name another cluster."),
                lines());
    }

    @Test
    void shouldRefuseVariablesThatNameDifferentClusters(@TempDir Path folder) throws IOException {
        String file = Files.writeString(folder.resolve("prod"), "bootstrap.servers=a:9092, b:9092")
                .toString();

        assertEquals(file, run(Map.of(SERVER, "b:9092", CONFIG, file), "--delete").file);
        assertEquals(1, new Flat().run(Map.of(SERVER, "test:9092", CONFIG, file), "--delete"));

        assertEquals(
                "BARNABAS_BOOTSTRAP_SERVER is test:9092, but the file in BARNABAS_COMMAND_CONFIG has bootstrap.servers=a:9092,b:9092.",
                lines().get(0));
    }

    @Test
    void shouldSayOnATerminalThatTheFileIsNotUsedForAnotherCluster() {
        System.setProperty(StandardStream.TERMINALS, "2");

        run(BOTH, "--list", "--bootstrap-server", "test:9092");

        assertEquals(
                List.of("Note: BARNABAS_COMMAND_CONFIG is ignored, because the command line names a cluster."),
                lines());
    }

    @Test
    void shouldNameTheClusterOnlyBeforeAChangeOnATerminal() {
        run(BOTH, "--delete");
        System.setProperty(StandardStream.TERMINALS, "2");
        run(BOTH, "--list");
        run(BOTH, "--delete", "--bootstrap-server", "test:9092", "--command-config", "test.properties");
        assertEquals(List.of(), lines());

        run(BOTH, "--delete");

        assertEquals(List.of("Using the cluster at prod:9092, from BARNABAS_BOOTSTRAP_SERVER."), lines());
    }

    @Test
    void shouldCompleteTheRequiredOptionsOfASubcommand() {
        System.setProperty(StandardStream.TERMINALS, "2");

        assertEquals(7, new Tree().run(BOTH, "drop"));

        assertEquals(List.of("Using the cluster at prod:9092, from BARNABAS_BOOTSTRAP_SERVER."), lines());
    }

    @Test
    void shouldAskForAMissingSubcommand() {
        assertEquals(1, new Tree().run(BOTH));

        assertEquals("One of the commands drop is required", lines().get(0));
    }

    @Test
    void shouldKeepApachesNameOfAnOptionInMessages() {
        new Flat().run("--command-config");

        assertEquals("Option admin.config requires an argument", lines().get(0));
    }

    @Test
    void shouldNameTheVariablesInTheHelp() {
        new Flat().run("--help");

        assertTrue(output.toString(UTF_8).contains("Environment:\n  BARNABAS_BOOTSTRAP_SERVER is"), output::toString);
    }
}
