package io.barnabas.common.search;

/** Whether a consumer with {@code read_committed} gets a message, and why not. */
public enum CommitState {
    /** Also a message outside of transactions. */
    COMMITTED("", ""),
    ABORTED("aborted", "Its transaction was aborted, so consumers with read_committed never get this message."),
    OPEN("open", "Its transaction is open, and can still be aborted. Consumers with read_committed wait for its end."),
    /** Committed or outside of transactions, but not below the last stable offset. */
    BEHIND_OPEN(
            "behind open",
            "An earlier transaction in this partition is open. Consumers with read_committed get this message after its end."),
    /** The marker that ends the transaction is damaged, or too far ahead. */
    UNKNOWN("maybe aborted", "The console could not find the end of its transaction, which may have been aborted.");

    private final String label;
    private final String explanation;

    CommitState(String label, String explanation) {
        this.label = label;
        this.explanation = explanation;
    }

    /** The mark in lists and downloads; empty for a committed message. */
    public String label() {
        return label;
    }

    /** Whole sentences; empty for a committed message. */
    public String explanation() {
        return explanation;
    }
}
