package io.barnabas.tools.jmx;

import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsageException;
import io.barnabas.common.concurrent.Sleep;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.Tool;
import java.io.IOException;
import java.io.PrintStream;
import java.net.MalformedURLException;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import javax.management.JMException;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import javax.rmi.ssl.SslRMIClientSocketFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kafka-jmx.sh}: prints JMX values once or repeatedly. */
@Command(
        name = "kafka-jmx.sh",
        description = "Prints the JMX metrics of a running broker or another Java process, once or repeatedly.",
        footer = {
            "# Print how many records a broker has received. It was started with JMX_PORT=9999",
            "kafka-jmx.sh --jmx-url service:jmx:rmi:///jndi/rmi://localhost:9999/jmxrmi --object-name kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec --attributes Count --one-time",
            "# Print all metrics of the replica manager, one on each line",
            "kafka-jmx.sh --jmx-url service:jmx:rmi:///jndi/rmi://localhost:9999/jmxrmi --object-name 'kafka.server:type=ReplicaManager,*' --report-format properties --one-time"
        })
public final class JmxTool extends Tool {
    private static final long TIMEOUT_MS = 10_000;
    private static final long RETRY_BACKOFF_MS = 100;

    @Heading("Connection")
    @Option(
            names = "--jmx-url",
            paramLabel = "URL",
            description = "The address of the process. Default: port 9999 of this machine.")
    String jmxUrl = "service:jmx:rmi:///jndi/rmi://:9999/jmxrmi";

    @Option(
            names = "--jmx-auth-prop",
            paramLabel = "USER=PASSWORD",
            description = "Log in with this name and password.")
    String login;

    @Option(
            names = "--jmx-ssl-enable",
            paramLabel = "true|false",
            description = "Whether the RMI registry uses TLS. Default: ${DEFAULT-VALUE}.")
    String tls = "false";

    @Heading("Which values")
    @Option(
            names = "--object-name",
            paramLabel = "NAME",
            description = "The name of an MBean, or a pattern with *. Repeatable. Default: all.")
    List<String> objectNames = new ArrayList<>();

    @Option(
            names = "--attributes",
            paramLabel = "NAMES",
            description = "Attributes, separated by commas. Each MBean must have all of them. Default: all.")
    String attributeNames;

    @Option(names = "--wait", description = "Wait up to 10 s until the MBeans exist. It does not wait for patterns.")
    boolean waitForObjects;

    @Heading("Output")
    @Option(names = "--one-time", description = "Print the values once and exit. A value after this option is ignored.")
    boolean oneTime;

    @Option(
            names = "--reporting-interval",
            paramLabel = "MS",
            description =
                    "The pause between two reports, in ms. A negative one means --one-time. Default: ${DEFAULT-VALUE}.")
    int intervalMs = 2000;

    @Option(
            names = "--report-format",
            paramLabel = "FORMAT",
            description =
                    "original prints a header and one line per report. properties, csv and tsv print one line per value. Default: ${DEFAULT-VALUE}.")
    String reportFormat = "original";

    @Option(
            names = "--date-format",
            paramLabel = "PATTERN",
            description = "The form of the time, such as HH:mm:ss (SimpleDateFormat). Default: ms since 1970.")
    String dateFormat;

    JmxTool(PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
    }

    public static void main(String[] args) {
        exit(new JmxTool(System.out, System.err), args);
    }

    @Override
    public Integer call() throws IOException, JMException {
        if (given().words().isEmpty()) {
            throw new UsageException("At least one option is required, such as --object-name");
        }
        SimpleDateFormat dates;
        List<ObjectName> names;
        JMXServiceURL address;
        try {
            dates = dateFormat == null ? null : new SimpleDateFormat(dateFormat, Locale.getDefault());
            names = names();
            address = new JMXServiceURL(jmxUrl);
        } catch (IllegalArgumentException | MalformedObjectNameException | MalformedURLException e) {
            throw new UsageException(e.getMessage());
        }
        return report(address, names, dates);
    }

