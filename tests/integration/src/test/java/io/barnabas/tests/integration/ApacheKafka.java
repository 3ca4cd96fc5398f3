package io.barnabas.tests.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.protocol.Errors;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Apache Kafka as published on Maven Central, run as processes: {@link #RELEASE} unless another release is named. */
public final class ApacheKafka {
    public static final String RELEASE = "3.9.2";
    /** The reference for consumer groups and share groups, and the target of the export to KRaft. */
    public static final String KRAFT_RELEASE = "4.4.0";

    private static final Path HOME = Installation.HOME.resolve("tests/apache-kafka");

    private ApacheKafka() {}

    public static RunningProcess java(String name, Path work, String mainClass, String... arguments) {
        return java(name, work, List.of(), RELEASE, mainClass, arguments);
    }

    /**
     * @param prefix the words before the command, for example to enter a network namespace
     * @param release {@link #RELEASE}, or a release that a Maven profile downloads
     */
    public static RunningProcess java(
            String name, Path work, List<String> prefix, String release, String mainClass, String... arguments) {
        Path libs = (release.equals(RELEASE) ? HOME : HOME.resolve(release)).resolve("target/libs");
        Path log4j = log4j(work, name);
        Function<List<String>, RunningProcess> launcher = options -> {
            List<String> command = new ArrayList<>(prefix);
            command.addAll(Installation.QUICK_JAVA);
            command.addAll(options);
            command.addAll(List.of(
                    variable(prefix, "KAFKA_HEAP_OPTS").orElse("-Xmx256m").split(" ")));
            command.add("-Dlog4j.configuration=file:" + log4j);
            String further = variable(prefix, "CLASSPATH").map(":"::concat).orElse("");
            command.addAll(List.of("-cp", libs + "/*" + further, mainClass));
            command.addAll(List.of(arguments));
            return RunningProcess.start("apache-" + name, work, Map.of(), command);
        };
        // An archive costs as much as it saves in ten starts. The other releases start too rarely.
        return release.equals(RELEASE)
                ? new ClassDataArchive(libs).start(mainClass, launcher)
                : launcher.apply(List.of());
    }

    /** Like Apache's scripts, this honours a variable that the words before the command set. */
    private static Optional<String> variable(List<String> prefix, String name) {
        return prefix.stream()
                .filter(word -> word.startsWith(name + "="))
                .map(word -> word.substring(name.length() + 1))
                .findAny();
    }

    /** A logging configuration that puts everything on the console. */
    public static Path log4j(Path work, String name) {
        return Installation.write(
                work.resolve(name + "-log4j.properties"),
                "log4j.rootLogger=INFO, stdout",
                "log4j.appender.stdout=org.apache.log4j.ConsoleAppender",
                "log4j.appender.stdout.layout=org.apache.log4j.PatternLayout",
                "log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n");
    }

    public static RunningProcess startBroker(Path work, Path properties, String... overrides) {
        return startBroker(work, Map.of(), properties, overrides);
    }

    public static RunningProcess startBroker(
            Path work, Map<String, String> environment, Path properties, String... overrides) {
        List<String> arguments = new ArrayList<>();
        arguments.add(properties.toString());
        for (String override : overrides) {
            arguments.add("--override");
            arguments.add(override);
        }
        List<String> prefix = new ArrayList<>(List.of("env"));
        environment.forEach((name, value) -> prefix.add(name + "=" + value));
        RunningProcess broker = java("broker", work, prefix, RELEASE, "kafka.Kafka", arguments.toArray(String[]::new));
        broker.awaitLine("started (kafka.server.KafkaServer)", LocalCluster.START_LIMIT);
        return broker;
    }

    /** Starts {@link #KRAFT_RELEASE} as one node that is broker and controller. */
    static RunningProcess startKRaftNode(Path work, int port, Path dataDir, String... settings) {
        String controller = "127.0.0.1:" + Ports.free();
        List<String> lines = new ArrayList<>(List.of(
                "node.id=0",
                "process.roles=broker,controller",
                "listeners=PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://" + controller,
                "controller.listener.names=CONTROLLER",
                "controller.quorum.voters=0@" + controller,
                "log.dirs=" + dataDir,
                // The default takes half of the heap.
                "log.cleaner.dedupe.buffer.size=8388608"));
        lines.addAll(List.of(settings));
        String file = Installation.write(work.resolve("server.properties"), lines.toArray(String[]::new))
                .toString();
        String[] format = {"format", "--cluster-id", "comparison", "--config", file};
        if (!Files.exists(dataDir.resolve("meta.properties"))) {
            try (var tool = java("format", work, List.of(), KRAFT_RELEASE, "kafka.tools.StorageTool", format)) {
                assertEquals(0, tool.awaitExit(LocalCluster.START_LIMIT), tool::transcript);
            }
        }
        RunningProcess node = java("node", work, List.of(), KRAFT_RELEASE, "kafka.Kafka", file);
        node.awaitLine("Kafka Server started", LocalCluster.START_LIMIT);
        return node;
    }

    /** Replaces Apache's default text of each error by ours, which explains the longer ones in our own words. */
    public static String withOurExplanations(String answer) {
        for (var error : org.apache.kafka.common.protocol.Errors.values()) {
            answer =
                    answer.replace(error.message(), Errors.forCode(error.code()).message());
        }
        return answer;
    }
}
