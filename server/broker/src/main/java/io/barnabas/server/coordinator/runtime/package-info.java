/**
 * Runs the shards of the coordinators on the partitions of their topics: loading, appending, timers and requests to all
 * shards. The rules are in {@code io.barnabas.coordinator.common} and in the features.
 */
package io.barnabas.server.coordinator.runtime;
