/**
 * The three index files of each segment: {@code .index} (offset to position), {@code .timeindex} (time stamp to offset)
 * and {@code .txnindex} (aborted transactions). Their format is identical to Apache Kafka's.
 *
 * <p>An index can always be rebuilt from its {@code .log} file. The code here reads no segments. No file
 * descriptor stays open between two calls.
 */
@NullMarked
package io.barnabas.storage.log.index;

import org.jspecify.annotations.NullMarked;
