package io.barnabas.tests.containers;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A release of our Helm chart, operated with the commands of its guide. A value has the form of Helm's {@code --set}. */
record Release(Kubernetes kubernetes, String name) {
    static final String TIMEOUT = "--timeout=10m";

    private static final String CHART =
            Installation.HOME.resolve("config/kubernetes").toString();
    private static final List<String> DEFAULTS =
            List.of("image=barnabas:broker", "secret=passwords", "onePodPerNode=false");

    String host() {
        return name + ".default.svc.cluster.local";
    }

    String bootstrap() {
        return host() + ":9092";
    }

    /** Starts an installation with servers that fit on a small machine. */
    RunningProcess startInstall(String... values) {
        List<String> all = new ArrayList<>(DEFAULTS);
        for (String role : List.of("broker", "zookeeper")) {
            all.add(role + ".heap=256m");
            all.add(role + ".javaOptions=-XX:TieredStopAtLevel=1");
            all.add(role + ".resources.requests.cpu=10m");
            all.add(role + ".resources.requests.memory=256Mi");
        }
        all.addAll(List.of(values));
        return kubernetes.launch("helm", "install", name, CHART, "--set", String.join(",", all));
    }

    RunningProcess startUpgrade(String... values) {
        return kubernetes.launch("helm", "upgrade", name, CHART, "--reuse-values", "--set", String.join(",", values));
    }

    void install(String... values) {
        Kubernetes.output(startInstall(values));
        awaitReady();
    }

    void upgrade(String... values) {
        Kubernetes.output(startUpgrade(values));
        awaitReady();
    }

    void awaitReady() {
        kubernetes.kubectl("rollout", "status", "statefulset", "--selector", selector(), TIMEOUT);
    }

    /** Waits for the successor of a pod that is gone. */
    void awaitReady(String pod) {
        kubernetes.kubectl("wait", "pod", pod, "--for=create", TIMEOUT);
        kubernetes.kubectl("wait", "pod", pod, "--for=condition=Ready", TIMEOUT);
    }

    /** A field of each pod with this role, in the order of their names. */
    List<String> pods(String role, String jsonPath) {
        String selector = selector() + ",app.kubernetes.io/component=" + role;
        String fields = "--output=jsonpath={range .items[*]}{" + jsonPath + "}{'\\n'}{end}";
        return kubernetes
                .kubectl("get", "pods", "--selector", selector, fields)
                .lines()
                .toList();
    }

    /** Runs a command such as {@code kafka-topics.sh --list} in the first broker's pod, as the user admin. */
    String tool(String command) {
        String line =
                "kubectl exec %s-broker-0 -- %s --bootstrap-server %s --command-config /run/barnabas/client.properties";
        return kubernetes.run(line.formatted(name, command, bootstrap()).split(" "));
    }

    void createTopic(String topic, int partitions) {
        tool("kafka-topics.sh --create --topic " + topic + " --partitions " + partitions);
    }

    /** The number of replicas that a broker has of all topics. */
    long replicasOn(int broker) {
        return tool("kafka-topics.sh --describe")
                .lines()
                .flatMap(line -> Stream.of(line.split("\t")))
                .filter(field -> field.matches("Replicas: (.*,)?" + broker + "(,.*)?"))
                .count();
    }

    private String selector() {
        return "app.kubernetes.io/instance=" + name;
    }

    static void assertRefused(RunningProcess command, String reason) {
        assertNotEquals(0, command.awaitExit(Kubernetes.LIMIT), command::transcript);
        assertTrue(command.said(reason), command::transcript);
    }
}
