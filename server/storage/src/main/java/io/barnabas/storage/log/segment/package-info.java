/**
 * The segments of a log. A segment is a {@code .log} file of record batches with its indexes. This package names, appends to,
 * searches, truncates and recovers segments, and keeps them sorted.
 *
 * <p>The log decides which offsets may be read, who may append, and when a segment is rolled or deleted.
 */
@NullMarked
package io.barnabas.storage.log.segment;

import org.jspecify.annotations.NullMarked;
