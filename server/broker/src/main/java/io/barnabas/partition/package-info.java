/**
 * One partition as its broker sees it: its role (leader, follower, offline), its replicas and its high watermark.
 *
 * <p>Deterministic: the code has no threads, clocks, files or sockets. The log is a {@link
 * io.barnabas.storage.log.PartitionLog} and the time a supplier. One writer at a time changes a partition (see {@code
 * io.barnabas.server.replica.hosted.PartitionOwner}). Every thread may read its state and offsets.
 */
@NullMarked
package io.barnabas.partition;

import org.jspecify.annotations.NullMarked;
