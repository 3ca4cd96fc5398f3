/** Keeps the cluster's ACLs in the store, in Apache Kafka's format. */
@NullMarked
package io.barnabas.coordination.acl;

import org.jspecify.annotations.NullMarked;
