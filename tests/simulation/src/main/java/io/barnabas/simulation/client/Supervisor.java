package io.barnabas.simulation.client;

import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.SimProcess;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs one process of a group's member at a time. During the faults it crashes, closes and pauses the process. */
public final class Supervisor<T extends Supervisor.Life> {
    /** One run of the member. */
    public interface Life {
        SimProcess process();

        /** @param troubled whether the member should misbehave now, for example by being slow */
        void start(BooleanSupplier troubled);

        /** Leaves the group, and then ends the process. */
        void close();
    }

    private final String name;
    private final EventQueue queue;
    private final Function<String, T> factory;
    private final boolean visitor;
    private T life;
    private int started;
    private boolean troubled;

    /**
     * @param visitor whether the member stays away for long, and does not return after the faults
     * @param factory creates a life with this name
     */
    public Supervisor(String name, EventQueue queue, boolean visitor, Function<String, T> factory) {
        this.name = name;
        this.queue = queue;
        this.visitor = visitor;
        this.factory = factory;
    }

    public void start(boolean withFaults) {
        troubled = withFaults;
        if (withFaults) {
            startLater();
            troubleLater();
        } else {
            next();
        }
    }

    /** The present process, if there is one. */
    public Stream<T> alive() {
        return Stream.ofNullable(life).filter(each -> each.process().isAlive());
    }

    /** Whether a process is going to start. */
    public boolean isRestarting() {
        return !visitor && alive().findAny().isEmpty();
    }

    private void next() {
        life = factory.apply(name + "." + ++started);
        queue.note(life.process() + " starts");
        life.process().addEndListener(this::startLater);
        life.start(() -> troubled);
    }

    private void startLater() {
        queue.afterMs(queue.random().nextInt(visitor ? 8_000 : 1_500), "start of " + name, () -> {
            if (troubled || !visitor) {
                next();
            }
        });
    }

    private void troubleLater() {
        queue.afterMs(queue.random().nextInt(visitor ? 6_000 : 12_000), "trouble with " + name, () -> {
            if (troubled) {
                alive().filter(each -> !each.process().isPaused()).forEach(this::strike);
                troubleLater();
            }
        });
    }

    private void strike(Life victim) {
        SimProcess process = victim.process();
        switch (queue.random().nextInt(4)) {
            case 0 -> {
                queue.note(process + " crashes");
                process.end();
            }
            case 1 -> {
                queue.note(process + " is stopped (SIGSTOP)");
                process.pause();
                queue.afterMs(queue.random().nextInt(8_000), "SIGCONT", () -> process.resume(queue));
            }
            default -> {
                queue.note(process + " closes");
                victim.close();
            }
        }
    }

    /** No more faults. A process that is stopped goes on. */
    public void calm() {
        troubled = false;
        alive().forEach(each -> each.process().resume(queue));
    }
}
