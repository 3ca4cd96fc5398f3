package io.barnabas.simulation;

/**
 * The faults of a run. A defect that needs a rare fault shows in few seeds, and any change of the product chooses other ones. With only
 * that fault, it shows in most seeds.
 */
enum Focus {
    ALL,
    /** Only the broker that stays away during a compaction. */
    ABSENCE,
    APPEND_ERRORS,
    /** The other brokers die, and the last one loses power. */
    LAST_REPLICA,
    LATE_REQUESTS,
    /** Only the faults of {@link TierCast}, which include crashes and replaced disks. */
    TIER
}
