/**
 * The cluster's metadata as immutable records: brokers, assignments, leaders and in-sync replicas, configuration
 * entities, blocks of producer ids. This package uses no threads, clocks, randomness, files, sockets or ZooKeeper.
 * {@code io.barnabas.coordination.znode} serializes the records.
 */
@NullMarked
package io.barnabas.metadata;

import org.jspecify.annotations.NullMarked;
