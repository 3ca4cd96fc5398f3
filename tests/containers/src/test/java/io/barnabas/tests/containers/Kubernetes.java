package io.barnabas.tests.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A real Kubernetes cluster with one node, in namespaces of its own. The script {@code kubernetes} among the resources runs it, and
 * ends it when this JVM ends. It needs root and these programs, with {@code ~/kubernetes/bin} on the {@code PATH}:
 *
 * <pre>
 * apt-get install docker.io mmdebstrap containernetworking-plugins busybox-static nftables iproute2 openssl &amp;&amp;
 *   micromamba create -p ~/kubernetes -c conda-forge kubernetes-{server,node,client}=1.34 kubernetes-helm etcd coredns
 * </pre>
 */
final class Kubernetes implements AutoCloseable {
    /** The node's address, which has the node ports. */
    static final String NODE = "10.88.0.1";

    static final Duration LIMIT = Duration.ofMinutes(15);

    private static final String SCRIPT = Installation.HOME
            .resolve("tests/containers/src/test/resources/kubernetes")
            .toString();

    private final Path dir;
    private final RunningProcess cluster;

    private Kubernetes(Path dir) {
        this.dir = dir;
        this.cluster = script(dir, "run", dir.toString());
    }

    /** Skips the test if this machine lacks a program or a privilege. */
    static void assumeAvailable() {
        RunningProcess check = script(Path.of("."), "check");
        assumeTrue(
                check.awaitExit(LIMIT) == 0,
                () -> "See the class Kubernetes for what it needs.\n" + check.transcript());
    }

    /** Starts a cluster, or skips the test. Its volumes and logs go to the existing folder {@code dir}. */
    static Kubernetes start(Path dir) {
        assumeAvailable();
        Kubernetes kubernetes = new Kubernetes(dir);
        try {
            kubernetes.cluster.awaitLine("Kubernetes is ready", LIMIT);
        } catch (AssertionError e) {
            kubernetes.close();
            throw e;
        }
        return kubernetes;
    }

    /** Imports the output of {@code docker save}. */
    void load(Path imageTar) {
        output(script(dir, "load", dir.toString(), imageTar.toString()));
    }

    void apply(String yaml) {
        RunningProcess kubectl = launch("kubectl", "apply", "--filename", "-");
        kubectl.type(yaml);
        output(kubectl);
    }

    String kubectl(String... arguments) {
        return run(join(List.of("kubectl"), arguments));
    }

    String helm(String... arguments) {
        return run(join(List.of("helm"), arguments));
    }

    /** Runs a command on the node, and returns its standard output. The command must succeed. */
    String run(String... command) {
        return output(launch(command));
    }

    /** Starts a command on the node, where it reaches pods and Services by their names. */
    RunningProcess launch(String... command) {
        return RunningProcess.start(String.join(" ", command), dir, Map.of(), inside(command));
    }

    /** The command line that runs a command on the node. */
    List<String> inside(String... command) {
        return List.of(join(List.of("bash", SCRIPT, "enter", dir.toString()), command));
    }

    /** The pods, the last warnings and the end of each container's log, for the message of a failure. */
    String state() {
        return run(
                "sh",
                "-c",
                """
                kubectl get pods --output wide
                kubectl events --types Warning | tail -n 20
                for pod in $(kubectl get pods --output name); do kubectl logs "$pod" --all-containers --prefix --tail 30; done
                true
                """);
    }

    /** Waits for a command, which must succeed, and returns its standard output. */
    static String output(RunningProcess process) {
        assertEquals(0, process.awaitExit(LIMIT), process::transcript);
        return String.join("\n", process.out());
    }

    private static RunningProcess script(Path dir, String... arguments) {
        List<String> command = List.of(join(List.of("bash", SCRIPT), arguments));
        return RunningProcess.start("kubernetes " + arguments[0], dir, Map.of(), command);
    }

    private static String[] join(List<String> first, String... rest) {
        return Stream.concat(first.stream(), Stream.of(rest)).toArray(String[]::new);
    }

    @Override
    public void close() {
        cluster.terminate();
    }
}
