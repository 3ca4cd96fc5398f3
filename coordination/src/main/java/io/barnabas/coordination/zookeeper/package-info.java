/**
 * Implements {@link io.barnabas.coordination.store.MetadataStore} with Apache Curator, and launches ZooKeeper's server and shell. No
 * other package imports Curator or ZooKeeper. It contains no rules about brokers, topics or the controller.
 */
@NullMarked
package io.barnabas.coordination.zookeeper;

import org.jspecify.annotations.NullMarked;
