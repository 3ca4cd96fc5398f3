package io.barnabas.tests.conformance;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the same command lines with Apache's tools against both brokers and reports the differences in their output. */
final class ApacheTools {
    private static final Path LIBS = Installation.HOME.resolve("tests/apache-kafka/target/libs");
    private static final Path CLASSES = Installation.HOME.resolve("tests/conformance/target/test-classes");
    private static final String COMMANDS = "io/barnabas/tests/conformance/apache-tools.commands";
    private static final Duration LIMIT = Duration.ofSeconds(150);

    /** Patterns of output that varies between runs, each with its placeholder. */
    private static final Map<Pattern, String> CHANGING = changing();

    /** Benchmark commands. Their numbers are not compared. */
    private static final Pattern MEASURES = Pattern.compile("\\$ kafka-(producer-perf|consumer-perf|e2e).*");

    /** Commands whose output order depends on a hash table in the broker. */
    private static final Pattern UNORDERED =
            Pattern.compile("\\$ kafka-consumer-groups .*--list.*|.*OffsetsMessageFormatter");

    private static final String VERSIONS = "kafka-broker-api-versions";

    /** The lines of Kafka 4's APIs, by their keys. Apache's broker does not serve them, or only a draft. */
    private static final Pattern KAFKA_4_APIS = Pattern.compile("\t\\w+\\((68|69|74|7[6-9]|8[3-7]|9[0-2])\\): .*");

    private ApacheTools() {}

