package io.barnabas.tests.integration.plugins;

import static io.barnabas.tests.integration.ClusterAdmin.get;
import static io.barnabas.tests.integration.plugins.ReporterClient.BYTES;
import static io.barnabas.tests.integration.plugins.ReporterClient.EXAMPLE;
import static io.barnabas.tests.integration.plugins.ReporterClient.REPORTERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.tools.attach.VirtualMachine;
import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerOfProduct;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Reporters of both kinds in the broker's file. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ReportersIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private Path csv;
    private BrokerOfProduct broker;
    private ReporterClient client;

    Product product() {
        return Product.BARNABAS;
    }

    @BeforeAll
    void start(@TempDir Path work) throws Exception {
        csv = work.resolve("csv");
        Map<String, String> environment = new HashMap<>(PluginJars.examples(work));
        // With two processors, our broker has one network thread too.
        environment.put("JDK_JAVA_OPTIONS", "-Djava.rmi.server.hostname=127.0.0.1 -XX:ActiveProcessorCount=2");
        broker = BrokerOfProduct.start(
                product(),
                work,
                environment,
                REPORTERS + "=" + EXAMPLE,
                "example.reporter.interval=5",
                "metrics.context.site=north",
                "num.network.threads=1",
                "kafka.metrics.reporters=com.example.plugins.ExampleYammerReporter,kafka.metrics.KafkaCSVMetricsReporter",
                "kafka.metrics.polling.interval.secs=2",
                "kafka.csv.metrics.reporter.enabled=true",
                "kafka.csv.metrics.dir=" + csv);
        client = ReporterClient.of(broker.bootstrap());
        client.fill("with.dot");
        // The reporter polls. It must see this value before a test creates another topic.
        await("TotalTimeMs request.CreateTopics = Histogram 1, is in range: true");
    }

    @AfterAll
    void stop() {
        try (BrokerOfProduct stopped = broker) {
            client.close();
            stopped.stopBroker();
            assertTrue(stopped.process().said("reporter: close"));
        }
    }

    private void await(String line) {
        broker.process().awaitLine(line, LIMIT);
    }

    @Test
    void shouldTellReportersAboutTheBroker() {
        String cluster = get(client.admin().describeCluster().clusterId());

        List<String> calls = broker.process().out().stream()
                .filter(line -> line.matches("(reporter|yammer): (configure|contextChange|init|onUpdate).*"))
                .distinct()
                .toList();

        assertEquals(
                List.of(
                        "yammer: init 0",
                        "yammer: onUpdate " + cluster,
                        "reporter: configure 0 5",
                        "reporter: contextChange {_namespace=kafka.server, kafka.broker.id=0, kafka.cluster.id="
                                + cluster + ", site=north}",
                        "reporter: init",
                        "reporter: onUpdate " + cluster),
                calls);
    }

    @Test
    void shouldReportNewMetricsAlthoughTheReporterFailsOnThem() throws Exception {
        // Given
        await("reporter: socket-server-metrics connection-count {listener=PLAINTEXT, networkProcessor=0} = true");

        // When
        client.set("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,FAILING:PLAINTEXT");
        client.set("listeners", "PLAINTEXT://" + broker.bootstrap() + ",FAILING://127.0.0.1:" + Ports.free());

        // Then
        await("reporter: socket-server-metrics connection-count {listener=FAILING");
        await("This reporter has a bug");
    }

    @Test
    void shouldHaveWhatCruiseControlReadsInYammersRegistry() {
        await("yammer: kafka.server BrokerTopicMetrics BytesInPerSec topic.with_dot = Meter " + BYTES
                + " bytes, has a rate: true");
        await("yammer: kafka.log Log Size partition.0.topic.with_dot = Long " + BYTES);
        await("yammer: kafka.network RequestMetrics TotalTimeMs request.CreateTopics = Histogram 1, is in range: true");
        await("yammer: kafka.controller ControllerStats TopicChangeRateAndTimeMs null = Timer MILLISECONDS, has times:"
                + " true");
    }

    @Test
    void shouldRemoveTheMetricsOfADeletedTopicFromYammersRegistry() throws Exception {
        // Given
        client.fill("brief");
        await("BytesInPerSec topic.brief = Meter");
        await("Size partition.0.topic.brief = Long");

        // When
        get(client.admin().deleteTopics(List.of("brief")).all());

        // Then
        await("yammer: removed kafka.server BrokerTopicMetrics BytesInPerSec topic.brief");
        await("yammer: removed kafka.log Log Size partition.0.topic.brief");
    }

    @Test
    void shouldRefuseASettingThatAReporterRefuses() {
        ExecutionException refusal =
                assertThrows(ExecutionException.class, () -> client.set("example.reporter.interval", "soon"));

        assertInstanceOf(InvalidRequestException.class, refusal.getCause());
    }

    @Test
    void shouldRunApachesCsvReporter() {
        // It reaches only some of the metrics, because it fails on the second one with the same name.
        Await.until("a file has a row of values", LIMIT, () -> {
            try (Stream<Path> files = Files.list(csv)) {
                return Files.readAllLines(files.findFirst().orElseThrow()).size() > 1;
            }
        });
    }

    @Test
    @SuppressWarnings("BanJNDI") // The test has started the process.
    void shouldShowTheReportersMBeanBesideThoseOfTheBroker() throws Exception {
        // Given
        await("Size partition.0.topic.with_dot = Long");
        VirtualMachine process = VirtualMachine.attach(Long.toString(broker.pid()));
        JMXServiceURL address = new JMXServiceURL(process.startLocalManagementAgent());
        process.detach();
        try (JMXConnector monitor = JMXConnectorFactory.connect(address)) {
            MBeanServerConnection server = monitor.getMBeanServerConnection();

            // When
            server.invoke(
                    new ObjectName("com.example:type=Reporter"), "startReporter", new Object[] {7L}, new String[] {
                        "long"
                    });

            // Then
            await("yammer: startReporter 7");
            ObjectName size = new ObjectName("kafka.log:type=Log,name=Size,topic=with.dot,partition=0");
            Await.until("the MBean exists", LIMIT, () -> server.isRegistered(size));
            assertEquals(
                    product() == Product.BARNABAS,
                    server.getMBeanInfo(size).getClassName().startsWith("io.barnabas"));
            assertFalse(broker.process().said("is not shown in JMX"));
        }
    }
}
