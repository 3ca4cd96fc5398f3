package com.example.plugins;

import kafka.metrics.KafkaMetricsReporter;
import kafka.utils.VerifiableProperties;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;

/** Prints each call, and metrics of the kinds that Cruise Control reads. */
public final class ExampleYammerReporter
        implements KafkaMetricsReporter, ExampleYammerReporterMBean, ClusterResourceListener {
    private final Watch watch = new Watch("yammer");

    @Override
    public void init(VerifiableProperties settings) {
        watch.print("init " + settings.getInt("broker.id"));
        YammerWatch.start(watch, "BytesInPerSec", "Size", "TotalTimeMs", "TopicChangeRateAndTimeMs");
    }

    @Override
    public void onUpdate(ClusterResource cluster) {
        watch.print("onUpdate " + cluster.clusterId());
    }

    @Override
    public void startReporter(long intervalS) {
        watch.print("startReporter " + intervalS);
    }

    @Override
    public void stopReporter() {
        watch.close();
    }

    @Override
    public String getMBeanName() {
        return "com.example:type=Reporter";
    }
}
