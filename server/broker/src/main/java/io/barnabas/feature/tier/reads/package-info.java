/** Reads remote segments for consumers and followers, through caches of chunks and indexes. */
@NullMarked
package io.barnabas.feature.tier.reads;

import org.jspecify.annotations.NullMarked;
