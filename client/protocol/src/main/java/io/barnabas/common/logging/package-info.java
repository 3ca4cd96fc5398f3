/** The layout of the servers' log files, and the limit on repeated lines. */
@NullMarked
package io.barnabas.common.logging;

import org.jspecify.annotations.NullMarked;
