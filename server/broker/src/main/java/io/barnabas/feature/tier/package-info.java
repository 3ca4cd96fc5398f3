/** Tiered storage (KIP-405): copies rolled segments to a remote store, expires them, and reads them back. */
@NullMarked
package io.barnabas.feature.tier;

import org.jspecify.annotations.NullMarked;
