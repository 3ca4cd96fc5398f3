package io.barnabas.partition.share;

/** One verdict for a range of offsets. */
public record Acknowledgement(long from, long to, AcknowledgeType type) {}
