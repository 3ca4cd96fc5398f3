/**
 * The broker process: its main method, command line and identity, and {@link io.barnabas.server.KafkaServer}, which creates and
 * connects all components. Only this package names the features. The rules of the protocol, the log and the cluster are in other packages.
 */
package io.barnabas.server;
