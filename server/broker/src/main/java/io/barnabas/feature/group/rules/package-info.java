/**
 * Consumer groups and their committed offsets. The classic group protocol is in {@code classic}. Deterministic:
 * records, timers, time and new member ids are parameters. The code does not know sockets, threads, logs of partitions
 * or authorization.
 */
@NullMarked
package io.barnabas.feature.group.rules;

import org.jspecify.annotations.NullMarked;
