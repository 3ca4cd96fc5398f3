package io.barnabas.storage.producer;

/**
 * Permits a producer to begin a transaction in a partition after one verification by its coordinator (KIP-890). Guards are
 * compared by identity. The log drops a guard permanently at a marker or at the transaction's first batch. So a verification that
 * started before an abort cannot open a transaction after it.
 */
public final class VerificationGuard {
    /**
     * The guard that begins no transaction. It is for a batch that was not verified because its transaction was open, which it must still
     * be.
     */
    public static final VerificationGuard ALREADY_OPEN = new VerificationGuard();

    /** The guard of a marker of transaction version 2. The marker may end only a transaction of an older epoch (KIP-1228). */
    public static final VerificationGuard RAISES_EPOCH = new VerificationGuard();

    VerificationGuard() {}
}
