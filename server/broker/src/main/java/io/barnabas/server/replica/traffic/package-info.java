/** The counters of records, bytes and failed requests for each topic: Apache Kafka's {@code BrokerTopicMetrics}. */
@NullMarked
package io.barnabas.server.replica.traffic;

import org.jspecify.annotations.NullMarked;
