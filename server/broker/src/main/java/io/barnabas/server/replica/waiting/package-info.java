/** Requests that wait for changes of partitions, with their time-outs. Apache Kafka calls this the purgatory. */
@NullMarked
package io.barnabas.server.replica.waiting;

import org.jspecify.annotations.NullMarked;
