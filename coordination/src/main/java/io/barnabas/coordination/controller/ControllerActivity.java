package io.barnabas.coordination.controller;

import io.barnabas.controller.ControllerEvent;
import java.util.Map;

/**
 * The current activity of the controller, as Apache Kafka's {@code ControllerState} and {@code ControllerStats} show
 * it.
 */
enum ControllerActivity {
    IDLE(0, ""),
    CONTROLLER_CHANGE(1, "ControllerChange"),
    BROKER_CHANGE(2, "LeaderElection"),
    TOPIC_CHANGE(3, "TopicChange"),
    TOPIC_DELETION(4, "TopicDeletion"),
    REASSIGNMENT(5, "PartitionReassignment"),
    AUTO_LEADER_BALANCE(6, "AutoLeaderBalance"),
    MANUAL_LEADER_BALANCE(7, "ManualLeaderBalance"),
    CONTROLLED_SHUTDOWN(8, "ControlledShutdown"),
    ISR_CHANGE(9, "IsrChange"),
    LEADER_AND_ISR_RESPONSE(10, "LeaderAndIsrResponseReceived"),
    LOG_DIR_CHANGE(11, "LogDirChange"),
    TOPIC_UNCLEAN_ELECTION_ENABLE(14, "TopicUncleanLeaderElectionEnable");

    /** The activity of each type of event. Follow-ups have none, because they belong to the event that they follow. */
    private static final Map<Class<? extends ControllerEvent>, ControllerActivity> BY_EVENT = Map.ofEntries(
            Map.entry(ControllerEvent.Startup.class, CONTROLLER_CHANGE),
            Map.entry(ControllerEvent.BrokerChange.class, BROKER_CHANGE),
            Map.entry(ControllerEvent.TopicChange.class, TOPIC_CHANGE),
            Map.entry(ControllerEvent.PartitionModifications.class, TOPIC_CHANGE),
            Map.entry(ControllerEvent.TopicDeletion.class, TOPIC_DELETION),
            Map.entry(ControllerEvent.StopReplicaResponseReceived.class, TOPIC_DELETION),
            Map.entry(ControllerEvent.ReassignmentsRequested.class, REASSIGNMENT),
            Map.entry(ControllerEvent.LegacyReassignments.class, REASSIGNMENT),
            Map.entry(ControllerEvent.AutoPreferredReplicaLeaderElection.class, AUTO_LEADER_BALANCE),
            Map.entry(ControllerEvent.ReplicaLeaderElection.class, MANUAL_LEADER_BALANCE),
            Map.entry(ControllerEvent.LegacyPreferredElection.class, MANUAL_LEADER_BALANCE),
            Map.entry(ControllerEvent.ControlledShutdown.class, CONTROLLED_SHUTDOWN),
            Map.entry(ControllerEvent.AlterPartitionReceived.class, ISR_CHANGE),
            Map.entry(ControllerEvent.IsrChangeNotification.class, ISR_CHANGE),
            Map.entry(ControllerEvent.LeaderAndIsrResponseReceived.class, LEADER_AND_ISR_RESPONSE),
            Map.entry(ControllerEvent.LogDirEventNotification.class, LOG_DIR_CHANGE),
            Map.entry(ControllerEvent.UncleanLeaderElectionEnabled.class, TOPIC_UNCLEAN_ELECTION_ENABLE));

    private final int id;
    private final String text;

    ControllerActivity(int id, String text) {
        this.id = id;
        this.text = text;
    }

    static ControllerActivity of(ControllerEvent event) {
        return event instanceof ControllerEvent.ResponseOf wrapped
                ? of(wrapped.response())
                : BY_EVENT.getOrDefault(event.getClass(), IDLE);
    }

    /** The value of {@code ControllerState}. */
    int id() {
        return id;
    }

    /** The name of the timer in {@code ControllerStats}. */
    String timerName() {
        return text + "RateAndTimeMs";
    }
}
