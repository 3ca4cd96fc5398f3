/**
 * All logs of a broker. {@link io.barnabas.storage.manager.LogManager} keeps the log directories and their checkpoints, and loads,
 * creates, moves and deletes logs. Encryption and erasure reach what lies outside the open logs through two ports:
 * {@link io.barnabas.storage.manager.LogKeys} and {@link io.barnabas.storage.manager.LogCopies}.
 */
@NullMarked
package io.barnabas.storage.manager;

import org.jspecify.annotations.NullMarked;
