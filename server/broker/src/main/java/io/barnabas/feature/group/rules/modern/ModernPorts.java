package io.barnabas.feature.group.rules.modern;

import io.barnabas.coordinator.common.CoordinatorMemory;
import io.barnabas.feature.group.rules.assignor.Assignor;
import io.barnabas.feature.group.rules.common.GroupDecision;
import io.barnabas.metadata.MetadataImage;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The services and settings that Kafka 4's groups need from their broker.
 *
 * @param metadata the topics that exist now
 * @param timing the present settings of a group, by its type and id
 * @param limits the settings that are the same for all groups
 */
public record ModernPorts(
        Supplier<MetadataImage> metadata,
        BiFunction<GroupType, String, Timing> timing,
        Limits limits,
        Background background,
        ShareStateAdmin shareStates,
        CoordinatorMemory memory) {
    /**
     * The time settings of a group, in milliseconds.
     *
     * @param assignmentIntervalMs the shortest time between two target assignments
     */
    public record Timing(int sessionTimeoutMs, int heartbeatIntervalMs, int assignmentIntervalMs) {}

    /**
     * The settings that are the same for all groups.
     *
     * @param assignors the assignors of consumer groups, at least one, the default first
     * @param upgrade whether a classic group with members may become a consumer group
     * @param downgrade whether the reverse may happen
     * @param regexRefreshMs how often a regular expression is resolved although no topic has changed, for changes of ACLs
     */
    public record Limits(
            int maxConsumers,
            int maxShareConsumers,
            List<Assignor> assignors,
            boolean upgrade,
            boolean downgrade,
            int regexRefreshMs) {}

    /** Runs what may take long outside the shard's events. */
    public interface Background {
        /**
         * Runs work in the background.
         *
         * @param work runs on another thread, so it may use only what does not change. It returns an event, which runs in the shard
         *     afterwards unless that has been unloaded
         */
        void execute(Supplier<Consumer<GroupDecision>> work);

        /**
         * Runs an event in the shard. Any thread may call this.
         *
         * @param unloaded runs instead if the shard has been unloaded
         */
        void resume(Consumer<GroupDecision> event, Runnable unloaded);
    }
}
