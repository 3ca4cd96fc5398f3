package io.barnabas.diagnosis;

import io.barnabas.common.message.DescribeProblemsResponseData.DescribedProblem;

/**
 * The kinds of problems that the doctor and the console show for brokers. The name of a constant identifies the problem in a
 * DescribeProblems response, so it must not change once it is released. The title is only for people, and may be reworded.
 */
public enum ProblemKind {
    EXPIRED_CERTIFICATES("Expired certificates"),
    EXPIRING_CERTIFICATES("Certificates that expire soon"),
    NO_ZOOKEEPER("No usable ZooKeeper"),
    BROKEN_LINKS("Broken links"),
    WRONG_CLOCK("Retention waits for the clock"),
    FAILED_DIRECTORIES("Failed log directories"),
    HANGING_DIRECTORIES("Hanging log directories"),
    FULL_DIRECTORIES("Full log directories"),
    NO_ROOM_FOR_COMPACTION("Logs without room for compaction"),
    MISSING_SEGMENTS("Replicas with missing segments"),
    FAILED_LOADS("Logs that a coordinator cannot load"),
    WITHHELD_LOGS("Logs that are older than an erasure"),
    ERASING_LOGS("Logs that are not served until their erasure ends"),
    FAILED_KEY_CHECK("Failed check of the master key"),
    POSTPONED_LOGS("Postponed logs"),
    OTHER_TOPIC_ID("Logs with another topic id"),
    OFFLINE_REPLICAS("Offline replicas"),
    STALLED_LEADERS("Leaders that cannot commit"),
    STUCK_FOLLOWERS("Followers that make no progress"),
    HELD_TOMBSTONES("Compacted logs that hold tombstones"),
    BLOCKED_DELETIONS("Topic deletions that the controller cannot finish"),
    LATE_TRANSACTIONS("Partitions with a hanging transaction"),
    UNKNOWN_TOPICS("Logs of unknown topics"),
    STRAY_LOGS("Stray logs"),
    OLD_ZOOKEEPER("Start with an old copy of ZooKeeper's data"),
    UNCONFIRMED_SETTINGS("Logs with unconfirmed settings"),
    FULL_HEAP("Refusals for lack of heap"),
    UNPROTECTED_TRANSACTIONS("Transactions without protection"),
    TIER_BROKER("Problems of tiered storage"),
    TIER_STALLED_COPYING("Stalled copying to tiered storage"),
    TIER_REPLICAS("Problems of tiered replicas"),
    TIER_FOREIGN_SEGMENTS("Partitions with foreign remote segments"),
    TIER_UNKNOWN_TOPICS("Remote segments of unknown topics");

    private final String title;

    ProblemKind(String title) {
        this.title = title;
    }

    /** Creates a problem of this kind that has no cases yet. */
    public DescribedProblem newProblem() {
        return new DescribedProblem().setKind(name()).setTitle(title);
    }

    public boolean matches(DescribedProblem problem) {
        return name().equals(problem.kind());
    }
}