    private static Map<Pattern, String> changing() {
        Map<Pattern, String> changing = new LinkedHashMap<>();
        changing.put(Pattern.compile("127\\.0\\.0\\.1:\\d+"), "<broker>");
        changing.put(Pattern.compile("TopicId: \\S+"), "TopicId: <id>");
        changing.put(Pattern.compile("Cluster ID: \\S+"), "Cluster ID: <id>");
        changing.put(Pattern.compile("/\\S*/data(?=[/\"])"), "<data>");
        changing.put(Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"), "<uuid>");
        changing.put(Pattern.compile("\\b1\\d{12}\\b"), "<ms>");
        // A record's timestamp delta takes one more byte if it is far enough from the first timestamp of its batch.
        changing.put(Pattern.compile("\\bsize(\"?): ?\\d+"), "size$1:<n>");
        changing.put(Pattern.compile("\\b[Cc][Rr][Cc]: \\d+"), "crc: <n>");
        changing.put(Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d[.0-9]*Z?"), "<time>");
        changing.put(Pattern.compile("\"avg_throughput\":[0-9.]+"), "\"avg_throughput\":<n>");
        return changing;
    }

    /** Prints the differences. {@code scripts/conformance --tools} calls it. */
    public static void main(String[] arguments) throws Exception {
        List<String> differences = differences(Files.createTempDirectory("barnabas-tools"));
        differences.forEach(System.out::println);
        System.exit(differences.isEmpty() ? 0 : 1);
    }

    /** Returns one text with both outputs for each command whose output differs. */
    static List<String> differences(Path work) throws Exception {
        CompletableFuture<Map<String, List<String>>> theirs =
                CompletableFuture.supplyAsync(() -> transcript(Server.Broker.APACHE, work.resolve("apache")));
        Map<String, List<String>> ours = transcript(Server.Broker.BARNABAS, work.resolve("barnabas"));
        Map<String, List<String>> expected = theirs.get();
        List<String> differences = new ArrayList<>();
        expected.forEach((command, full) -> {
            List<String> found = ours.getOrDefault(command, List.of("--- not run"));
            List<String> answer = command.contains(VERSIONS) ? served(full, found) : full;
            if (!answer.equals(command.contains(VERSIONS) ? served(found, found) : found)) {
                differences.add(command + "\n--- Apache Kafka\n" + String.join("\n", answer) + "\n--- Barnabas\n"
                        + String.join("\n", found));
            }
        });
        return differences;
    }

    /**
     * Reduces Apache's list of API versions to the APIs that we serve. Our Fetch begins at version 4, because older versions need
     * the record formats from before 0.11. Four APIs have one version more, for transaction version 2.
     */
    private static List<String> served(List<String> versions, List<String> ours) {
        return versions.stream()
                .filter(line -> !KAFKA_4_APIS.matcher(line).matches())
                .filter(line -> ours.stream()
                        .filter(our -> !our.contains("UNSUPPORTED"))
                        .anyMatch(our -> api(our).equals(api(line))))
                .map(line -> line.replace("Fetch(1): 0 to", "Fetch(1): 4 to"))
                .map(line -> line.replace("Produce(0): 0 to 11", "Produce(0): 0 to 12")
                        .replace("EndTxn(26): 0 to 4", "EndTxn(26): 0 to 5")
                        .replace("WriteTxnMarkers(27): 0 to 1", "WriteTxnMarkers(27): 0 to 2")
                        .replace("TxnOffsetCommit(28): 0 to 4", "TxnOffsetCommit(28): 0 to 5"))
                .map(line -> line.replaceAll(",$", ""))
                .toList();
    }

    private static String api(String line) {
        return line.contains(":") && line.startsWith("\t") ? line.substring(0, line.indexOf(':')) : line;
    }

    private static Map<String, List<String>> transcript(Server.Broker broker, Path work) {
        try (Server server = Server.start(broker, work)) {
            Installation.write(
                    work.resolve("delete.json"),
                    "{\"version\":1,\"partitions\":[{\"topic\":\"compacted\",\"partition\":0,\"offset\":1}]}");
            return answers(drive(work, CLASSES.resolve(COMMANDS), server.bootstrap(), server.data()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a file of command lines with {@link ToolDriver} and returns its transcript. */
    static List<String> drive(Path work, Path commands, String bootstrap, Path data) throws IOException {
        Path transcript = work.resolve("transcript");
        Installation.write(
                work.resolve("log4j.properties"),
                "log4j.rootLogger=ERROR, stderr",
                "log4j.appender.stderr=org.apache.log4j.ConsoleAppender",
                "log4j.appender.stderr.layout=org.apache.log4j.PatternLayout",
                "log4j.appender.stderr.Target=System.err");
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dlog4j.configuration=file:" + work.resolve("log4j.properties"),
                "-cp",
                LIBS + "/*:" + CLASSES,
                ToolDriver.class.getName(),
                commands.toString(),
                transcript.toString(),
                bootstrap,
                data.toString());
        try (RunningProcess driver = RunningProcess.start("tools-" + work.getFileName(), work, Map.of(), command)) {
            driver.awaitExit(LIMIT);
        }
        return Files.readAllLines(transcript);
    }

    /**
     * Returns the standard output and the exit code of each command. The keys are numbered, because a command can occur twice.
     */
    private static Map<String, List<String>> answers(List<String> transcript) {
        Map<String, List<String>> answers = new LinkedHashMap<>();
        List<String> answer = new ArrayList<>();
        boolean measures = false;
        for (String line : transcript) {
            if (line.startsWith("$ ")) {
                answer = new ArrayList<>();
                measures = MEASURES.matcher(line).matches();
                answers.put("(" + answers.size() + ") " + line, answer);
            } else if (!line.startsWith("! ")) {
                answer.add(measures ? line.replaceAll("[0-9][0-9.:-]*", "N") : steady(line));
            }
        }
        answers.forEach((command, each) -> {
            if (UNORDERED.matcher(command.substring(command.indexOf('$'))).matches()) {
                List<String> parts = each.stream()
                        .flatMap(line -> Stream.of(line.split("(?<=\\}\\})(?=\\{)")))
                        .map(String::stripTrailing)
                        .sorted()
                        .toList();
                each.clear();
                each.addAll(parts);
            }
        });
        return answers;
    }

    private static String steady(String line) {
        String steady = line;
        for (Map.Entry<Pattern, String> change : CHANGING.entrySet()) {
            steady = change.getKey().matcher(steady).replaceAll(change.getValue());
        }
        return steady;
    }
}
