/**
 * The log cleaner. It finds the dirtiest compacted logs and rewrites their segments without obsolete records, while the
 * logs are in use. {@code io.barnabas.storage.compaction} decides which records stay. {@link
 * io.barnabas.storage.log.SegmentReplacement} replaces the segments. Clocks and threads are passed in.
 */
@NullMarked
package io.barnabas.storage.log.cleaner;

import org.jspecify.annotations.NullMarked;
