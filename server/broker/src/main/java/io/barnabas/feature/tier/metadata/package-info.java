/** Reads and writes {@code __remote_log_metadata}, which lists the remote segments of the whole cluster. */
@NullMarked
package io.barnabas.feature.tier.metadata;

import org.jspecify.annotations.NullMarked;
