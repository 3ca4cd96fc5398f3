package io.barnabas.tests.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what our Helm chart makes of its values. It needs {@code helm} on the {@code PATH}, but no cluster. */
@Tag("kubernetes")
class ChartValuesIT {
    private static final String CHART =
            Installation.HOME.resolve("config/kubernetes").toString();
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    Path work;

    @BeforeEach
    void assumeHelm() {
        assumeTrue(run(List.of("sh", "-c", "command -v helm")).awaitExit(LIMIT) == 0, "helm is not installed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{broker: {replicas: 1, replicationFactor: 1}, zookeeper: {replicas: 1}, onePodPerNode: false}",
                "{secret: '', sasl: {enabled: false}, zookeeper: {external: {connect: 'a:2181,b:2181/kafka'}}}",
                "{tls: {secret: t}, metrics: {enabled: true}, external: {type: LoadBalancer, host: 'k{id}.example.com'}}",
                "{broker: {resources: {limits: {memory: 2147483648}}}, zookeeper: {resources: {limits: {memory: 1.1G}}}}",
                "{commonLabels: null, commonAnnotations: null, serviceAccount: null, broker: {podLabels: null, extraEnvVars: null}}",
                "{podSecurityContext: null, broker: {resources: null}, zookeeper: {resources: {limits: {memory: 1Gi}}}}"
            })
    void shouldPassTheLinter(String values) {
        output(helm(values, "lint", "--strict"));
        // The linter does not fail for the checks in the templates.
        render(values);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
            {image: ''}                                                        | --set image=
            {secret: ''}                                                       | zookeeper-password and admin-password
            {brokers: {replicas: 4}}                                           | brokers
            {sasl: {enable: true}}                                             | enable
            {zookeeper: {replicas: 2}}                                         | 1, 3, 5
            {zookeeper: {external: {user: kafka}}}                             | without zookeeper.external.connect
            {broker: {heap: 1Gi}}                                              | heap
            {broker: {heap: 2g, resources: {limits: {memory: 2048Mi}}}}        | does not fit into its memory limit
            {broker: {resources: {limits: {memory: 1100Mi}}}}                  | twice the heap, 2048Mi
            {broker: {resources: {limits: {memory: 1.5Gi}}}}                   | twice the heap, 2048Mi
            {broker: {resources: {limits: {memory: 2G}}}}                      | twice the heap, 2048Mi
            {zookeeper: {resources: {limits: {memory: 1073741823}}}}           | twice the heap, 1024Mi
            {commonLabels: {app.kubernetes.io/name: a}}                        | finds its pods by the label
            {zookeeper: {podLabels: {app.kubernetes.io/component: a}}}         | finds its pods by the label
            {broker: {extraEnvVars: [{name: KAFKA_OPTS, value: a}]}}           | broker.javaOptions
            {broker: {extraEnvVars: [{name: KAFKA_CFG_SUPER_USERS, value: a}]}} | would have no effect
            {broker: {extraVolumes: [{name: data, emptyDir: {}}]}}             | Choose another name
            {serviceAccount: {name: own, annotations: {a: b}}}                 | without serviceAccount.create
            {broker: {replicas: 2}}                                            | broker.replicas is only 2
            {broker: {settings: {offsets.topic.replication.factor: 4}}}        | more than broker.replicas
            {broker: {settings: {min.insync.replicas: '4'}}}                   | more than broker.replicationFactor
            {broker: {settings: {log.dirs: /tmp}}}                             | The chart sets log.dirs
            {broker: {settings: {log: {retention: {hours: 1}}}}}               | settings
            {broker: {settings: {password.encoder.secret: abc}}}               | Put its value into the Secret
            {broker: {settings: {delegation.token.secret.key: abc}}}           | Put its value into the Secret
            {broker: {settings: {confluent.basic.auth.user.info: 'a:b'}}}      | Put its value into the Secret
            {broker: {settings: {super.users: 'User:administrator'}}}          | Add ;User:admin
            {broker: {settings: {ssl.client.auth: required}}}                  | Set tls.secret
            {tls: {secret: t}, broker: {settings: {ssl.client.auth: required}}} | Name the listener
            {broker: {settings: {log.retention.ms: 9223372036854775807}}}      | Put the number in quotes
            {sasl: {enabled: false}, broker: {settings: {sasl.enabled.mechanisms: PLAIN}}} | Set sasl.enabled=true
            {external: {host: a}}                                              | without external.type
            {external: {type: NodePort}}                                       | external.host is not set
            {external: {type: NodePort, host: a}}                              | without SASL or without TLS
            {external: {type: LoadBalancer, host: a, insecure: true}}          | Put {id} into it
            {external: {type: NodePort, host: a, insecure: true, loadBalancerSourceRanges: [10.0.0.0/8]}} | does not protect
            """)
    void shouldRefuseWrongValues(String values, String advice) {
        RunningProcess helm = helm(values, "template", "kafka");

        assertNotEquals(0, helm.awaitExit(LIMIT));
        assertTrue(String.join("\n", helm.err()).contains(advice), helm::transcript);
    }

    @Test
    void shouldRestartNoPodForAnotherBroker() {
        // Given
        String external = "external: {type: NodePort, host: a, insecure: true}";
        String three = statefulSets("{" + external + "}");

        // When
        String four = statefulSets("{broker: {replicas: 4}, " + external + "}");

        // Then
        assertEquals(three.replaceFirst("replicas: 3", "replicas: 4"), four);
    }

    @ParameterizedTest
    @CsvSource({"broker, zookeeper", "zookeeper, broker"})
    void shouldChangeOnlyThePodsOfOneRole(String role, String other) {
        // Given
        String values =
                """
                %s:
                  image: own-image
                  updateStrategy: {rollingUpdate: {partition: 2}}
                  podLabels: {a: own-label}
                  podAnnotations: {a: own-annotation}
                  priorityClassName: own-priority
                  extraEnvVars: [{name: A, value: own-variable}]
                  extraEnvVarsCM: own-map
                  extraEnvVarsSecret: own-secret
                  extraVolumes: [{name: a, configMap: {name: own-volume}}]
                  extraVolumeMounts: [{name: a, mountPath: /own-mount}]
                """
                        .formatted(role);

        // When
        String manifests = render(values);

        // Then
        String changed = object(manifests, "StatefulSet", role);
        Pattern.compile("own-\\w+|rollingUpdate")
                .matcher(values)
                .results()
                .forEach(value -> assertTrue(changed.contains(value.group()), value.group()));
        assertFalse(object(manifests, "Job", "drain-check").contains("own-annotation"), manifests);
        assertEquals(object(render("{}"), "StatefulSet", other), object(manifests, "StatefulSet", other));
    }

    @Test
    void shouldGiveTheCloudIdentityOnlyToTheBrokers() {
        String manifests = render("{serviceAccount: {create: true, annotations: {role: s3}}}");

        assertTrue(object(manifests, "ServiceAccount", "broker").contains("role: s3"), manifests);
        assertTrue(object(manifests, "StatefulSet", "broker").contains("serviceAccountName: \"kafka-broker\""));
        assertTrue(object(manifests, "StatefulSet", "zookeeper").contains("serviceAccountName: \"default\""));
        assertTrue(object(manifests, "Job", "drain-check").contains("serviceAccountName: \"default\""));
    }

    @Test
    void shouldUseAnAccountThatExists() {
        String manifests = render("{zookeeper: {serviceAccount: {name: own}}}");

        assertTrue(object(manifests, "StatefulSet", "zookeeper").contains("serviceAccountName: \"own\""), manifests);
        assertFalse(manifests.contains("kind: ServiceAccount"), manifests);
    }

    @Test
    void shouldLabelAndAnnotateEachObjectAndPodButNoSelectorOrClaim() {
        // When
        String manifests = render(
                """
                commonLabels: {a: own-label}
                commonAnnotations: {a: own-annotation}
                serviceAccount: {create: true}
                external: {type: NodePort, host: a, insecure: true, annotations: {dns: 'broker-{id}'}}
                """);

        // Then
        for (String object : manifests.split("\n---\n", -1)) {
            for (String value : List.of("own-label", "own-annotation")) {
                long count = object.lines().filter(line -> line.contains(value)).count();
                assertEquals(object.contains(" template:") ? 2 : 1, count, object);
            }
        }
        assertTrue(object(manifests, "Service", "external-1").contains("dns: broker-1"), manifests);
    }

    @Test
    void shouldPutSettingsIntoThePodsAsTheyAre() {
        // When
        String pods = statefulSets(
                """
                broker:
                  settings:
                    log.segment.bytes: 1073741824
                    zookeeper.set.acl: false
                    sasl.kerberos.principal.to.local.rules: 'RULE:[1:$1](a\\.b)'
                """);

        // Then: Kubernetes reads $$ as $, and Java reads two backslashes as one.
        for (String line :
                List.of("log.segment.bytes=1073741824", "zookeeper.set.acl=false", "=RULE:[1:$$1](a\\\\.b)")) {
            assertTrue(pods.contains(line + "\n"), pods);
        }
    }

    @Test
    void shouldOpenTheConsoleOnlyWithTheMetrics() {
        assertTrue(render("{}").contains("barnabas.http.listener=CLIENTS://127.0.0.1:8090"));
        assertTrue(render("{metrics: {enabled: true}}").contains("barnabas.http.listener=CLIENTS://0.0.0.0:8090"));
    }

    @Test
    void shouldProtectTheLastCopyOfZooKeepersDataAlikeInInstallAndUpgrade() {
        String install = render("{}");

        assertFalse(install.contains("barnabas.protectLastCopy=false"), install);
        assertEquals(install, output(helm("{}", "template", "kafka", "--is-upgrade")));
    }

    @Test
    void shouldRunNoZooKeeperBesideAnExternalOne() {
        String manifests = render("{zookeeper: {external: {connect: 'a:2181/kafka'}}}");

        assertTrue(manifests.contains("zookeeper.connect=a:2181/kafka\n"), manifests);
        assertFalse(manifests.contains("kafka-zookeeper"), manifests);
    }

    /** The brokers' StatefulSet, and then ZooKeeper's. */
    private String statefulSets(String values) {
        List<String> objects = new ArrayList<>(List.of(render(values).split("\n---\n", -1)));
        objects.removeIf(object -> !object.contains("kind: StatefulSet"));
        assertEquals(2, objects.size());
        return String.join("\n", objects);
    }

    private static String object(String manifests, String kind, String name) {
        return Stream.of(manifests.split("\n---\n"))
                .filter(object -> object.contains("kind: " + kind + "\nmetadata:\n  name: \"kafka-" + name + "\""))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + kind + " " + name + " in\n" + manifests));
    }

    private String render(String values) {
        return output(helm(values, "template", "kafka"));
    }

    private RunningProcess helm(String values, String... arguments) {
        Path required = Installation.write(work.resolve("required.yaml"), "{image: barnabas, secret: kafka}");
        Path own = Installation.write(work.resolve("values.yaml"), values);
        List<String> command = new ArrayList<>(List.of("helm"));
        command.addAll(List.of(arguments));
        command.addAll(List.of(CHART, "--values", required.toString(), "--values", own.toString()));
        return run(command);
    }

    private RunningProcess run(List<String> command) {
        return RunningProcess.start(
                command.get(0), work, Map.of("KUBECONFIG", work.resolve("none").toString()), command);
    }

    private static String output(RunningProcess process) {
        assertEquals(0, process.awaitExit(LIMIT), process::transcript);
        return String.join("\n", process.out());
    }
}
