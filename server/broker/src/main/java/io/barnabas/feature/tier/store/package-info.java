/** The calls of the remote store: their threads and metrics, and the checks that a built-in store is the cluster's. */
@NullMarked
package io.barnabas.feature.tier.store;

import org.jspecify.annotations.NullMarked;
