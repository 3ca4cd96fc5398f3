package io.barnabas.server.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.metrics.Metric;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MetricsFeedTest implements MetricsListener {
    private final Metrics metrics = new Metrics();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final MetricsFeeds feeds = new MetricsFeeds(metrics, (task, delayNs) -> task.run(), () -> 0);
    private final List<String> calls = new ArrayList<>();
    private Runnable duringNextCall = () -> {};

    @Override
    public void onAdded(MetricName name, Metric metric) {
        Runnable once = duringNextCall;
        duringNextCall = () -> {};
        once.run();
        calls.add("+" + name.name());
    }

    @Override
    public void onRemoved(MetricName name) {
        calls.add("-" + name.name());
    }

    private static MetricName name(String name) {
        return MetricName.of("kafka.test", "Queue", name);
    }

    @BeforeEach
    void start() {
        feeds.add(feeds.create(this, tasks::add));
        metrics.gauge(name("First"), () -> 1);
    }

    @Test
    void shouldQueueNothingWhileTheListenerIsBusy() {
        // Given
        duringNextCall = () -> {
            for (int i = 0; i < 1_000; i++) {
                metrics.gauge(name("Brief"), () -> 1);
                metrics.remove(name("Brief"));
            }
            metrics.gauge(name("Last"), () -> 1);
            assertEquals(0, tasks.size(), "a pool would run it at the same time");
        };

        // When
        tasks.remove().run();
        tasks.remove().run();

        // Then
        assertEquals(List.of("+First", "+Last"), calls);
        assertEquals(0, tasks.size());
    }

    @Test
    void shouldRepeatACallThatHasFailed() {
        // Given
        duringNextCall = () -> {
            throw new IllegalStateException("too late");
        };
        assertThrows(IllegalStateException.class, tasks.remove()::run);

        // When
        feeds.requestRefresh();
        tasks.remove().run();

        // Then
        assertEquals(List.of("+First"), calls);
    }
}
