package io.barnabas.tests.integration.metrics;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.tools.attach.VirtualMachine;
import io.barnabas.tests.integration.BrokerOfProduct;
import io.barnabas.tests.integration.Product;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Attaches by process id to a broker that was started without JMX, as JConsole does. */
@Tag("thorough")
class AttachedMonitorIT {
    @Test
    @SuppressWarnings("BanJNDI") // The test has started the process.
    void shouldLoadJmxOnlyWhenAMonitorAttaches(@TempDir Path work) throws Exception {
        Map<String, String> environment = Map.of(
                "KAFKA_OPTS",
                "-Djava.rmi.server.hostname=127.0.0.1 -Xlog:class+load:file=" + work.resolve("classes-%p"));
        try (BrokerOfProduct broker = BrokerOfProduct.start(Product.BARNABAS, work, environment)) {
            // Given
            Load.run(broker.bootstrap());
            String classes = Files.readString(work.resolve("classes-" + broker.pid()));
            assertTrue(classes.contains("javax.management.MBeanServerFactory"), "the broker looks for a monitor");
            assertFalse(classes.contains("com.sun.jmx.mbeanserver.JmxMBeanServer"));

            // When
            VirtualMachine process = VirtualMachine.attach(Long.toString(broker.pid()));
            JMXServiceURL address = new JMXServiceURL(process.startLocalManagementAgent());
            process.detach();

            // Then
            try (JMXConnector monitor = JMXConnectorFactory.connect(address)) {
                Load.awaitCounted(monitor.getMBeanServerConnection());
            }
        }
    }
}
