/** Tells whether a broker may be stopped, and keeps the lease and the progress of {@code kafka-rolling-restart.sh}. */
@NullMarked
package io.barnabas.feature.restart;

import org.jspecify.annotations.NullMarked;
