package io.barnabas.metadata;

import io.barnabas.common.message.AlterRollRequestData.AlteredRoll;
import io.barnabas.common.message.DescribeRestartsResponseData.DescribedRoll;
import java.util.List;
import java.util.stream.Stream;

/**
 * The progress of a rolling restart, which is also its lease. The holder renews the lease by storing this again.
 *
 * @param holder the random id of the process that has or had the lease
 * @param released whether that process has given the lease back
 * @param done the brokers that were restarted
 * @param remaining the others, beginning with the current one. Empty if the roll has ended
 * @param epoch the epoch that the current broker had before the restart command
 * @param demoted whether the roll has to undemote the current broker. False if the operator had demoted it
 */
public record Roll(
        String holder,
        boolean released,
        List<Integer> done,
        List<Integer> remaining,
        Step step,
        long epoch,
        boolean demoted) {
    public static final Roll NONE = of("", List.of(), List.of());

    /** The time after which a lease expires unless it is renewed. */
    public static final long LEASE_MS = 60_000;

    /** The step of the current broker. */
    public enum Step {
        /** The roll waits until the broker may be stopped. */
        WAITING,
        /** The restart command runs, or is about to. */
        RESTARTING,
        /** The command has succeeded. The roll waits for a new epoch, and until the broker has caught up. */
        STARTING
    }

    /** The state of the lease. */
    public enum Status {
        NONE,
        RUNNING,
        /** Another process may take the lease. */
        INTERRUPTED,
        /**
         * The lease has expired during {@link Step#RESTARTING}. Its holder may only be paused, and nothing can fence a restart command.
         * So only the operator may let another process take the lease.
         */
        IN_DOUBT
    }

    public Roll {
        done = List.copyOf(done);
        remaining = List.copyOf(remaining);
    }

    /** A roll that has not begun with its current broker. */
    public static Roll of(String holder, List<Integer> done, List<Integer> remaining) {
        return new Roll(holder, false, done, remaining, Step.WAITING, BrokerRegistration.NO_EPOCH, false);
    }

    /** @throws IllegalArgumentException if the step is unknown */
    public static Roll of(AlteredRoll roll) {
        Step step = Step.valueOf(roll.step());
        return new Roll(
                roll.holder(), roll.released(), roll.done(), roll.remaining(), step, roll.epoch(), roll.demoted());
    }

    /** @throws IllegalArgumentException if the step is unknown */
    public static Roll of(DescribedRoll roll) {
        Step step = Step.valueOf(roll.step());
        return new Roll(
                roll.holder(), roll.released(), roll.done(), roll.remaining(), step, roll.epoch(), roll.demoted());
    }

    public AlteredRoll toRequest() {
        return new AlteredRoll()
                .setHolder(holder)
                .setReleased(released)
                .setDone(done)
                .setRemaining(remaining)
                .setStep(step.name())
                .setEpoch(epoch)
                .setDemoted(demoted);
    }

    public DescribedRoll toResponse() {
        return new DescribedRoll()
                .setHolder(holder)
                .setReleased(released)
                .setDone(done)
                .setRemaining(remaining)
                .setStep(step.name())
                .setEpoch(epoch)
                .setDemoted(demoted);
    }

    /** The broker whose turn it is, or -1 if the roll has ended. */
    public int current() {
        return remaining.isEmpty() ? -1 : remaining.get(0);
    }

    /** @param ageMs the time since the roll was stored. It is negative if the clock that measured it then was ahead */
    public Status status(long ageMs) {
        if (remaining.isEmpty()) {
            return Status.NONE;
        } else if (!released && Math.abs(ageMs) < LEASE_MS) {
            return Status.RUNNING;
        }
        return !released && step == Step.RESTARTING ? Status.IN_DOUBT : Status.INTERRUPTED;
    }

    /** Whether this roll's command can stop the broker at any moment. */
    public boolean isStopping(BrokerRegistration broker) {
        return !released
                && broker.id() == current()
                && (step == Step.RESTARTING || (step == Step.STARTING && broker.epoch() == epoch));
    }

    public Roll heldBy(String newHolder) {
        return new Roll(newHolder, false, done, remaining, step, epoch, demoted);
    }

    public Roll asReleased() {
        return new Roll(holder, true, done, remaining, step, epoch, demoted);
    }

    public Roll asDemoted() {
        return new Roll(holder, released, done, remaining, step, epoch, true);
    }

    public Roll asUndemoted() {
        return new Roll(holder, released, done, remaining, step, epoch, false);
    }

    public Roll at(Step newStep, long newEpoch) {
        return new Roll(holder, released, done, remaining, newStep, newEpoch, demoted);
    }

    /** The roll after its current broker is done. */
    public Roll advanced(int controllerId) {
        return of(
                holder,
                Stream.concat(done.stream(), Stream.of(current())).toList(),
                controllerLast(remaining.subList(1, remaining.size()), controllerId));
    }

    /** Orders brokers so that the controller moves only once. */
    public static List<Integer> controllerLast(List<Integer> brokers, int controllerId) {
        return Stream.concat(
                        brokers.stream().filter(id -> id != controllerId),
                        brokers.stream().filter(id -> id == controllerId))
                .toList();
    }
}
