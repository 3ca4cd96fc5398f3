package io.barnabas.tests.containers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Ledger;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.SteadyProducer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A {@link SteadyProducer} in a JVM on the node of {@link Kubernetes}, because the test's JVM cannot reach the pods. */
final class NodeLoad implements AutoCloseable {
    private static final int RECORDS_PER_SECOND = 20;

    private final RunningProcess process;
    private int requests;

    private NodeLoad(RunningProcess process) {
        this.process = process;
    }

    /** Starts to write to an empty topic, and waits for the first acknowledgements. */
    static NodeLoad start(
            Kubernetes kubernetes, String bootstrap, Map<String, String> settings, String topic, int partitions) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                NodeLoad.class.getName(),
                bootstrap,
                topic,
                Integer.toString(partitions)));
        settings.forEach((key, value) -> command.add(key + "=" + value));
        NodeLoad load = new NodeLoad(kubernetes.launch(command.toArray(String[]::new)));
        load.awaitMore();
        return load;
    }

    /** Waits until each partition has acknowledged further records. Fails if a write has failed. */
    void awaitMore() {
        request("more");
    }

    /** Stops writing. Fails if a write has failed, or an acknowledged record is not in the topic. Another call reads it again. */
    void finish() {
        request("finish");
    }

    private void request(String action) {
        String line = action + " " + ++requests;
        process.say(line + "\n");
        process.awaitLine(line + " is done", Kubernetes.LIMIT);
        System.out.println(process.out().get(process.out().size() - 1));
    }

    @Override
    public void close() {
        process.type("");
    }

    public static void main(String[] args) throws IOException {
        String bootstrap = args[0];
        String topic = args[1];
        Map<String, String> settings = Stream.of(args)
                .skip(3)
                .map(setting -> setting.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        try (SteadyProducer producer =
                SteadyProducer.apache(bootstrap, settings, topic, Integer.parseInt(args[2]), RECORDS_PER_SECOND)) {
            Ledger ledger = producer.ledger();
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.startsWith("more")) {
                    IntStream.range(0, ledger.partitions()).forEach(partition -> awaitMore(ledger, partition));
                } else {
                    producer.finish().assertHeldBy(Events.read(bootstrap, topic, settings));
                }
                if (!ledger.failures().isEmpty()) {
                    throw new AssertionError("writes have failed: " + ledger);
                }
                System.out.println(line + " is done: " + ledger + ", longest pause " + producer.longestPause());
            }
        }
    }

    private static void awaitMore(Ledger ledger, int partition) {
        int before = ledger.acknowledged(partition);
        Await.until(
                "partition " + partition + " acknowledges a record",
                Duration.ofMinutes(3),
                () -> ledger.acknowledged(partition) > before
                        || !ledger.failures().isEmpty(),
                ledger::toString);
    }
}
