/** Detects dead brokers by refused connections and removes their registrations. */
@NullMarked
package io.barnabas.coordination.failure;

import org.jspecify.annotations.NullMarked;
