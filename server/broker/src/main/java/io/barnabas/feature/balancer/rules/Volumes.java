package io.barnabas.feature.balancer.rules;

import io.barnabas.balancer.Goal;
import io.barnabas.feature.balancer.rules.Placement.Disk;
import io.barnabas.feature.balancer.rules.Placement.Host;
import io.barnabas.feature.balancer.rules.Placement.Part;
import io.barnabas.feature.balancer.rules.Placement.Volume;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Says how full the planner may make a volume, and relieves those that are fuller. It acts above 80 % and stops at 75 %. If the
 * whole cluster is about that full, both limits rise with it: moving data cannot help then, and must not block the other goals.
 */
public final class Volumes {
    /** No copy may fill a volume further than this share, not even for a drain. */
    public static final double MAX_FILL = 0.95;

    private static final double MIN_CEILING = 0.75;
    private static final double MAX_CEILING = 0.90;
    private static final double ABOVE_CLUSTER = 0.02;
    private static final double MIN_LEVELLING_CEILING = 0.60;
    private static final double LEVELLING_ABOVE_CLUSTER = 0.05;
    private static final double TRIGGER_ABOVE_CEILING = 0.05;

    private final Placement placement;
    private final List<Host> steady;
    private final double clusterFill;
    private final double ceiling;

    Volumes(Placement placement) {
        this.placement = placement;
        this.steady = placement.steadyHosts();
        // No step changes this share. Limits that moved with the plan would let the goals undo each other.
        List<Volume> volumes = disks().map(disk -> disk.volume).distinct().toList();
        double used =
                volumes.stream().mapToDouble(each -> (double) each.usedBytes).sum();
        double total = volumes.stream()
                .mapToDouble(each -> each.totalBytes > 0 ? (double) each.totalBytes : Double.POSITIVE_INFINITY)
                .sum();
        this.clusterFill = used / Math.max(1, total);
        this.ceiling = Math.max(MIN_CEILING, Math.min(MAX_CEILING, clusterFill + ABOVE_CLUSTER));
    }

    /** The share of a volume down to which it is relieved, and up to which it takes the replicas that have to move. */
    double ceiling() {
        return ceiling;
    }

    /**
     * The share of a volume up to which it takes replicas to even out the load. It is lower, or else a volume would be refilled when
     * retention has just deleted segments, and relieved again when the logs have grown.
     */
    double levellingCeiling() {
        return Math.min(ceiling, Math.max(MIN_LEVELLING_CEILING, clusterFill + LEVELLING_ABOVE_CLUSTER));
    }

    /**
     * Moves replicas off the volumes that are too full, and returns whether it has moved any.
     *
     * @param begun whether it has begun earlier, and so goes on down to the ceiling
     */
    boolean relieve(boolean begun) {
        boolean changed = false;
        double trigger = begun ? ceiling : ceiling + TRIGGER_ABOVE_CEILING;
        for (Disk full : disks().filter(disk -> disk.fill() > trigger).toList()) {
            String reason = "the volume of " + describe(full);
            while (full.excess(ceiling) > 0 && moveOne(full, reason)) {
                changed = true;
            }
        }
        return changed;
    }

    Stream<String> notes() {
        return disks().filter(disk -> disk.fill() > ceiling + TRIGGER_ABOVE_CEILING)
                .map(disk -> "The volume of " + describe(disk)
                        + ", and nothing more can move from it to a volume with room.");
    }

    /**
     * Moves one replica off a full disk, and returns whether it could. Another directory of the same broker comes first, because that keeps
     * the other goals.
     */
    private boolean moveOne(Disk full, String reason) {
        Host from = full.host;
        List<Host> targets = new ArrayList<>(steady);
        targets.sort(Comparator.comparingDouble(host -> host == from ? -1 : host.scaledBytes()));
        double excess = (double) full.excess(ceiling);
        for (Host to : targets) {
            Part part = new Amount(excess, excess, Double.MAX_VALUE, false)
                    .atMost((double) to.room(ceiling))
                    .pick(
                            from.parts,
                            full.bytes,
                            each -> each.bytes,
                            each -> each.diskOn(from) == full
                                    && each.isFree()
                                    && (to == from || each.isMoveAllowed(from, to)));
            if (part != null) {
                placement.move(part, from, Objects.requireNonNull(to.diskFor(part, ceiling)), Goal.VOLUMES, reason);
                return true;
            }
        }
        return false;
    }

    private Stream<Disk> disks() {
        return steady.stream().flatMap(host -> host.disks.stream());
    }

    private static String describe(Disk disk) {
        return disk + " is " + Math.round(100 * disk.fill()) + " % full";
    }
}
