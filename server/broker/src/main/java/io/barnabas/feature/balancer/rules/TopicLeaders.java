package io.barnabas.feature.balancer.rules;

import io.barnabas.feature.balancer.rules.Placement.Host;
import io.barnabas.feature.balancer.rules.Placement.Part;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Spreads the leaders of one topic. A broker that leads too many may share no partition with one that leads too few. So a step is a
 * chain of leader changes, in which each broker in between gives one and gets one.
 */
final class TopicLeaders {
    private final Placement placement;
    private final Spread spread;
    private final boolean sameSide;
    /** The partitions that may change their leader, by the number of the leader. */
    private final List<List<Part>> led = new ArrayList<>();

    private final Comparator<Host> leastBusy;
    private boolean begun;

    private TopicLeaders(Placement placement, Placement.Topic topic, boolean sameSide) {
        this.placement = placement;
        this.spread = topic.leaders;
        this.sameSide = sameSide;
        this.leastBusy = Comparator.<Host>comparingInt(spread::count)
                .thenComparingLong(host -> host.writeRate)
                .thenComparingInt(host -> host.leaders);
        placement.hosts.forEach(host -> led.add(new ArrayList<>()));
        topic.parts.stream().filter(Part::isFree).forEach(part -> led.get(part.hosts[0].number)
                .add(part));
    }

    /**
     * Spreads all topics, and returns whether it has changed anything.
     *
     * @param sameSide see {@link Leveller#level}
     */
    static boolean spreadAll(Placement placement, boolean sameSide) {
        List<Host> steady = placement.steadyHosts();
        boolean changed = false;
        for (Placement.Topic topic : placement.topics) {
            Spread spread = topic.leaders;
            if (!spread.settled && spread.isUneven(steady)) {
                TopicLeaders leaders = new TopicLeaders(placement, topic, sameSide);
                while (leaders.sweep(steady)) {
                    changed = true;
                }
            }
            spread.settled = true;
        }
        return changed;
    }

    private boolean sweep(List<Host> steady) {
        int fewest = steady.stream().mapToInt(spread::count).min().orElse(0);
        Queue<Host> givers =
                new PriorityQueue<>(Comparator.<Host>comparingInt(spread::count).reversed());
        steady.stream().filter(host -> spread.count(host) > fewest + 1).forEach(givers::add);
        boolean changed = false;
        while (!givers.isEmpty()) {
            Host from = givers.remove();
            if (spread.count(from) > fewest + 1 && shift(from)) {
                givers.add(from);
                changed = true;
            }
        }
        return changed;
    }

    /** Passes one leadership from a broker along the shortest chain, found breadth first. Returns false if there is none. */
    private boolean shift(Host from) {
        @Nullable Part[] reachedBy = new Part[led.size()];
        List<Host> reached = List.of(from);
        while (!reached.isEmpty()) {
            List<Host> next = new ArrayList<>();
            Host best = null;
            for (Host leader : reached) {
                for (Part part : led.get(leader.number)) {
                    for (Host to : part.hosts) {
                        if (to != from && reachedBy[to.number] == null && to.isSteady()) {
                            reachedBy[to.number] = part;
                            next.add(to);
                            best = isWanted(from, to) && (best == null || leastBusy.compare(to, best) < 0) ? to : best;
                        }
                    }
                }
            }
            if (best != null) {
                follow(reachedBy, best);
                return true;
            }
            reached = next;
        }
        return false;
    }

    private boolean isWanted(Host from, Host to) {
        return (sameSide || spread.areOnOppositeSides(from, to)) && spread.wants(from, to, begun);
    }

    private void follow(@Nullable Part[] reachedBy, Host end) {
        Host to = end;
        for (Part part = reachedBy[to.number]; part != null; part = reachedBy[to.number]) {
            Host previous = part.hosts[0];
            led.get(previous.number).remove(part);
            led.get(to.number).add(part);
            placement.lead(part, to, end.fewLeaders);
            to = previous;
        }
        begun = true;
    }
}
