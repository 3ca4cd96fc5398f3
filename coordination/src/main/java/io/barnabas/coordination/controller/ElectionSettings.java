package io.barnabas.coordination.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.controller.ControllerEvent;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the settings on which elections depend, and submits the events that follow: a lower min.insync.replicas, and
 * unclean.leader.election.enable. All methods run on the controller's thread.
 */
final class ElectionSettings {
    private final TermContext term;
    private final UncleanElectionConfig uncleanElection;
    private final DurabilityReader durability;
    private final LogEndQueries logEnds;
    private final Set<Optional<String>> changedDuringEvent = new LinkedHashSet<>();

    ElectionSettings(
            TermContext term,
            UncleanElectionConfig uncleanElection,
            DurabilityReader durability,
            LogEndQueries logEnds) {
        this.term = term;
        this.uncleanElection = uncleanElection;
        this.durability = durability;
        this.logEnds = logEnds;
    }

    /**
     * Checks for elections after the configuration of one topic has changed, or of all if it is empty.
     *
     * @param duringEvent whether an event waits for the store. It may be writing eligible replicas with the old min.insync.replicas, which
     *     the state does not show yet
     */
    void onConfigChanged(Optional<String> topic, boolean duringEvent) {
        if (duringEvent) {
            changedDuringEvent.add(topic);
        } else {
            checkMinIsr(topic);
        }
        maybeElectUncleanly(term.kafka().uncleanElectionCandidates(topic));
    }

    void afterEvent() {
        changedDuringEvent.forEach(this::checkMinIsr);
        changedDuringEvent.clear();
    }

    /** Checks the partitions with eligible replicas of one topic, or of all if it is empty. */
    void checkMinIsr(Optional<String> topic) {
        List<TopicPartition> partitions = term.kafka().context().trust().tracked().stream()
                .filter(partition -> topic.map(partition.topic()::equals).orElse(true))
                .toList();
        if (!partitions.isEmpty()) {
            term.read(
                    durability.readMinIsr(term.kafka().tracker().sourcesFor(partitions)),
                    settings -> term.submit(new ControllerEvent.MinIsrChanged(partitions, settings)));
        }
    }

    void maybeElectUncleanly(Collection<String> topics) {
        if (topics.isEmpty()) {
            return;
        }
        term.read(uncleanElection.enabled(topics), enabled -> {
            if (!enabled.isEmpty()) {
                List<TopicPartition> partitions = enabled.stream()
                        .flatMap(topic -> term.kafka().context().partitionsOf(topic).stream())
                        .toList();
                term.read(
                        logEnds.forUncleanElection(partitions),
                        logs -> term.submit(new ControllerEvent.UncleanLeaderElectionEnabled(enabled, logs)));
            }
        });
    }
}
