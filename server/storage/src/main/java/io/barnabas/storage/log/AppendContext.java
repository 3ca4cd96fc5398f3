package io.barnabas.storage.log;

import io.barnabas.storage.producer.VerificationGuard;
import io.barnabas.storage.validation.AppendOrigin;
import org.jspecify.annotations.Nullable;

/**
 * The conditions of a leader's append that do not depend on its records.
 *
 * @param origin the writer of the records
 * @param guard the result of {@link UnifiedLog#startVerification}, for records that begin a transaction which its
 *     coordinator has verified since, or {@link VerificationGuard#ALREADY_OPEN}; null where verification is switched
 *     off
 * @param afterTakeover true while an unknown producer must begin with sequence number 0, because its earlier batches
 *     may still be on their way from the previous leader
 */
public record AppendContext(AppendOrigin origin, @Nullable VerificationGuard guard, boolean afterTakeover) {
    /** The context for records of a producer. */
    public static final AppendContext CLIENT = new AppendContext(AppendOrigin.CLIENT);

    /** The context for records of a producer to a leader that was a follower a moment ago. */
    public static final AppendContext CLIENT_AFTER_TAKEOVER = new AppendContext(AppendOrigin.CLIENT, null, true);

    /** The context for records that continue a producer's open transaction. */
    public static final AppendContext CLIENT_IN_TRANSACTION =
            new AppendContext(AppendOrigin.CLIENT, VerificationGuard.ALREADY_OPEN);

    /** The context for records of a coordinator of this broker. */
    public static final AppendContext COORDINATOR = new AppendContext(AppendOrigin.COORDINATOR);

    /** The context for a marker of transaction version 2. */
    public static final AppendContext MARKER_THAT_RAISES_EPOCH =
            new AppendContext(AppendOrigin.COORDINATOR, VerificationGuard.RAISES_EPOCH);

    /** Creates a context without transaction verification. */
    public AppendContext(AppendOrigin origin) {
        this(origin, null);
    }

    /** Creates a context with the guard of a transaction verification, which may be null. */
    public AppendContext(AppendOrigin origin, @Nullable VerificationGuard guard) {
        this(origin, guard, false);
    }
}
