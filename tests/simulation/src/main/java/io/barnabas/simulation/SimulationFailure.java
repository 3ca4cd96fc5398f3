package io.barnabas.simulation;

import io.barnabas.simulation.invariant.InvariantViolation;

/**
 * A run has violated an invariant. The message names it, shows the events before it, and says how to repeat the run.
 */
public final class SimulationFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param arguments the arguments of scripts/simulate that repeat the run */
    SimulationFailure(long seed, String arguments, SimulatedCluster cluster, RuntimeException cause) {
        super(
                "seed " + seed + ": " + cause.getMessage() + "\n\nThe last of what happened:\n"
                        + cluster.queue().recent() + "\n\nTo see it again: scripts/simulate " + arguments,
                cause);
    }

    /** The rule that was broken: the simple name of its class, or of the exception for anything else. */
    public String invariant() {
        return getCause() instanceof InvariantViolation violation
                ? violation.invariant()
                : getCause().getClass().getSimpleName();
    }
}
