/**
 * Adapters from the broker's ports to the plugin interfaces of Apache Kafka 3.9. This package loads plugins and gives them their
 * settings. Its sub-packages have one kind of plugin each.
 */
package io.barnabas.plugins;
