package io.barnabas.tests.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.barnabas.tests.integration.Help;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Compares the names of the options and subcommands in our help with those that Apache's commands print. */
@Tag("thorough")
class OptionNamesIT {
    private static final Set<String> NOT_IN_APACHE = Set.of(
            "kafka-avro-console-consumer.sh",
            "kafka-avro-console-producer.sh",
            "kafka-backup.sh",
            "kafka-balance.sh",
            "kafka-clients.sh",
            "kafka-console-share-consumer.sh", // Only in Apache Kafka 4.
            "kafka-dev.sh",
            "kafka-doctor.sh",
            "kafka-encryption.sh",
            "kafka-erase.sh",
            "kafka-groups.sh",
            "kafka-kraft-export.sh",
            "kafka-resources.sh",
            "kafka-rolling-restart.sh",
            "kafka-share-groups.sh",
            "kafka-tier.sh",
            "zookeeper-backup.sh",
            Help.SQL);

    private static final String COMMAND_CONFIG = "--command-config=";

    /** Our additions to Apache's commands, apart from {@code -h}, which all of ours have, and from {@code --json}. */
    private static final Map<String, List<String>> ADDED = Map.ofEntries(
            Map.entry("kafka-acls.sh", List.of("--explain=")),
            Map.entry("kafka-cluster.sh cluster-id", List.of(COMMAND_CONFIG)),
            Map.entry("kafka-cluster.sh unregister", List.of(COMMAND_CONFIG)),
            Map.entry("kafka-configs.sh", List.of("--group=")),
            Map.entry(
                    "kafka-console-consumer.sh",
                    List.of(
                            COMMAND_CONFIG,
                            "--exact-bytes",
                            "--filter=",
                            "--key=",
                            "--key-format=",
                            "--last=",
                            "--since=",
                            "--text=",
                            "--until=",
                            "--until-end",
                            "--value-format=")),
            Map.entry(
                    "kafka-console-producer.sh",
                    List.of(COMMAND_CONFIG, "--exact-bytes", "--new-timestamps", "--repartition")),
            Map.entry("kafka-consumer-groups.sh", List.of("--validate-regex=")),
            Map.entry("kafka-consumer-perf-test.sh", List.of(COMMAND_CONFIG)),
            Map.entry("kafka-dump-log.sh", List.of("--broker-config=", "--key-file=")),
            Map.entry("kafka-e2e-latency.sh", List.of(COMMAND_CONFIG, "--help")),
            Map.entry("kafka-leader-election.sh", List.of(COMMAND_CONFIG)),
            Map.entry("kafka-producer-perf-test.sh", List.of("--bootstrap-server=", COMMAND_CONFIG)),
            Map.entry("kafka-replica-verification.sh", List.of("--bootstrap-server=", COMMAND_CONFIG, "--compacted")),
            Map.entry("kafka-streams-application-reset.sh", List.of(COMMAND_CONFIG)),
            Map.entry("kafka-verifiable-consumer.sh", List.of(COMMAND_CONFIG)),
            Map.entry("kafka-verifiable-producer.sh", List.of(COMMAND_CONFIG)));

    /** The scripts to which we have added {@code --json}. Their subcommands inherit it. */
    private static final Set<String> WITH_JSON = Set.of(
            "kafka-acls.sh",
            "kafka-broker-api-versions.sh",
            "kafka-cluster.sh",
            "kafka-configs.sh",
            "kafka-console-consumer.sh",
            "kafka-consumer-groups.sh",
            "kafka-delegation-tokens.sh",
            "kafka-features.sh",
            "kafka-get-offsets.sh",
            "kafka-log-dirs.sh",
            "kafka-reassign-partitions.sh",
            "kafka-topics.sh",
            "kafka-transactions.sh");

    /** Our additions to the subcommands of Apache's commands. */
    private static final Set<String> ADDED_SUBCOMMANDS = Set.of("kafka-features.sh check-transactions");

