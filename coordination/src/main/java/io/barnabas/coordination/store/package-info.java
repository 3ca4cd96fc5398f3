/**
 * The store that holds the cluster's state: a tree of versioned nodes with transactions, watches and sessions. ZooKeeper
 * and memory implement {@link io.barnabas.coordination.store.MetadataStore}.
 */
@NullMarked
package io.barnabas.coordination.store;

import org.jspecify.annotations.NullMarked;
