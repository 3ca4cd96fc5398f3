package io.barnabas.feature.transaction.rules;

import io.barnabas.common.protocol.Errors;

/**
 * The id and epoch with which a producer continues: the result of an {@link InitProducerIdRequest} or an {@link EndTransactionRequest}.
 *
 * @param error NONE when the producer has its id
 * @param producer its id and epoch; NONE with an error
 * @param needsProducerId nothing was decided: ask again with a fresh id
 */
public record ProducerEpochResult(Errors error, ProducerIdAndEpoch producer, boolean needsProducerId) {
    static ProducerEpochResult of(ProducerIdAndEpoch producer) {
        return new ProducerEpochResult(Errors.NONE, producer, false);
    }

    /** The result of a request that is refused. */
    public static ProducerEpochResult failed(Errors error) {
        return new ProducerEpochResult(error, ProducerIdAndEpoch.NONE, false);
    }

    static ProducerEpochResult withoutProducerId() {
        return new ProducerEpochResult(Errors.NONE, ProducerIdAndEpoch.NONE, true);
    }
}
