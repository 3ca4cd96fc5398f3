package io.barnabas.coordination.broker;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.RegistrationMemory;
import io.barnabas.coordination.failure.SocketBrokerProbe;
import java.util.concurrent.ThreadLocalRandom;

/** Creates the environment of a real broker: this machine's random numbers, network and threads. */
public final class SystemEnvironment {
    private SystemEnvironment() {}

    /**
     * Returns a new environment.
     *
     * @param memory the last registration of this broker
     * @param metrics gets the values of the controller
     */
    public static CoordinationEnvironment create(Time time, RegistrationMemory memory, Metrics metrics) {
        return new CoordinationEnvironment(
                time,
                bound -> ThreadLocalRandom.current().nextInt(bound),
                Uuid::randomUuid,
                new SocketBrokerProbe(),
                memory,
                new SystemThreads(),
                metrics);
    }
}
