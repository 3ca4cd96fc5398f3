/** Reads the znodes of a stopped cluster for {@code kafka-kraft-export.sh}, and marks them as exported. */
@NullMarked
package io.barnabas.coordination.export;

import org.jspecify.annotations.NullMarked;
