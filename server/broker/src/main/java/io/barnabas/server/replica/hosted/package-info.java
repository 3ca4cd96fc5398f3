/**
 * A hosted partition, with its waiting requests and the heap of its producer state.
 *
 * <p>Each partition's changes run one at a time through its {@link io.barnabas.server.replica.hosted.PartitionOwner},
 * on the calling thread if the partition is idle.
 */
@NullMarked
package io.barnabas.server.replica.hosted;

import org.jspecify.annotations.NullMarked;
