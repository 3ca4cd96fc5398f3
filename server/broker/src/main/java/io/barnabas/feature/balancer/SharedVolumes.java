package io.barnabas.feature.balancer;

import io.barnabas.feature.balancer.LogDirs.Dir;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * Groups the log directories that may be on one volume. DescribeLogDirs does not name volumes. So directories on one host count as
 * one volume unless their figures rule that out. A wrong guess of this kind only leaves room unused.
 */
final class SharedVolumes {
    /** The grouping in which each directory has its own volume. */
    static final SharedVolumes NONE = new SharedVolumes(Map.of());

    /** The share of a volume that may be written between the measurements of two directories. */
    private static final double TOLERANCE = 0.01;

    private final Map<Location, List<Location>> groups;

    /** A log directory in the cluster. */
    record Location(int broker, String path) {
        @Override
        public String toString() {
            return path + " on broker " + broker;
        }
    }

    private static final class Group {
        final List<Location> members = new ArrayList<>();
        final int broker;
        final Dir first;
        long logBytes;

        Group(int broker, Dir first) {
            this.broker = broker;
            this.first = first;
        }

        boolean mayInclude(int otherBroker, Dir dir) {
            double tolerance = TOLERANCE * dir.totalBytes();
            long difference = Math.abs(dir.usableBytes() - first.usableBytes());
            boolean logsFit = logBytes + dir.logBytes() <= dir.totalBytes() - dir.usableBytes() + tolerance;
            // A file system that compresses holds more bytes of logs than it uses.
            boolean identical = difference == 0 && otherBroker == broker;
            return dir.totalBytes() > 0
                    && dir.totalBytes() == first.totalBytes()
                    && difference <= tolerance
                    && (logsFit || identical);
        }
    }

    private SharedVolumes(Map<Location, List<Location>> groups) {
        this.groups = groups;
    }

    /**
     * Guesses the volumes.
     *
     * @param logDirs the directories of each broker, with all logs
     * @param hostOf the host name of a broker
     */
    static SharedVolumes guess(Map<Integer, LogDirs> logDirs, IntFunction<String> hostOf) {
        Map<String, List<Group>> byHost = new HashMap<>();
        Map<Location, List<Location>> groups = new HashMap<>();
        new TreeMap<>(logDirs).forEach((broker, described) -> described.dirs().forEach((path, dir) -> {
            List<Group> known = byHost.computeIfAbsent(hostOf.apply(broker), host -> new ArrayList<>());
            Group group = known.stream()
                    .filter(each -> each.mayInclude(broker, dir))
                    .findFirst()
                    .orElseGet(() -> new Group(broker, dir));
            if (group.members.isEmpty()) {
                known.add(group);
            }
            Location location = new Location(broker, path);
            group.members.add(location);
            group.logBytes += dir.logBytes();
            groups.put(location, group.members);
        }));
        return new SharedVolumes(groups);
    }

    /** All directories on the volume of this one. The order is the same for each of them. */
    List<Location> onVolumeOf(Location dir) {
        return groups.getOrDefault(dir, List.of(dir));
    }
}
