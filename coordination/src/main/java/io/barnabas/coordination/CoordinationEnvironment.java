package io.barnabas.coordination;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.metrics.Metrics;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/**
 * The clock, the random numbers and other outside services of the coordination. A simulation provides deterministic
 * ones.
 *
 * @param time wall clock for time stamps in the store
 * @param random a number from 0 to (argument - 1), where a topic's replicas begin
 * @param uuids fresh ids of clusters and topics
 * @param probe whether a broker's address answers
 * @param memory the last registration of this broker
 * @param threads run background and delayed tasks
 * @param metrics gets the values of the controller, and the age of stored state
 */
public record CoordinationEnvironment(
        Time time,
        IntUnaryOperator random,
        Supplier<Uuid> uuids,
        BrokerProbe probe,
        RegistrationMemory memory,
        CoordinationThreads threads,
        Metrics metrics) {}
