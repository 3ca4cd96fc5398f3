/**
 * The partitions that this broker hosts. {@link io.barnabas.server.replica.ReplicaManager} is the entry point, and
 * connects the subpackages.
 *
 * <p>{@code hosted} has a partition with its owner, {@code append} the path of Produce requests, {@code reads} the
 * fetches, {@code roles} the controller's requests, and {@code logs} the access to the log directories. All of them
 * build on {@code hosted}, which builds on {@code waiting} and {@code traffic}.
 *
 * <p>These packages create no threads: timers and executors are passed in. Requests are decoded and answered in {@code
 * io.barnabas.server.handler}. The rules of one partition are in {@code io.barnabas.partition}.
 */
@NullMarked
package io.barnabas.server.replica;

import org.jspecify.annotations.NullMarked;
