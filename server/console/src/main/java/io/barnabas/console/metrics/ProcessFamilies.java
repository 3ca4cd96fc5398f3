package io.barnabas.console.metrics;

import com.sun.management.UnixOperatingSystemMXBean;
import io.barnabas.console.metrics.MetricFamily.Type;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/** The JVM and its process, under the names of Prometheus' Java client. */
final class ProcessFamilies {
    private static final double MS_PER_S = 1_000;
    private static final double NS_PER_S = TimeUnit.SECONDS.toNanos(1);

    private final List<MetricFamily<?>> families = new ArrayList<>();

    private ProcessFamilies() {}

    static List<MetricFamily<?>> all() {
        ProcessFamilies made = new ProcessFamilies();
        made.addMemory();
        made.addBuffers();
        made.addCollections();
        made.addThreadsAndClasses();
        made.addProcess();
        return made.families;
    }

    private void addMemory() {
        Map<String, MemoryUsage> areas = Map.of(
                "heap", ManagementFactory.getMemoryMXBean().getHeapMemoryUsage(),
                "nonheap", ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage());
        addUsage("jvm_memory_", "area", areas);
        Map<String, MemoryUsage> pools = new TreeMap<>();
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            pools.put(pool.getName(), pool.getUsage());
        }
        addUsage("jvm_memory_pool_", "pool", pools);
    }

    private void addUsage(String prefix, String label, Map<String, MemoryUsage> usages) {
        addUsage(prefix + "used_bytes", "Bytes in use", label, usages, MemoryUsage::getUsed);
        addUsage(prefix + "committed_bytes", "Bytes taken from the system", label, usages, MemoryUsage::getCommitted);
        addUsage(prefix + "max_bytes", "Limit in bytes, or -1", label, usages, MemoryUsage::getMax);
        addUsage(prefix + "init_bytes", "Bytes at the start", label, usages, MemoryUsage::getInit);
    }

    private void addUsage(
            String name,
            String help,
            String label,
            Map<String, MemoryUsage> usages,
            ToLongFunction<MemoryUsage> value) {
        families.add(
                new MetricFamily<>(name, Type.GAUGE, help, List.copyOf(usages.entrySet()), (usage, out) -> out.sample()
                        .label(label, usage.getKey())
                        .value(value.applyAsLong(usage.getValue()))));
    }

    private void addBuffers() {
        List<BufferPoolMXBean> pools = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class);
        families.add(new MetricFamily<>(
                "jvm_buffer_pool_used_bytes",
                Type.GAUGE,
                "Bytes in use outside the heap",
                pools,
                (pool, out) -> out.sample().label("pool", pool.getName()).value(pool.getMemoryUsed())));
    }

    private void addCollections() {
        families.add(new MetricFamily<>(
                "jvm_gc_collection_seconds",
                Type.SUMMARY,
                "Time of garbage collections",
                ManagementFactory.getGarbageCollectorMXBeans(),
                ProcessFamilies::writeCollections));
    }

    private static void writeCollections(GarbageCollectorMXBean collector, SampleBuffer out) {
        out.sample("_sum").label("gc", collector.getName()).value(collector.getCollectionTime() / MS_PER_S);
        out.sample("_count").label("gc", collector.getName()).value(collector.getCollectionCount());
    }

    private void addThreadsAndClasses() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        ClassLoadingMXBean classes = ManagementFactory.getClassLoadingMXBean();
        families.add(MetricFamily.single("jvm_threads_current", Type.GAUGE, "Threads", threads::getThreadCount));
        families.add(
                MetricFamily.single("jvm_threads_daemon", Type.GAUGE, "Daemon threads", threads::getDaemonThreadCount));
        families.add(MetricFamily.single(
                "jvm_threads_peak", Type.GAUGE, "Most threads at one time", threads::getPeakThreadCount));
        families.add(MetricFamily.single(
                "jvm_classes_currently_loaded", Type.GAUGE, "Loaded classes", classes::getLoadedClassCount));
    }

    private void addProcess() {
        double startSeconds = ManagementFactory.getRuntimeMXBean().getStartTime() / MS_PER_S;
        families.add(MetricFamily.single(
                "process_start_time_seconds",
                Type.GAUGE,
                "Start of the process, in seconds since 1970",
                () -> startSeconds));
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
            families.add(MetricFamily.single(
                    "process_cpu_seconds_total",
                    Type.COUNTER,
                    "CPU time of the process",
                    () -> system.getProcessCpuTime() / NS_PER_S));
            families.add(MetricFamily.single(
                    "process_open_fds", Type.GAUGE, "Open files and sockets", system::getOpenFileDescriptorCount));
            families.add(MetricFamily.single(
                    "process_max_fds",
                    Type.GAUGE,
                    "Limit of open files and sockets",
                    system::getMaxFileDescriptorCount));
        }
    }
}