    /** Apache ignores the optional argument of this option. Ours is a flag, and a word after it is ignored too. */
    private static final String ONE_TIME = "--one-time";

    /** The left column of an option table of JOpt, argparse4j or Picocli. JOpt marks a required option with a star. */
    private static final Pattern OPTION = Pattern.compile("(?:\\* | {0,6})(--?[a-zA-Z].*?)(?: {2,}.*)?");

    private static final Pattern NAME = Pattern.compile("(?:^|, )(--?[\\w.-]+)");
    private static final Pattern APACHE_SUBCOMMAND = Pattern.compile(" {4}([a-z-]+)(?: {2,}.*)?");

    @TempDir
    Path work;

    @TestFactory
    List<DynamicTest> shouldHaveApachesOptionsAndSubcommands() throws IOException {
        List<Help> ours = Help.scripts().parallelStream()
                .filter(script -> !NOT_IN_APACHE.contains(script))
                .flatMap(script -> Help.of(work, script).stream())
                .filter(help -> !ADDED_SUBCOMMANDS.contains(help.command()))
                .toList();
        Map<String, List<String>> apache = apacheHelp(ours);
        return ours.stream()
                .map(help -> dynamicTest(help.command(), () -> compare(apache.get(commandLine(help)), help)))
                .toList();
    }

    private static void compare(List<String> apache, Help ours) {
        Set<String> expected = options(apache);
        expected.add("-h");
        if (expected.remove(ONE_TIME + "=")) {
            expected.add(ONE_TIME);
        }
        for (String added : ADDED.getOrDefault(ours.command(), List.of())) {
            assertTrue(expected.add(added), "Apache has " + added + " too");
        }
        if (WITH_JSON.contains(ours.command().split(" ", 2)[0])) {
            assertTrue(expected.add("--json"), "Apache has --json too");
        }
        assertEquals(expected, options(ours.lines()), ours.command());

        Set<String> subcommands = new TreeSet<>();
        apache.stream()
                .map(APACHE_SUBCOMMAND::matcher)
                .filter(Matcher::matches)
                .forEach(line -> subcommands.add(line.group(1)));
        Set<String> ourSubcommands = new TreeSet<>(ours.subcommands());
        ourSubcommands.removeIf(name -> ADDED_SUBCOMMANDS.contains(ours.command() + " " + name));
        assertEquals(subcommands, ourSubcommands, ours.command());
    }

    /** Returns the names in an option table. An equals sign follows those that take an argument. */
    private static Set<String> options(List<String> help) {
        Set<String> names = new TreeSet<>();
        for (int i = 0; i < help.size(); i++) {
            Matcher option = OPTION.matcher(help.get(i));
            if (option.matches()) {
                // JOpt moves the argument of a long name to the next line.
                boolean wrapped = i + 1 < help.size() && help.get(i + 1).startsWith("  <");
                String argument =
                        !wrapped && NAME.matcher(option.group(1)).replaceAll("").isBlank() ? "" : "=";
                NAME.matcher(option.group(1)).results().forEach(name -> names.add(name.group(1) + argument));
            }
        }
        return names;
    }

    private static String commandLine(Help help) {
        return help.command().replace(".sh", "") + " --help";
    }

    /** Returns the lines that Apache prints on either stream, by command line. */
    private Map<String, List<String>> apacheHelp(List<Help> ours) throws IOException {
        Path commands = Files.write(
                work.resolve("commands"),
                ours.stream().map(OptionNamesIT::commandLine).toList());
        Map<String, List<String>> help = new HashMap<>();
        List<String> lines = new ArrayList<>();
        for (String line : ApacheTools.drive(work, commands, "", work)) {
            if (line.startsWith("$ ")) {
                lines = new ArrayList<>();
                help.put(line.substring(2), lines);
            } else {
                lines.add(line.replaceFirst("^! ", ""));
            }
        }
        return help;
    }
}
