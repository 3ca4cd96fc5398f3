/**
 * Tiered storage (KIP-405): copies rolled segments to a remote store, and expires them.
 *
 * <p>{@code reads} reads them back, {@code metadata} lists them, {@code store} calls the store, and {@code rules} has
 * the deterministic decisions.
 */
@NullMarked
package io.barnabas.feature.tier;

import org.jspecify.annotations.NullMarked;
