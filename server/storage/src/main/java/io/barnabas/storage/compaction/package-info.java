/**
 * The rules of compaction: the map of the newest offset of every key, aborted transactions, and rewritten batches. It
 * is deterministic: memory, time and the hash's key are passed in. So the simulation compacts its logs with the same
 * rules. {@code io.barnabas.storage.log.cleaner} has the files and threads.
 */
@NullMarked
package io.barnabas.storage.compaction;

import org.jspecify.annotations.NullMarked;