    @Override
    protected int failed(Exception failure) {
        err.println(failure.getMessage());
        hint(failure);
        return FAILURE;
    }

    private int report(JMXServiceURL address, List<ObjectName> names, SimpleDateFormat dates)
            throws IOException, JMException {
        ReportFormat format = ReportFormat.of(reportFormat);
        List<String> attributes = attributeNames == null ? List.of() : List.of(attributeNames.split(","));
        try (JMXConnector connector = connect(address)) {
            MBeanQuery query = new MBeanQuery(connector.getMBeanServerConnection(), names, attributes);
            if (waitForObjects) {
                awaitObjects(query);
            }
            SortedMap<String, Object> values = query.read();
            int objects = query.objects().size();
            if (objects == 0) {
                throw new TerseException("No matched attributes for the queried objects " + names + ".");
            }
            // Like Apache's command, it prints only complete lines.
            int columns = attributes.isEmpty() ? values.size() : objects * attributes.size();
            if (values.size() != columns) {
                hint("nothing is printed, because not every object has all of these attributes: "
                        + String.join(", ", attributes) + ". Ask for one kind of objects with --object-name.");
            } else {
                format.printHeader(out, values.keySet());
            }
            while (true) {
                if (values.size() == columns) {
                    format.print(out, dates == null ? now() : dates.format(new Date()), values);
                    out.flush();
                }
                if (oneTime || intervalMs < 0) {
                    return values.size() == columns ? SUCCESS : FAILURE;
                }
                Sleep.unlessInterrupted(intervalMs);
                values = query.read();
            }
        }
    }

    private static String now() {
        return Long.toString(System.currentTimeMillis());
    }

    private List<ObjectName> names() throws MalformedObjectNameException {
        List<ObjectName> names = new ArrayList<>();
        for (String name : objectNames) {
            names.add(new ObjectName(name));
        }
        return names;
    }

    /** The process may still be starting. The user chooses it, so the tool trusts what it sends. */
    @SuppressWarnings("BanJNDI")
    private JMXConnector connect(JMXServiceURL url) {
        err.println("Trying to connect to JMX url: " + url);
        Map<String, Object> environment = environment();
        long start = System.nanoTime();
        while (true) {
            try {
                return JMXConnectorFactory.connect(url, environment);
            } catch (SecurityException e) {
                throw new TerseException(
                        "Could not connect to JMX url: " + url + ". Exception: " + e.getMessage() + ".");
            } catch (IOException e) {
                if (isTooLate(start)) {
                    throw new TerseException(
                            "Could not connect to JMX url " + url + " after " + TIMEOUT_MS + " ms: " + e.getMessage(),
                            "start the broker with JMX_PORT set, and use this port in --jmx-url.");
                }
                Sleep.unlessInterrupted(RETRY_BACKOFF_MS);
            }
        }
    }

    private Map<String, Object> environment() {
        Map<String, Object> environment = new HashMap<>();
        if (Boolean.parseBoolean(tls)) {
            environment.put("com.sun.jndi.rmi.factory.socket", new SslRMIClientSocketFactory());
        }
        if (login != null) {
            environment.put(JMXConnector.CREDENTIALS, login.split("=", 2));
        }
        return environment;
    }

    private static void awaitObjects(MBeanQuery query) throws IOException {
        long start = System.nanoTime();
        List<ObjectName> missing = query.missing();
        while (!missing.isEmpty()) {
            if (isTooLate(start)) {
                throw new TerseException("Could not find all requested object names after " + TIMEOUT_MS
                        + " ms. Missing "
                        + String.join(
                                ", ", missing.stream().map(ObjectName::toString).toList()));
            }
            Sleep.unlessInterrupted(RETRY_BACKOFF_MS);
            missing = query.missing();
        }
    }

    private static boolean isTooLate(long startNs) {
        return System.nanoTime() - startNs > TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
    }
}
