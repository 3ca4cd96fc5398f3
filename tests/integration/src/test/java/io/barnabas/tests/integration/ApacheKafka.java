package io.barnabas.tests.integration;

import io.barnabas.common.protocol.Errors;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Apache Kafka as published on Maven Central, run as processes: {@link #RELEASE} unless another release is named. */
public final class ApacheKafka {
    public static final String RELEASE = "3.9.2";

    private static final Path HOME = Installation.HOME.resolve("tests/apache-kafka");

    private ApacheKafka() {}

    public static RunningProcess java(String name, Path work, String mainClass, String... arguments) {
        return java(name, work, List.of(), RELEASE, mainClass, arguments);
    }

    /**
     * @param prefix the words before the command, for example to enter a network namespace
     * @param release {@link #RELEASE}, or a release that the Maven profile {@code rolls} downloads
     */
    public static RunningProcess java(
            String name, Path work, List<String> prefix, String release, String mainClass, String... arguments) {
        Path module = release.equals(RELEASE) ? HOME : HOME.resolve(release);
        Path log4j = log4j(work, name);
        List<String> command = new ArrayList<>(prefix);
        command.addAll(Installation.QUICK_JAVA);
        command.addAll(List.of(
                "-Xmx256m",
                "-Dlog4j.configuration=file:" + log4j,
                "-cp",
                module.resolve("target/libs") + "/*" + classPath(prefix),
                mainClass));
        command.addAll(List.of(arguments));
        return RunningProcess.start("apache-" + name, work, Map.of(), command);
    }

    /** Like Apache's scripts, this honours a CLASSPATH that the words before the command set. */
    private static String classPath(List<String> prefix) {
        return prefix.stream()
                .filter(word -> word.startsWith("CLASSPATH="))
                .map(word -> word.replaceFirst("CLASSPATH=", ":"))
                .findAny()
                .orElse("");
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

    /** Replaces Apache's default text of each error by ours, which explains the longer ones in our own words. */
    public static String withOurExplanations(String answer) {
        for (var error : org.apache.kafka.common.protocol.Errors.values()) {
            answer =
                    answer.replace(error.message(), Errors.forCode(error.code()).message());
        }
        return answer;
    }
}
