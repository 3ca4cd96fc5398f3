package io.barnabas.clients.consumer;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import java.util.Map;

/** A broker has not confirmed acknowledgements. Their records may be delivered again. The consumer stays usable. */
public final class AcknowledgementFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    AcknowledgementFailedException(Map<TopicPartition, Errors> errors) {
        super("Acknowledgements were not confirmed, so their records may be delivered again: " + errors);
    }
}
