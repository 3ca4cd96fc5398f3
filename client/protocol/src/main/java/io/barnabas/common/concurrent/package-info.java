/** Threads, pools, the event loop and the rules for them, and the helpers for futures and retries. */
@NullMarked
package io.barnabas.common.concurrent;

import org.jspecify.annotations.NullMarked;
