package io.barnabas.tests.architecture;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.barnabas.common.metrics.Metric;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The map of a {@link Metrics} that remembers every metric, and the lines of code that have registered them. A line that has not
 * run yet stands for a metric that the reference would miss.
 */
@SuppressWarnings("serial")
final class MetricsRecorder extends ConcurrentHashMap<MetricName, Metric> {
    /** All metrics so far, also those that have been removed. */
    final Map<MetricName, Metric> seen = new ConcurrentHashMap<>();

    private final Set<String> linesNotRun = ConcurrentHashMap.newKeySet();

    MetricsRecorder() {
        Set<JavaCodeUnit> visited = new HashSet<>();
        for (JavaMethod method : ProductClasses.ALL.get(Metrics.class).getMethods()) {
            if (takesName(method) && !Set.of("get", "remove").contains(method.getName())) {
                addCallers(method, visited);
            }
        }
    }

    /** Also follows the private methods that register a metric for a name that they are given. */
    private void addCallers(JavaCodeUnit target, Set<JavaCodeUnit> visited) {
        for (JavaAccess<?> call : target.getAccessesToSelf()) {
            JavaCodeUnit caller = call.getOrigin();
            // The metrics of a ZooKeeper server have ZooKeeper's names.
            if (caller.getOwner().isEquivalentTo(Metrics.class)
                    || caller.getOwner().getName().contains("RecordedMetrics")) {
                continue;
            }
            linesNotRun.add(caller.getOwner().getName() + ":" + call.getLineNumber());
            boolean isHelper = caller.isMethod() && caller.getModifiers().contains(JavaModifier.PRIVATE);
            if (isHelper && takesName(caller) && visited.add(caller)) {
                addCallers(caller, visited);
            }
        }
    }

    private static boolean takesName(JavaCodeUnit method) {
        return method.getRawParameterTypes().stream()
                .map(JavaClass::getSimpleName)
                .anyMatch(Set.of("String", "MetricName")::contains);
    }

    @Override
    public Metric put(MetricName name, Metric metric) {
        record(name, metric);
        return super.put(name, metric);
    }

    @Override
    public Metric computeIfAbsent(MetricName name, Function<? super MetricName, ? extends Metric> create) {
        Metric metric = super.computeIfAbsent(name, create);
        record(name, metric);
        return metric;
    }

    private void record(MetricName name, Metric metric) {
        seen.put(name, metric);
        StackWalker.getInstance().forEach(at -> linesNotRun.remove(at.getClassName() + ":" + at.getLineNumber()));
    }

    Set<String> linesNotRun() {
        return new TreeSet<>(linesNotRun);
    }
}
