package io.barnabas.clients.admin;

/** Submits the follow-up calls of a call. All of them share its deadline. */
interface Submission {
    /** Submits a call to the loop, with the deadline of the whole operation. */
    void submit(AdminCall call, long deadlineMs);

    long nowMs();
}
