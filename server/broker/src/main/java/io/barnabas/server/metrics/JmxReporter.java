package io.barnabas.server.metrics;

import io.barnabas.common.metrics.Metric;
import io.barnabas.common.metrics.MetricName;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows all metrics as MBeans with Apache Kafka's names. */
public final class JmxReporter implements MetricsListener {
    private static final Logger LOG = LoggerFactory.getLogger(JmxReporter.class);
    private static final Pattern PLAIN = Pattern.compile("[\\w-%. \t]*");

    private final MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    private final MetricsFeed feed;

    /** Shows the metrics, and follows their changes from now on. That runs on the timer of the feeds. */
    public JmxReporter(MetricsFeeds feeds) {
        feed = feeds.create(this, Runnable::run);
        feeds.add(feed);
    }

    /** Whether this process was started with something that reads MBeans: a port for JMX or an agent. */
    public static boolean isWanted() {
        boolean hasProperty = System.getProperties().stringPropertyNames().stream()
                .anyMatch(name -> name.startsWith("com.sun.management.jmxremote"));
        return hasProperty || hasAgent();
    }

    /**
     * Whether something in this process uses JMX. A monitor that attaches by process id creates the MBean server, and so does an agent
     * that is loaded later. The check is cheap, and does not load the implementation of JMX.
     */
    public static boolean isServerRunning() {
        return !MBeanServerFactory.findMBeanServer(null).isEmpty();
    }

    private static boolean hasAgent() {
        Stream<String> environment = Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")
                .map(name -> System.getenv().getOrDefault(name, ""));
        return Stream.concat(Stream.of(commandLine()), environment)
                .anyMatch(argument -> argument.contains("-javaagent:"));
    }

    /**
     * The options of this JVM. Linux is asked for them, because the JDK's own way loads all classes of JMX, and {@link ProcessHandle}
     * does not know command lines of more than 4,096 bytes.
     */
    private static String commandLine() {
        try {
            return Files.readString(Path.of("/proc/self/cmdline"), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return String.join(" ", ManagementFactory.getRuntimeMXBean().getInputArguments());
        }
    }

    @Override
    public void onAdded(MetricName name, Metric metric) {
        try {
            server.registerMBean(new MetricBean(metric), objectName(name));
        } catch (JMException e) {
            LOG.warn("{} is not shown in JMX", name, e);
        }
    }

    @Override
    public void onRemoved(MetricName name) {
        try {
            server.unregisterMBean(objectName(name));
        } catch (JMException e) {
            LOG.debug("{} was not shown in JMX", name, e);
        }
    }

    /** Removes all MBeans. The timer must have stopped. */
    public void close() {
        feed.clear();
    }

    /** The name of the MBean. Values with special characters are in quotation marks. */
    static ObjectName objectName(MetricName name) throws JMException {
        StringBuilder text = new StringBuilder(name.domain()).append(":type=").append(name.type());
        if (!name.name().isEmpty()) {
            text.append(",name=").append(name.name());
        }
        name.tags().forEach((tag, value) -> text.append(',')
                .append(tag)
                .append('=')
                .append(PLAIN.matcher(value).matches() ? value : ObjectName.quote(value)));
        return new ObjectName(text.toString());
    }
}
