/**
 * The balancer's planner: a {@link io.barnabas.feature.balancer.rules.Snapshot} goes in, and moves with reasons come out. It is
 * deterministic: no clock, thread, random number or I/O.
 */
@NullMarked
package io.barnabas.feature.balancer.rules;

import org.jspecify.annotations.NullMarked;
