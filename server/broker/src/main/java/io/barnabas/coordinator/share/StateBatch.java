package io.barnabas.coordinator.share;

/** Consecutive offsets in one state. Both ends are included. */
public record StateBatch(long firstOffset, long lastOffset, DeliveryState state, short deliveryCount) {}
