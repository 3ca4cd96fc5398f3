package io.barnabas.tools.doctor;

/** One check of the doctor. */
interface Step {
    /** A short name for the step. */
    String name();

    /** Whether it can run although an earlier step has failed. */
    default boolean runsAfterFailure() {
        return false;
    }

    /** Whether its failure makes the later steps pointless. */
    default boolean isPrerequisite() {
        return true;
    }

    /** Runs the check. It never throws because of a network or a peer, and takes a few timeouts at most. */
    Finding examine(Examination examination);
}
