package com.example.plugins;

import kafka.metrics.KafkaMetricsReporterMBean;

/** JMX finds the interface of an MBean by its name. */
public interface ExampleYammerReporterMBean extends KafkaMetricsReporterMBean {}
