package io.barnabas.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.metadata.BrokerRegistration;
import java.util.Set;

/**
 * An action outside the controller that follows from a decision. It runs after the decision is persisted and replayed.
 */
public sealed interface ControllerEffect {
    /** Calls the visitor's method for this kind of effect. */
    void accept(Visitor visitor);

    /** Has a method for every effect, so that a forgotten one does not compile. Java 17 has no switch over types. */
    interface Visitor {
        void on(AddBroker effect);

        void on(RemoveBroker effect);

        void on(SendRequest effect);

        void on(ReadUncleanElectionConfig effect);

        void on(CompareLogs effect);
    }

    /** Opens the channel to a broker, so that requests can be sent to it. */
    record AddBroker(BrokerRegistration broker) implements ControllerEffect {
        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    /** Stop sending requests to this broker. */
    record RemoveBroker(int brokerId) implements ControllerEffect {
        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    /** A request to a broker, encoded with that version. */
    record SendRequest(int brokerId, ApiMessage request, short version) implements ControllerEffect {
        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    /** Requests the log ends of these partitions from their candidates. The answers come back as {@link ControllerEvent.LogsReported}. */
    record CompareLogs(Set<TopicPartition> partitions) implements ControllerEffect {
        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }

    /**
     * Read unclean.leader.election.enable of these topics. Those that allow it come back as {@link
     * ControllerEvent.UncleanLeaderElectionEnabled}.
     */
    record ReadUncleanElectionConfig(Set<String> topics) implements ControllerEffect {
        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }
    }
}
