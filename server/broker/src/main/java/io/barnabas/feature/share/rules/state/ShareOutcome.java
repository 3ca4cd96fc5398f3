package io.barnabas.feature.share.rules.state;

import io.barnabas.common.protocol.Errors;
import java.util.List;

/**
 * The result of a {@link ShareOperation}.
 *
 * @param state the answer. It has a meaning only if there is no error and the kind of the operation names one
 */
public record ShareOutcome(Errors error, ShareState state) {
    private static final ShareState NO_STATE = new ShareState(0, 0, ShareState.NOT_STARTED, 0, List.of());

    /** A result without a state. */
    public ShareOutcome(Errors error) {
        this(error, NO_STATE);
    }
}
