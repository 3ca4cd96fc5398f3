package io.barnabas.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.UncleanStart;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests which min.insync.replicas counts for the eligible replicas, and what follows when it changes. */
class MinIsrSettingsTest extends EligibleReplicasFixture {
    private void noticeTheChange() {
        transcript.on(new ControllerEvent.MinIsrChanged(List.of(T0), new MinIsrSettings(transcript.configs)));
    }

    @Test
    void shouldUseTheDefaultOfTheLeader() {
        defaults.put(1, 1);
        begin();
        stop(3, 2);
        assertEquals("leader=1 isr=[1]", state());
        stop(1);

        startUnclean(1);

        assertEquals("leader=1 isr=[1]", state(), "with a minimum of 1 nobody waits");
    }

    @Test
    void shouldUseTheDynamicDefaultOfTheLeader() {
        transcript.configs.put(ConfigEntity.defaultBroker(), new MinIsrSettings.Setting(1, 0));
        transcript.configs.put(ConfigEntity.broker(1), new MinIsrSettings.Setting(5, 0));
        begin();

        stop(3);

        assertEquals("leader=1 isr=[1, 2] eligible=[3] unverified=[]", state());
    }

    @Test
    void shouldForgetEligibleReplicasWhenTheMinimumIsLowered() {
        begin();
        stop(3, 2);

        setOnTopic(1, 0);
        noticeTheChange();

        assertEquals("leader=1 isr=[1]", state());
    }

    @Test
    void shouldNotElectAnEmptyReplicaBecauseTheMinimumIsLoweredWhileThereIsNoLeader() {
        begin();
        stop(3, 2, 1);

        setOnTopic(1, 0);
        noticeTheChange();
        startUnclean(1);

        assertEquals("leader=-1 isr=[1] eligible=[2] unverified=[1]", state());
        startClean(2);
        assertEquals("leader=2 isr=[2]", state());
    }

    @Test
    void shouldNotElectAnEligibleReplicaIfTheLeaderDiesBeforeALowerMinimumIsNoticed() {
        begin();
        stop(3, 2);
        startClean(2);

        setOnTopic(1, 0);
        stop(1);

        assertEquals("leader=-1 isr=[1]", state());
    }

    @Test
    void shouldKeepEligibleReplicasAfterOneChangeOfTheConfigurationButNotAfterTwo() {
        begin();
        stop(3, 2);
        setOnTopic(null, 0);
        stop(1);
        assertEquals("leader=-1 isr=[1] eligible=[2] unverified=[]", state());
        startClean(1);

        setOnTopic(null, 2);
        stop(1);

        assertEquals("leader=-1 isr=[1] eligible=[] unverified=[2]", state());
    }

    @Test
    void shouldUseTheDynamicDefaultOfTheNewLeaderInAnElection() {
        transcript.configs.put(ConfigEntity.broker(2), new MinIsrSettings.Setting(3, 0));
        begin();

        stop(1);

        assertEquals("leader=2 isr=[2, 3] eligible=[1] unverified=[]", state());
    }

    @Test
    void shouldForgetAnEligibleReplicaIfTheIsrHasJustMetALowerMinimum() {
        // Given: brokers 1 and 2 can commit records without 3, and the controller has not noticed
        setOnTopic(3, 0);
        begin();
        stop(3);
        setOnTopic(2, 1);

        // When
        stop(2);

        // Then
        assertEquals("leader=1 isr=[1] eligible=[2] unverified=[]", state());
    }

    @Test
    void shouldForgetTheDefaultOfAnEarlierProcessOnceItsUncleanStartIsRecorded() {
        defaults.put(1, 1);
        begin(6, List.of(new UncleanStart("1-0", 1, 101, 2, Set.of(T0), Set.of())));

        stop(3, 2);

        assertEquals("leader=1 isr=[1]", state());
    }
}
