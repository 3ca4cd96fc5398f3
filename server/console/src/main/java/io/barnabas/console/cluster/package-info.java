/** Reads the console's data from the brokers of the cluster with Kafka's protocol. */
package io.barnabas.console.cluster;
