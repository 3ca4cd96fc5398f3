package io.barnabas.tests.integration.metrics;

import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import java.io.IOException;
import java.util.Map;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** A port of loopback at which a broker shows its MBeans. */
public record JmxPort(int port) {
    private static final String JMX = "-Dcom.sun.management.jmxremote";
    private static final String LOOPBACK_ONLY = "-Djava.rmi.server.hostname=127.0.0.1 " + JMX + ".host=127.0.0.1 " + JMX
            + ".authenticate=false " + JMX + ".ssl=false";

    public static JmxPort free() {
        return new JmxPort(Ports.free());
    }

    /** The variables that open the port. Apache's broker runs without its start script, which would read the first two. */
    public Map<String, String> environment(Product product) {
        return product == Product.BARNABAS
                ? Map.of("JMX_PORT", Integer.toString(port), "KAFKA_JMX_OPTS", LOOPBACK_ONLY)
                : Map.of(
                        "JDK_JAVA_OPTIONS",
                        LOOPBACK_ONLY + " " + JMX + ".port=" + port + " " + JMX + ".rmi.port=" + port);
    }

    String url() {
        return "service:jmx:rmi:///jndi/rmi://127.0.0.1:" + port + "/jmxrmi";
    }

    @SuppressWarnings("BanJNDI") // The test has started the process.
    public JMXConnector connect() throws IOException {
        return JMXConnectorFactory.connect(new JMXServiceURL(url()));
    }
}
