/**
 * The transactions of one partition of {@code __transaction_state}: their producers, their partitions, and how they
 * end. Deterministic: log, timers and time are parameters, and a port sends the markers. The code does not know
 * sockets, threads, or the leaders of partitions.
 */
@NullMarked
package io.barnabas.feature.transaction.rules;

import org.jspecify.annotations.NullMarked;
