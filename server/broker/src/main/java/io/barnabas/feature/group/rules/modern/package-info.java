/**
 * What Kafka 4's groups have in common: the broker assigns the partitions, and members only send heartbeats.
 *
 * <p>A change of the members, their subscriptions or the topics raises the <em>group epoch</em>. The coordinator then computes the
 * <em>target assignment</em> of that epoch in the background. Each member moves towards its target with its own heartbeats, and
 * gets the target's epoch as its <em>member epoch</em>. Events only return records: all state comes from their replay.
 */
@NullMarked
package io.barnabas.feature.group.rules.modern;

import org.jspecify.annotations.NullMarked;
