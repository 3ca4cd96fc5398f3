package io.barnabas.tests.integration;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The output of {@code --help}.
 *
 * @param command the script, followed by the subcommand if there is one
 */
public record Help(String command, List<String> lines) {
    /** The script that needs Flink, even for its help. */
    public static final String SQL = "kafka-sql.sh";

    private static final Pattern STARTS_OUR_CLASS = Pattern.compile("kafka-run-class\\.sh\" .*io\\.barnabas\\.");
    private static final Set<String> WITHOUT_PICOCLI =
            Set.of("schema-registry-start.sh", "zookeeper-server-start.sh", "zookeeper-shell.sh");

    /** Returns the names of the scripts in bin/ that are Picocli commands. */
    public static List<String> scripts() throws IOException {
        List<String> scripts = new ArrayList<>();
        try (Stream<Path> files = Files.list(Installation.HOME.resolve("bin"))) {
            for (Path file : files.sorted().toList()) {
                String name = file.getFileName().toString();
                if (name.endsWith(".sh")
                        && !WITHOUT_PICOCLI.contains(name)
                        && STARTS_OUR_CLASS.matcher(Files.readString(file)).find()) {
                    scripts.add(name);
                }
            }
        }
        assertTrue(scripts.containsAll(List.of("kafka-topics.sh", "kafka-dev.sh", SQL)), scripts::toString);
        return scripts;
    }

    /** Returns the help of a script, followed by that of each subcommand. */
    public static List<Help> of(Path work, String script) {
        Help top = new Help(script, Installation.run(work, script, "--help").out());
        List<Help> all = new ArrayList<>(List.of(top));
        for (String subcommand : top.subcommands()) {
            RunningProcess help = Installation.run(work, script, subcommand, "--help");
            all.add(new Help(script + " " + subcommand, help.out()));
        }
        return all;
    }

    public List<String> subcommands() {
        return section("Commands:")
                .filter(line -> !line.startsWith(" "))
                .map(line -> line.split(" ")[0])
                .toList();
    }

    /** Returns the lines of shell. Fails unless a command has two or three, and a subcommand at least one. */
    public List<String> examples() {
        List<String> examples =
                section("Examples:").filter(line -> !line.startsWith("#")).toList();
        assertTrue(
                command.contains(" ") ? !examples.isEmpty() : examples.size() == 2 || examples.size() == 3,
                () -> command + " has " + examples.size() + " examples:\n" + String.join("\n", lines));
        return examples;
    }

    private Stream<String> section(String heading) {
        return lines.stream()
                .dropWhile(line -> !line.equals(heading))
                .skip(1)
                .takeWhile(line -> line.startsWith("  "))
                .map(line -> line.substring(2));
    }
}
