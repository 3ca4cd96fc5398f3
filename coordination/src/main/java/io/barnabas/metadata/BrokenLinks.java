package io.barnabas.metadata;

import java.util.Collection;
import java.util.Map;
import java.util.Set;

/**
 * The links between brokers that are reported as broken. A link has a direction: from the broker that connects to the one that listens.
 * See docs/decisions/27-broken-links.md.
 *
 * @param silent by broker, the others to which it has had no connection for some seconds. They may also be paused or dead. Every
 *     registered broker has an entry, unless this is {@link #NONE}
 * @param cut by broker, those of them that have proved to be running
 */
public record BrokenLinks(Map<Integer, Set<Integer>> silent, Map<Integer, Set<Integer>> cut) {
    /** No link is reported, or some broker runs no failure detector. */
    public static final BrokenLinks NONE = new BrokenLinks(Map.of(), Map.of());

    public boolean hasCuts() {
        return !cut.values().stream().allMatch(Set::isEmpty);
    }

    /** Also true for a link that is cut. */
    public boolean isSilent(int from, int to) {
        return silent.getOrDefault(from, Set.of()).contains(to);
    }

    public boolean isCut(int from, int to) {
        return cut.getOrDefault(from, Set.of()).contains(to);
    }

    /** Whether nothing speaks against a link. A broker that is silent and not proved to be running may be unable to report it. */
    public boolean works(int from, int to) {
        return !isSilent(from, to) && (!isSilent(to, from) || isCut(to, from));
    }

    /** The number of these brokers whose links to that one are cut. */
    public long cutsTowards(int brokerId, Collection<Integer> from) {
        return from.stream().filter(other -> isCut(other, brokerId)).count();
    }

    /** The number of brokers whose links to that one are cut. */
    public long cutsTowards(int brokerId) {
        return cutsTowards(brokerId, cut.keySet());
    }

    /** The number of brokers whose links to that one are silent or cut. */
    public long silentTowards(int brokerId) {
        return silent.values().stream().filter(to -> to.contains(brokerId)).count();
    }

    /** Whether at least two brokers cannot reach that one. A single one may have the fault itself. */
    public boolean isCutOff(int brokerId) {
        return cutsTowards(brokerId) >= 2;
    }

    /** Whether the broker reaches no majority of the brokers, while another one does. Each counts as reaching itself. */
    public boolean hasBetterController(int brokerId) {
        Set<Integer> all = silent.keySet();
        return 2 * all.stream().filter(to -> isCut(brokerId, to)).count() >= all.size()
                && all.stream()
                        .anyMatch(other ->
                                2 * all.stream().filter(to -> works(other, to)).count() > all.size());
    }
}
