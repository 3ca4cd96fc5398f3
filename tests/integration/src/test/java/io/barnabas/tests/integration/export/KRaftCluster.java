package io.barnabas.tests.integration.export;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.tests.integration.ApacheKafka;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.TieredCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows docs/migrate/kafka-4-export.md with a stopped cluster. The processes of Apache Kafka 4 get only the settings that the plans print. */
final class KRaftCluster implements AutoCloseable {
    static final String TOKEN_KEY = "key-of-tokens";

    private final Path work;
    private final TieredCluster source;
    private final Map<String, String> controllers =
            Stream.of("3000", "3001", "3002").collect(Collectors.toMap(id -> id, id -> "127.0.0.1:" + Ports.free()));
    private final List<RunningProcess> processes = new ArrayList<>();

    KRaftCluster(Path work, TieredCluster source) {
        this.work = work;
        this.source = source;
    }

    /** Checks the brokers, exports the metadata, and returns its plan. */
    PrintedPlan export() {
        source.brokers
                .brokers()
                .forEach(broker ->
                        execute("--check", "--broker", broker.properties().toString()));
        String output = work.resolve("kraft").toString();
        String ids = String.join(",", controllers.keySet());
        return execute("--zookeeper", source.zooKeeper.connect(), "--output", output, "--controller-ids", ids);
    }

    /** Runs a step of the command, which must succeed. */
    PrintedPlan execute(String... arguments) {
        String[] all =
                Stream.concat(Stream.of(arguments), Stream.of("--execute")).toArray(String[]::new);
        return new PrintedPlan(succeeded(Installation.start(work, "kafka-kraft-export.sh", all)));
    }

    /** Converts the brokers, and starts them with the controllers. */
    void convertAndStart(PrintedPlan ofCluster) throws IOException {
        List<List<String>> brokers = new ArrayList<>();
        List<String> controller = new ArrayList<>(ofCluster.section("The server.properties"));
        for (ClusterBroker broker : source.brokers.brokers()) {
            PrintedPlan plan = execute("--broker", broker.properties().toString());
            brokers.add(plan.changed(Files.readAllLines(broker.properties())));
            controller.addAll(plan.section("Set on each"));
        }
        controllers.keySet().forEach(id -> launch(id, controller));
        for (int i = 0; i < brokers.size(); i++) {
            launch(Integer.toString(i + 1), brokers.get(i));
        }
        processes.forEach(process -> process.awaitLine("Kafka Server started", TieredCluster.LIMIT));
    }

    private void launch(String id, List<String> lines) {
        String settings = String.join("\n", lines);
        for (var controller : controllers.entrySet()) {
            settings = settings.replace(
                    controller.getKey() + "@HOST:PORT", controller.getKey() + "@" + controller.getValue());
        }
        settings = settings.replace("HOST:PORT", controllers.getOrDefault(id, ""))
                .replace("PATH/controller-ID", work + "/kraft/controller-" + id)
                .replace("node.id=ID", "node.id=" + id)
                .replace("BARNABAS_HOME/libs", Installation.HOME + "/scripts/distribution/target/libs")
                .replace("THE_SAME_SECRET", TOKEN_KEY);
        Path file = Installation.write(work.resolve("node-" + id + ".properties"), settings);
        processes.add(java("node-" + id, "kafka.Kafka", file.toString()));
    }

    /** Runs a tool of Apache Kafka 4, which must succeed, and returns its output. */
    List<String> tool(String name, String arguments) {
        return succeeded(java("tool", "org.apache.kafka.tools." + name, arguments.split(" ")));
    }

    private RunningProcess java(String name, String mainClass, String... arguments) {
        return ApacheKafka.java(name, work, List.of(), ApacheKafka.KRAFT_RELEASE, mainClass, arguments);
    }

    private static List<String> succeeded(RunningProcess process) {
        try (process) {
            assertEquals(0, process.awaitExit(TieredCluster.LIMIT), process::transcript);
            return process.out();
        }
    }

    /** The last lines of each process, for a failure message. */
    String state() {
        return processes.stream().map(process -> process.transcript(40)).collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        processes.forEach(RunningProcess::abandon);
        processes.forEach(RunningProcess::close);
    }
}
