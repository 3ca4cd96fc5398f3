/**
 * The path of a producer's records, and of transaction markers, to a hosted partition.
 *
 * <p>A {@link io.barnabas.server.replica.append.ProduceOperation} has one append for each partition. Each waits in the
 * {@link io.barnabas.server.replica.append.AppendQueue} of its partition, passes that queue's checks, and is written
 * together with those that came at the same time.
 */
@NullMarked
package io.barnabas.server.replica.append;

import org.jspecify.annotations.NullMarked;
