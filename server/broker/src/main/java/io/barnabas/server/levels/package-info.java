/**
 * The levels of the features that need every broker of a cluster (KIP-584). They are not in {@code /feature}, because Apache's
 * brokers with ZooKeeper exit when they find one there.
 */
@NullMarked
package io.barnabas.server.levels;

import org.jspecify.annotations.NullMarked;
