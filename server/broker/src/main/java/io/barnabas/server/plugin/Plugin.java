package io.barnabas.server.plugin;

import io.barnabas.common.Failures;
import io.barnabas.common.Time;
import io.barnabas.common.logging.LogLimit;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Timer;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Guards and measures the calls into one third-party class. Thread-safe. */
public final class Plugin implements PluginTask.Callee {
    private static final Logger LOG = LoggerFactory.getLogger(Plugin.class);
    private static final Logger SLOW = LoggerFactory.getLogger("io.barnabas.server.request.SlowRequestLogger");

    private final String className;
    private final long slowMs;
    private final Time time;
    private final Timer calls;
    private final Meter failures;
    private final LogLimit lines;

    /** @param slowMs calls that take longer are logged; 0 for none */
    Plugin(String className, long slowMs, Metrics metrics, Time time) {
        this.slowMs = slowMs;
        this.className = className;
        this.time = time;
        this.calls = metrics.timer(metric("CallTimeMs"));
        this.failures = metrics.meter(metric("FailedCallsPerSec"), "calls");
        this.lines = new LogLimit(time);
    }

    private MetricName metric(String name) {
        return MetricName.of("kafka.server", "PluginMetrics", name).with("class", className);
    }

    @Override
    public String className() {
        return className;
    }

    /**
     * Runs the plugin's code on this thread. Catch the exceptions that are answers, such as a policy's veto, inside the code: any
     * other one fails the whole {@link PluginTask}.
     *
     * @throws PluginException if the code throws, if it returns too late, or if the task has already failed
     * @throws IllegalStateException if this thread does not belong to a {@link PluginPool}
     */
    public <T> T call(Callable<T> code) {
        PluginTask task = PluginTask.current();
        if (task == null) {
            throw new IllegalStateException("The plugin " + className + " must not be called on thread "
                    + Thread.currentThread().getName());
        }
        long startNs = time.nanoseconds();
        task.onCall(this, startNs);
        T result = null;
        try {
            result = code.call();
        } catch (Throwable thrown) { // Plugins in Scala throw undeclared exceptions, and errors for missing methods.
            if (thrown instanceof VirtualMachineError) {
                Failures.triage(thrown);
            }
            String advice = thrown instanceof NoClassDefFoundError
                    ? ". Put the jars that it needs in libs/ or on CLASSPATH"
                    : "";
            PluginException failure =
                    new PluginException("The plugin " + className + " failed: " + thrown + advice, thrown);
            if (task.fail(failure)) {
                report(failure, task.isLogged());
            }
        }
        long durationNs = time.nanoseconds() - startNs;
        calls.record(durationNs);
        task.onReturn(durationNs);
        long durationMs = TimeUnit.NANOSECONDS.toMillis(durationNs);
        String omitted = slowMs > 0 && durationMs > slowMs && task.isLogged() ? lines.admit() : null;
        if (omitted != null) {
            SLOW.warn("Slow call of the plugin {}: {} ms{}", className, durationMs, omitted);
        }
        return result;
    }

    @Override
    public void report(PluginException failure, boolean isLogged) {
        failures.mark();
        String omitted = isLogged ? lines.admit() : null;
        if (omitted != null) {
            LOG.error("{}{}", failure.getMessage(), omitted, failure.getCause());
        }
    }
}
