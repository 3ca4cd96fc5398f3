/**
 * The consumer: subscriptions, positions, fetching and commits. Group membership is in {@code group}, assignment in
 * {@code assignor}. {@link io.barnabas.clients.consumer.ConsumerCoordinator} connects them to topics and offsets. One
 * lock ({@link io.barnabas.clients.consumer.ConsumerLock}) guards everything.
 */
package io.barnabas.clients.consumer;
