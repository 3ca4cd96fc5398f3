/**
 * Applies the controller's LeaderAndIsr and StopReplica requests, also to replicas whose logs are damaged
 * or on a stalled disk.
 */
@NullMarked
package io.barnabas.server.replica.roles;

import org.jspecify.annotations.NullMarked;
