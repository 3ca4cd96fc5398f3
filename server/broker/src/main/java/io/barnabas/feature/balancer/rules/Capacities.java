package io.barnabas.feature.balancer.rules;

import io.barnabas.feature.balancer.rules.Placement.Host;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Weights brokers by the size of their volumes. Free space would be a worse measure, because it lags behind moves and changes with
 * what other programs write. Where the size is in doubt, a broker counts as close to a typical one as possible. So a changing guess
 * about shared volumes moves nothing among equal brokers.
 */
final class Capacities {
    private Capacities() {}

    /** Sets the weights of the brokers that are not drained, and of the log directories of each. Each mean is 1. */
    static void assign(List<Host> hosts) {
        List<Host> members =
                hosts.stream().filter(host -> !host.broker.drained()).toList();
        List<Host> measured = members.stream().filter(Capacities::isMeasured).toList();
        List<Host> certain =
                measured.stream().filter(host -> least(host) == most(host)).toList();
        double[] sizes = (certain.isEmpty() ? measured : certain)
                .stream().mapToDouble(Capacities::most).sorted().toArray();
        double typical = sizes.length == 0 ? 1 : sizes[sizes.length / 2];
        members.forEach(host -> host.weight = isMeasured(host) ? clamp(typical, least(host), most(host)) : typical);
        estimateAbsent(hosts, members);
        double mean =
                members.stream().mapToDouble(host -> host.weight).average().orElse(1);
        members.forEach(host -> host.weight /= mean);
        for (Host host : measured) {
            double meanBytes = most(host) / host.disks.size();
            host.disks.forEach(disk -> disk.weight = disk.volume.totalBytes / meanBytes);
        }
    }

    /** A broker that is away is taken to be as full as the others, so that its restart does not change their shares. */
    private static void estimateAbsent(List<Host> hosts, List<Host> members) {
        List<Host> present =
                members.stream().filter(host -> !host.disks.isEmpty()).toList();
        List<Host> absent =
                members.stream().filter(host -> host.disks.isEmpty()).toList();
        double bytes = sum(hosts, host -> (double) host.bytes) - sum(absent, host -> (double) host.bytes);
        double weightPerByte = sum(present, host -> host.weight) / Math.max(1, bytes);
        double least = present.stream().mapToDouble(host -> host.weight).min().orElse(1);
        double most = present.stream().mapToDouble(host -> host.weight).max().orElse(1);
        absent.forEach(host -> host.weight = clamp(host.bytes * weightPerByte, least, most));
    }

    private static boolean isMeasured(Host host) {
        return !host.disks.isEmpty() && host.disks.stream().allMatch(disk -> disk.volume.totalBytes > 0);
    }

    /** Its size if all volumes that may be shared are shared. */
    private static double least(Host host) {
        return sum(host.disks, disk -> (double) disk.volume.totalBytes / disk.volume.dirs);
    }

    /** Its size if no volume is shared. */
    private static double most(Host host) {
        return sum(host.disks, disk -> (double) disk.volume.totalBytes);
    }

    private static <T> double sum(List<T> all, ToDoubleFunction<T> value) {
        return all.stream().mapToDouble(value).sum();
    }

    private static double clamp(double value, double least, double most) {
        return Math.max(least, Math.min(most, value));
    }
}
