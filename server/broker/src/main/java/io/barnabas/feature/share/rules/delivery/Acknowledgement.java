package io.barnabas.feature.share.rules.delivery;

/** One verdict for a range of offsets. */
public record Acknowledgement(long from, long to, AcknowledgeType type) {}
