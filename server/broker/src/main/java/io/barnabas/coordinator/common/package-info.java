/**
 * The common part of the group, share and transaction coordinators: an event produces records for a partition of the coordinator's topic.
 * They are appended and replayed, and the client gets its response when they are committed. Deterministic: log, timers and time are
 * parameters. The code does not know groups, transactions, sockets or threads.
 */
@NullMarked
package io.barnabas.coordinator.common;

import org.jspecify.annotations.NullMarked;
