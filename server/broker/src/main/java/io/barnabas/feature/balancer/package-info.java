/**
 * Runs the balancer on one elected broker. It measures the cluster, has {@link io.barnabas.feature.balancer.rules.Planner} plan, and carries the
 * plan out with the requests and settings that an operator would use. All of it runs on one thread, and never blocks it.
 */
@NullMarked
package io.barnabas.feature.balancer;

import org.jspecify.annotations.NullMarked;
