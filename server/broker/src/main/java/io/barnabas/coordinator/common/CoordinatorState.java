package io.barnabas.coordinator.common;

/**
 * The state of one partition of a coordinator's topic on this broker:
 *
 * <pre>
 *              toLoading            toLoaded            toActive
 *   Absent  -----------&gt; Loading -----------&gt; Loaded -----------&gt; Active
 *      ^                    |  toFailed         |                    |
 *      |                    |&lt;----------&gt; Failed|                    |
 *      +------ resigned ----+--------------+----+--------------------+
 * </pre>
 *
 * A term lasts while this broker leads without interruption, and is identified by its first leader epoch. A newer term
 * and another attempt to load start at Loading from any state.
 */
sealed interface CoordinatorState<S extends CoordinatorShard> {
    /** The epoch before the first term. */
    int NO_EPOCH = -1;

    /** The first leader epoch of the newest term, {@link #NO_EPOCH} before the first. Kept after its end. */
    int epoch();

    /** Returns the first state of a new term. */
    default Loading<S> toLoading(int newEpoch, S shard, CoordinatorTimers timers) {
        return new Loading<>(newEpoch, shard, timers);
    }

    /** Returns the state after the end of the term. */
    default Absent<S> toAbsent() {
        return new Absent<>(epoch());
    }

    /** This broker does not lead. */
    record Absent<S extends CoordinatorShard>(int epoch) implements CoordinatorState<S> {}

    /** This broker leads and is loading the log. Only the loader may use the shard. */
    record Loading<S extends CoordinatorShard>(int epoch, S shard, CoordinatorTimers timers)
            implements CoordinatorState<S> {
        Loaded<S> toLoaded(long endOffset) {
            return new Loaded<>(epoch, shard, timers, endOffset);
        }

        Failed<S> toFailed() {
            return new Failed<>(epoch);
        }
    }

    /**
     * This broker leads and has replayed the log, but records above the high watermark can still be lost.
     *
     * @param endOffset the state is committed when everything below is
     */
    record Loaded<S extends CoordinatorShard>(int epoch, S shard, CoordinatorTimers timers, long endOffset)
            implements CoordinatorState<S> {
        Active<S> toActive() {
            return new Active<>(epoch, shard, timers);
        }
    }

    /** This broker leads and serves requests. */
    record Active<S extends CoordinatorShard>(int epoch, S shard, CoordinatorTimers timers)
            implements CoordinatorState<S> {}

    /** This broker leads, but could not load the log. */
    record Failed<S extends CoordinatorShard>(int epoch) implements CoordinatorState<S> {}
}
