/** What tiered storage (KIP-405) keeps outside the log directories: remote segments, their metadata, and the stores that hold them. */
@NullMarked
package io.barnabas.storage.tier;

import org.jspecify.annotations.NullMarked;
