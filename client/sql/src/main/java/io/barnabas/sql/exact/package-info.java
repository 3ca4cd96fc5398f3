/** Arithmetic and casts that fail where Flink's own would wrap around or give NULL. */
@NullMarked
package io.barnabas.sql.exact;

import org.jspecify.annotations.NullMarked;
