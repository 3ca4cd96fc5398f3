/**
 * Implements {@link io.barnabas.coordination.store.MetadataStore} with ZooKeeper, and launches ZooKeeper's server and shell. No
 * other package imports ZooKeeper. It contains no rules about brokers, topics or the controller.
 */
package io.barnabas.coordination.zookeeper;
