/** The event loop, the helpers for futures and the backoff that all modules share. */
@NullMarked
package io.barnabas.common.concurrent;

import org.jspecify.annotations.NullMarked;
