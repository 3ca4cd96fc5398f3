package io.barnabas.server.metrics;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.NamedGauge;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.RejectedExecutionException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JmxReporterTest {
    private static final String DOMAIN = "kafka.test";

    private final MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    private final Metrics metrics = new Metrics();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private long nowNs;
    private long lastDelayNs;
    private final MetricsFeeds feeds = new MetricsFeeds(metrics, this::schedule, () -> nowNs);
    private final JmxReporter reporter = new JmxReporter(feeds);

    private void schedule(Runnable task, long delayNs) {
        tasks.add(task);
        lastDelayNs = delayNs;
    }

    private void refresh() {
        feeds.requestRefresh();
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private record Lag(int partition) implements NamedGauge {
        @Override
        public MetricName name() {
            return MetricName.of(DOMAIN, "Lags", "Lag").with("partition", Integer.toString(partition));
        }

        @Override
        public Object value() {
            return 10 * partition;
        }
    }

    @AfterEach
    void close() {
        reporter.close();
    }

    private Set<String> values() throws JMException {
        Set<String> values = new TreeSet<>();
        for (ObjectName name : server.queryNames(new ObjectName(DOMAIN + ":*"), null)) {
            values.add(name + "=" + server.getAttribute(name, "Value"));
        }
        return values;
    }

    @Test
    void shouldFollowWhatIsRegistered() throws JMException {
        // Given
        MetricName size = MetricName.of(DOMAIN, "Queue", "Size");
        metrics.gauge(size, () -> 1);
        refresh();
        assertEquals(Set.of("kafka.test:type=Queue,name=Size=1"), values());

        // When / Then
        metrics.gauge(size, () -> 2);
        refresh();
        assertEquals(Set.of("kafka.test:type=Queue,name=Size=2"), values());
        metrics.remove(size);
        refresh();
        assertEquals(Set.of(), values());
    }

    @Test
    void shouldShowAndRemoveTheMeterOfATopicWithoutAPeriodicRefresh() throws JMException {
        // Given
        MetricName name = MetricName.of(DOMAIN, "Topics", "MessagesInPerSec").with("topic", "orders");
        ObjectName bean = JmxReporter.objectName(name);
        tasks.remove().run();

        // When / Then
        metrics.meter(name, "messages");
        assertFalse(server.isRegistered(bean), "the caller may be an event loop");
        tasks.remove().run();
        assertTrue(server.isRegistered(bean));
        metrics.meter(name, "messages");
        assertEquals(0, tasks.size(), "a look-up is not a change");
        metrics.removeIf(name::equals);
        tasks.remove().run();
        assertFalse(server.isRegistered(bean));
    }

    @Test
    void shouldQueueOneRefreshForManyChanges() throws JMException {
        // Given
        tasks.remove().run();

        // When
        metrics.gauge(MetricName.of(DOMAIN, "Queue", "Size"), () -> 1);
        metrics.gauge(MetricName.of(DOMAIN, "Queue", "Limit"), () -> 2);

        // Then
        assertEquals(1, tasks.size());
        tasks.remove().run();
        assertEquals(Set.of("kafka.test:type=Queue,name=Size=1", "kafka.test:type=Queue,name=Limit=2"), values());
    }

    @Test
    void shouldLeaveTheExecutorToOthersWhileMetricsChangeAllTheTime() {
        // Given: each refresh takes 1,000 ns, and a metric changes during it
        metrics.gauge(MetricName.of(DOMAIN, "Queue", "Size"), () -> 1);
        int[] refreshes = {0};
        metrics.source(action -> {
            refreshes[0]++;
            nowNs += 1_000;
            metrics.gauge(MetricName.of(DOMAIN, "Client", "Number" + refreshes[0]), () -> 1);
        });

        // When
        while (nowNs < 100_000) {
            nowNs += lastDelayNs;
            tasks.remove().run();
        }

        // Then
        assertEquals(12, refreshes[0], "the first one, and one in each 10,000 ns");
    }

    @Test
    void shouldNotFailTheCallerAfterTheExecutorHasStopped() {
        MetricsFeeds stopped = new MetricsFeeds(
                metrics,
                (task, delayNs) -> {
                    throw new RejectedExecutionException();
                },
                () -> nowNs);

        assertDoesNotThrow(() -> new JmxReporter(stopped));
    }

    @Test
    void shouldFollowTheGaugesOfSources() throws JMException {
        // Given
        List<Integer> partitions = new ArrayList<>(List.of(1, 2));
        metrics.source(action -> partitions.forEach(partition -> action.accept(new Lag(partition))));
        refresh();
        assertEquals(
                Set.of("kafka.test:type=Lags,name=Lag,partition=1=10", "kafka.test:type=Lags,name=Lag,partition=2=20"),
                values());

        // When
        partitions.remove(0);
        refresh();

        // Then
        assertEquals(Set.of("kafka.test:type=Lags,name=Lag,partition=2=20"), values());

        // When
        reporter.close();

        // Then
        assertEquals(Set.of(), values());
    }
}
