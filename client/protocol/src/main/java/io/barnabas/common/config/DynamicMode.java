package io.barnabas.common.config;

/** Defines whether a setting can change while the broker runs (KIP-226). */
public enum DynamicMode {
    /** The setting changes only with a restart. */
    READ_ONLY,
    /** The setting can be changed for one broker at a time. */
    PER_BROKER,
    /** The setting can be changed for one broker, or for all of them as the cluster's default. */
    CLUSTER_WIDE
}
