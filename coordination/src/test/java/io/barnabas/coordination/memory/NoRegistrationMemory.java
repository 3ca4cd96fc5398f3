package io.barnabas.coordination.memory;

import io.barnabas.coordination.RegistrationMemory;
import java.util.OptionalLong;

/** Remembers nothing. */
public final class NoRegistrationMemory implements RegistrationMemory {
    @Override
    public OptionalLong lastBrokerEpoch() {
        return OptionalLong.empty();
    }

    @Override
    public void remember(long brokerEpoch) {
        // There is nowhere to keep it.
    }

    @Override
    public long progress() {
        return 0;
    }

    @Override
    public void rememberProgress(long count) {
        // There is nowhere to keep it.
    }
}
