package io.barnabas.plugins.metrics;

import io.barnabas.plugins.PluginConfigs;
import io.barnabas.plugins.PluginLoader;
import io.barnabas.server.config.PluginSetting;
import io.barnabas.server.plugin.PluginHost;
import java.lang.management.ManagementFactory;
import java.util.Properties;
import javax.management.JMException;
import javax.management.ObjectName;
import kafka.metrics.KafkaMetricsReporter;
import kafka.metrics.KafkaMetricsReporterMBean;
import kafka.utils.VerifiableProperties;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the classes of {@code kafka.metrics.reporters}. They read Yammer's registry themselves. */
final class YammerReporters {
    private static final Logger LOG = LoggerFactory.getLogger(YammerReporters.class);

    private YammerReporters() {}

    static void start(PluginHost host, String className) {
        Properties settings = new Properties();
        settings.putAll(PluginConfigs.originals(host));
        String setting = PluginSetting.Kind.YAMMER_REPORTER.key();
        PluginLoader.load(host, setting, className, KafkaMetricsReporter.class, reporter -> {
            reporter.init(new VerifiableProperties(settings));
            if (reporter instanceof KafkaMetricsReporterMBean bean) {
                register(bean);
            }
            if (reporter instanceof ClusterResourceListener listener) {
                listener.onUpdate(new ClusterResource(host.clusterId()));
            }
        });
    }

    /** Registers a reporter's MBean. A failure is only logged, because Apache Kafka also runs a reporter that is not a valid MBean. */
    private static void register(KafkaMetricsReporterMBean bean) {
        try {
            ManagementFactory.getPlatformMBeanServer().registerMBean(bean, new ObjectName(bean.getMBeanName()));
        } catch (JMException e) {
            LOG.warn(
                    "The plugin {} runs, but is not shown in JMX",
                    bean.getClass().getName(),
                    e);
        }
    }
}
