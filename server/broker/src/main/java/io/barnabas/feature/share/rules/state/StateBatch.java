package io.barnabas.feature.share.rules.state;

/** Consecutive offsets in one state. Both ends are included. */
public record StateBatch(long firstOffset, long lastOffset, DeliveryState state, short deliveryCount) {}
