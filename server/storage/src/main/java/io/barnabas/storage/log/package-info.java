/**
 * The log of a partition, in Apache Kafka 3.9's format on disk. {@link io.barnabas.storage.log.UnifiedLog} is one log, and
 * {@link io.barnabas.storage.log.LogLoader} loads it after a clean or unclean shutdown. The package {@code storage.manager} manages the
 * logs of a broker.
 *
 * <p>It builds on four subpackages: {@code index} (the index files), {@code segment} (a {@code .log} with its indexes),
 * {@code epoch} (which leader wrote which offsets) and {@code checkpoint} (the small text files). They do not depend on this
 * package.
 *
 * <p>The code does not use sockets, requests, replicas or ZooKeeper. The clock and the scheduler for periodic work are passed in.
 */
@NullMarked
package io.barnabas.storage.log;

import org.jspecify.annotations.NullMarked;
