package io.barnabas.controller;

import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.metadata.BrokerRegistration;
import java.util.Set;

/**
 * An action outside the controller that follows from a decision. It runs after the decision is persisted and replayed.
 */
public sealed interface ControllerEffect {
    /** Requests can be sent to this broker from now on. */
    record AddBroker(BrokerRegistration broker) implements ControllerEffect {}

    /** Stop sending requests to this broker. */
    record RemoveBroker(int brokerId) implements ControllerEffect {}

    /** A request to a broker, encoded with that version. */
    record SendRequest(int brokerId, ApiMessage request, short version) implements ControllerEffect {}

    /**
     * Read unclean.leader.election.enable of these topics. Those that allow it come back as {@link
     * ControllerEvent.UncleanLeaderElectionEnabled}.
     */
    record ReadUncleanElectionConfig(Set<String> topics) implements ControllerEffect {}
}
