/**
 * The partitions that this broker hosts, the order of their changes, and the requests that wait for them.
 *
 * <p>{@link io.barnabas.server.replica.ReplicaManager} is the entry point. Each partition's changes run one at a time
 * through its {@link io.barnabas.server.replica.PartitionOwner}, on the calling thread if the partition is idle. This
 * package creates no threads: timers and executors are passed in. Requests are decoded and answered in {@code
 * io.barnabas.server.handler}. The rules of one partition are in {@code io.barnabas.partition}.
 */
@NullMarked
package io.barnabas.server.replica;

import org.jspecify.annotations.NullMarked;
