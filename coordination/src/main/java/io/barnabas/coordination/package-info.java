/**
 * The ports through which the broker uses the cluster's shared state, starting with
 * {@link io.barnabas.coordination.ClusterCoordination}. The packages below implement them.
 */
@NullMarked
package io.barnabas.coordination;

import org.jspecify.annotations.NullMarked;
