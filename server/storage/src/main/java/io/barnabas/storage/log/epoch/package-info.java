/** Tracks the start offset of each leader epoch of a log (KIP-101), in memory and in the leader epoch checkpoint. */
@NullMarked
package io.barnabas.storage.log.epoch;

import org.jspecify.annotations.NullMarked;
