package io.barnabas.tests.integration.comparison;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** A {@code server.properties} and an environment as operators write them. The seed decides everything but ports and paths. */
final class RealSettings {
    private static final List<String> VARIABLES = List.of(
            "KAFKA_HEAP_OPTS", "KAFKA_OPTS", "EXTRA_ARGS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
    private static final List<String> JVM_OPTIONS = List.of(
            "-XX:+UseG1GC",
            "-Xmx6g -XX:+UseG1GC -XX:G1HeapRegionSize=16M -XX:MetaspaceSize=96m",
            "-XX:-UseG1GC -XX:+UseParallelGC",
            "-XX:+UseStringDeduplication -XX:+ExitOnOutOfMemoryError",
            "-XX:MinHeapSize=64m",
            "-Xshare:on --add-opens=java.base/java.nio=ALL-UNNAMED");
    private static final List<String> OTHER_SETTINGS = List.of(
            "num.io.threads=16",
            "inter.broker.protocol.version=2.8",
            "metric.reporters=org.apache.kafka.common.metrics.JmxReporter",
            "replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector",
            "create.topic.policy.class.name=" + Policy.class.getName());

    /** A third-party plugin. */
    public static final class Policy implements CreateTopicPolicy {
        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void validate(RequestMetadata request) {}

        @Override
        public void close() {}
    }

    final List<String> lines = new ArrayList<>();
    final Map<String, String> environment = new HashMap<>();

    private final SplittableRandom random;
    private final Path place;

    /**
     * @param place an empty folder, in which the log directories are prepared
     * @param tls the settings of a key store and a trust store, without a prefix
     */
    RealSettings(long seed, Path place, List<String> tls) throws IOException {
        this.random = new SplittableRandom(seed);
        this.place = place;
        listeners(tls);
        logDirs();
        lines.add(oneOf(OTHER_SETTINGS));
        environment.put(oneOf(VARIABLES), oneOf(JVM_OPTIONS));
        if (random.nextInt(4) == 0) {
            environment.put("KAFKA_JVM_PERFORMANCE_OPTS", "-server -XX:MaxGCPauseMillis=50");
        }
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private void listeners(List<String> tls) {
        List<String> addresses = new ArrayList<>();
        List<String> protocols = new ArrayList<>();
        for (String name : List.of("INTERNAL", "EXTERNAL", "my_vpn").subList(0, random.nextInt(1, 4))) {
            String protocol = oneOf(List.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"));
            String prefix = "listener.name." + name.toLowerCase(Locale.ROOT) + ".";
            addresses.add(name + "://127.0.0.1:" + Ports.free());
            protocols.add(name + ":" + protocol);
            if (protocol.endsWith("SSL")) {
                String scope = oneOf(List.of(prefix, prefix, ""));
                tls.forEach(line -> lines.add(scope + line));
                lines.add(prefix + "ssl.client.auth=" + oneOf(List.of("none", "requested", "required")));
            }
            if (protocol.startsWith("SASL")) {
                sasl(prefix);
            }
            lines.add(prefix
                    + oneOf(List.of(
                            "max.connections=500", "max.connection.creation.rate=50", "num.network.threads=2")));
        }
        lines.add("listeners=" + String.join(",", addresses));
        lines.add("listener.security.protocol.map=" + String.join(",", protocols));
        lines.add("inter.broker.listener.name=INTERNAL");
        lines.add("sasl.mechanism.inter.broker.protocol=PLAIN");
    }

    private void sasl(String prefix) {
        String module = "sasl.jaas.config=org.apache.kafka.common.security.";
        lines.add(oneOf(List.of(prefix, prefix, "")) + "sasl.enabled.mechanisms="
                + oneOf(List.of("PLAIN", "SCRAM-SHA-512, PLAIN")));
        lines.add(prefix + "plain." + module
                + "plain.PlainLoginModule required username=\"b\" password=\"p\" user_b=\"p\";");
        lines.add(prefix + "scram-sha-512." + module + "scram.ScramLoginModule required;");
        lines.add(prefix
                + oneOf(List.of("plain.connections.max.reauth.ms=3600000", "sasl.server.max.receive.size=65536")));
    }

    /** One directory works. The failures of the others also stop root. */
    private void logDirs() throws IOException {
        List<String> dirs = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            Path dir = place.resolve("disk" + i);
            switch (random.nextInt(4)) {
                case 0 -> Files.createDirectories(dir);
                case 1 -> Installation.write(dir);
                case 2 -> Files.createDirectories(dir.resolve("meta.properties"));
                default -> Installation.write(Files.createDirectories(dir).resolve("meta.properties"), "version=x");
            }
            dirs.add(dir + oneOf(List.of("", "/")));
        }
        dirs.add(random.nextInt(dirs.size() + 1), place.resolve("new/disk").toString());
        lines.add("log.dirs=" + String.join(oneOf(List.of(",", ", ")), dirs));
    }

    @Override
    public String toString() {
        return environment + "\n" + String.join("\n", lines);
    }
}
