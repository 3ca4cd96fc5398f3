package io.barnabas.server.metrics;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Metric;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.NamedGauge;
import io.barnabas.partition.Partition;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows all metrics as MBeans with Apache Kafka's names. After a change it compares what is registered with what exists.
 * It does that on its executor, because the MBean server takes locks and new metrics are made on event loops.
 */
public final class JmxReporter {
    private static final Logger LOG = LoggerFactory.getLogger(JmxReporter.class);
    /** A refresh is followed by a pause of this many times its duration. So refreshes take a tenth of the executor's time at most. */
    private static final int PAUSE_FACTOR = 9;

    private static final Pattern PLAIN = Pattern.compile("[\\w-%. \t]*");

    private final Metrics metrics;
    private final Consumer<Consumer<Partition>> partitions;
    private final ObjLongConsumer<Runnable> executor;
    private final LongSupplier clockNs;
    private final AtomicBoolean refreshQueued = new AtomicBoolean();
    private final MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    private final Map<MetricName, Metric> shown = new HashMap<>();
    private final Map<TopicPartition, Partition> shownPartitions = new HashMap<>();
    private final Set<NamedGauge> shownOfSources = new HashSet<>();
    private long pauseEndNs;

    /**
     * @param metrics the values to show
     * @param partitions visits each partition of this broker
     * @param executor runs one task at a time, after a delay in nanoseconds
     * @param clockNs monotonic time in nanoseconds
     */
    public JmxReporter(
            Metrics metrics,
            Consumer<Consumer<Partition>> partitions,
            ObjLongConsumer<Runnable> executor,
            LongSupplier clockNs) {
        this.metrics = metrics;
        this.partitions = partitions;
        this.executor = executor;
        this.clockNs = clockNs;
        this.pauseEndNs = clockNs.getAsLong();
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

    /** Shows the metrics, and follows their changes from now on. */
    public void start() {
        metrics.setChangeListener(this::requestRefresh);
        requestRefresh();
    }

    /** Queues a refresh, unless one is queued already. Any thread may call it, and it does not block. */
    public void requestRefresh() {
        if (refreshQueued.compareAndSet(false, true)) {
            queueRefresh(0);
        }
    }

    private void queueRefresh(long delayNs) {
        try {
            executor.accept(this::refreshAfterPause, delayNs);
        } catch (RejectedExecutionException e) {
            LOG.debug("The MBeans are not refreshed, because the broker is shutting down", e);
        }
    }

    private void refreshAfterPause() {
        long startNs = clockNs.getAsLong();
        if (pauseEndNs - startNs > 0) {
            queueRefresh(pauseEndNs - startNs);
            return;
        }
        // The first refresh registers everything. Its duration says nothing about later ones.
        boolean isFirst = shown.isEmpty();
        // Cleared first, so that a change during the refresh queues another one.
        refreshQueued.set(false);
        refresh();
        long endNs = clockNs.getAsLong();
        pauseEndNs = isFirst ? endNs : endNs + PAUSE_FACTOR * (endNs - startNs);
    }

    /** Registers MBeans of new metrics and partitions, and removes those that no longer exist. */
    void refresh() {
        Map<MetricName, Metric> existing = new HashMap<>();
        metrics.forEach(existing::put);
        shown.entrySet().removeIf(entry -> {
            boolean gone = existing.get(entry.getKey()) != entry.getValue();
            if (gone) {
                unregister(entry.getKey());
            }
            return gone;
        });
        existing.forEach((name, metric) -> {
            if (shown.putIfAbsent(name, metric) == null) {
                register(name, metric);
            }
        });
        refreshPartitions();
        refreshSources();
    }

    private void refreshSources() {
        Set<NamedGauge> existing = new HashSet<>();
        metrics.forEachOfSources(existing::add);
        shownOfSources.removeIf(gauge -> {
            boolean gone = !existing.contains(gauge);
            if (gone) {
                unregister(gauge.name());
            }
            return gone;
        });
        existing.forEach(gauge -> {
            if (shownOfSources.add(gauge)) {
                register(gauge.name(), gauge);
            }
        });
    }

    private void refreshPartitions() {
        Map<TopicPartition, Partition> existing = new HashMap<>();
        partitions.accept(partition -> existing.put(partition.topicPartition(), partition));
        shownPartitions.entrySet().removeIf(entry -> {
            boolean gone = existing.get(entry.getKey()) != entry.getValue();
            if (gone) {
                PartitionMetric.ALL.forEach(metric -> unregister(of(metric, entry.getKey())));
            }
            return gone;
        });
        existing.forEach((tp, partition) -> {
            if (shownPartitions.putIfAbsent(tp, partition) == null) {
                PartitionMetric.ALL.forEach(metric ->
                        register(of(metric, tp), (Gauge) () -> metric.value().applyAsLong(partition)));
            }
        });
    }

    private static MetricName of(PartitionMetric metric, TopicPartition tp) {
        return metric.name().with("topic", tp.topic()).with("partition", Integer.toString(tp.partition()));
    }

    private void register(MetricName name, Metric metric) {
        try {
            server.registerMBean(new MetricBean(metric), objectName(name));
        } catch (JMException e) {
            LOG.warn("{} is not shown in JMX", name, e);
        }
    }

    private void unregister(MetricName name) {
        try {
            server.unregisterMBean(objectName(name));
        } catch (JMException e) {
            LOG.debug("{} was not shown in JMX", name, e);
        }
    }

    /** Removes all MBeans. The executor must have stopped. */
    public void close() {
        shown.keySet().forEach(this::unregister);
        shown.clear();
        shownPartitions.keySet().forEach(tp -> PartitionMetric.ALL.forEach(metric -> unregister(of(metric, tp))));
        shownPartitions.clear();
        shownOfSources.forEach(gauge -> unregister(gauge.name()));
        shownOfSources.clear();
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
