package io.barnabas.console.balance;

import io.barnabas.common.message.DescribeBalancerResponseData.BalancerBroker;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerLogDir;
import java.util.List;
import java.util.Locale;

/**
 * The two bars of a broker or a log directory. All values are bytes.
 *
 * @param after the size after the running and the planned moves
 * @param mean the size that the balancer aims at
 * @param scale the value at the right edge, which all rows of a table share
 */
public record Bars(long now, long after, long mean, long scale) {
    /** Compares a broker with all that are not drained, as the planner does. */
    public static Bars of(BalancerBroker broker, List<BalancerBroker> all, List<Integer> drained) {
        double mean = all.stream()
                .filter(each -> !drained.contains(each.brokerId()))
                .mapToLong(each -> each.after().bytes())
                .average()
                .orElse(0);
        long largest = all.stream()
                .mapToLong(each -> Math.max(each.now().bytes(), each.after().bytes()))
                .max()
                .orElse(0);
        return new Bars(broker.now().bytes(), broker.after().bytes(), (long) mean, largest);
    }

    /** Compares a log directory with the others of its broker. */
    public static Bars of(BalancerLogDir directory, BalancerBroker broker, List<BalancerBroker> all) {
        double mean = broker.logDirs().stream()
                .mapToLong(BalancerLogDir::bytesAfter)
                .average()
                .orElse(0);
        long largest = all.stream()
                .flatMap(each -> each.logDirs().stream())
                .mapToLong(each -> Math.max(each.bytes(), each.bytesAfter()))
                .max()
                .orElse(0);
        return new Bars(directory.bytes(), directory.bytesAfter(), (long) mean, largest);
    }

    /** A length for SVG. The content security policy allows no inline styles. */
    public String length(long bytes) {
        return String.format(Locale.ROOT, "%.1f%%", 100.0 * bytes / Math.max(1, scale));
    }
}
