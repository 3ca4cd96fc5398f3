package io.barnabas.tools.doctor.lag;

import io.barnabas.clients.admin.MemberDescription;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.doctor.lag.Sample.Throttle;
import io.barnabas.tools.doctor.lag.Sample.Unseen;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides why a group lags. Each rule takes the partitions that it explains, so the rules with the strongest evidence come first. What no
 * rule explains is reported as unknown.
 */
final class LagRules {
    /** No state counts as lasting before this time, which has room for two automatic commits of a consumer with default settings. */
    static final long PATIENCE_MS = 12_000;

    /** Fewer commits of another partition could be those of an application that commits rarely. */
    private static final int WITNESS_COMMITS = 3;

    private static final double THROTTLED_SHARE = 0.75;

    private final Evidence evidence;
    private final Explanations explain;
    private final Sample last;
    private final Rebalances rebalances;
    private final Map<TopicPartition, MemberDescription> owners;
    private final List<Cause> causes = new ArrayList<>();

    /** The partitions that lag, and that no rule has explained yet. */
    private final List<Track> open = new ArrayList<>();

    private LagRules(Evidence evidence, Explanations explain) {
        this.evidence = evidence;
        this.explain = explain;
        this.last = evidence.last();
        this.rebalances = Rebalances.of(evidence.samples());
        this.owners = last.owners();
    }

    /** @param connection the options with which the advised commands reach the cluster */
    static LagReport diagnose(Evidence evidence, String connection) {
        LagRules rules = new LagRules(evidence, new Explanations(evidence, connection));
        rules.run();
        return new LagReport(
                evidence,
                rules.rebalances.count(),
                rules.causes,
                rules.causes.stream().allMatch(rules::isCertain));
    }

    /** Whether a longer observation would not change the answer. */
    private boolean isCertain(Cause cause) {
        boolean hasLasted = settledMs() >= PATIENCE_MS;
        return switch (cause.kind()) {
            case NO_LAG, KEEPS_UP, ONLY_MARKERS, REPEATED_REBALANCES, OPEN_TRANSACTION -> true;
            case NO_LEADER, UNASSIGNED, OUT_OF_RANGE, QUOTA -> hasLasted;
            // A partition without a commit can turn out to be stuck if it gets records.
            case LAG_UNKNOWN -> hasLasted && cause.partitions().stream().allMatch(this::isUnchanged);
            // Applications that commit without membership often do so rarely, for example at each checkpoint.
            case NO_MEMBERS -> hasLasted && !last.group().simple();
            case LONG_REBALANCE, STUCK_PARTITION, TOO_SLOW, STEADY_LAG, CATCHING_UP, CAUSE_UNKNOWN -> false;
        };
    }

    private boolean isUnchanged(TopicPartition partition) {
        return Objects.equals(
                evidence.samples().get(0).positions().get(partition),
                last.positions().get(partition));
    }

    private long settledMs() {
        return rebalances.settled().isEmpty()
                ? 0
                : last.atMs() - rebalances.settled().get(0).atMs();
    }

    private List<Track> tracks(Collection<TopicPartition> partitions, List<Sample> samples) {
        return partitions.stream()
                .map(partition -> new Track(partition, samples))
                .toList();
    }

    private void run() {
        List<Track> all = tracks(last.positions().keySet(), evidence.samples());
        all.stream()
                .filter(track -> !track.isCaughtUp() || track.last().isOutOfRange())
                .forEach(open::add);
        for (Unseen why : Unseen.values()) {
            List<TopicPartition> unseen = last.unseen().keySet().stream()
                    .filter(each -> last.unseen().get(each) == why)
                    .toList();
            if (!unseen.isEmpty()) {
                causes.add(explain.unseen(why, unseen));
            }
        }
        take(
                track -> track.last().isOutOfRange()
                        && track.last().committed() < track.last().start(),
                explain::deleted);
        take(track -> track.last().isOutOfRange(), explain::beyondEnd);
        transactions();
        if (!open.isEmpty() || all.isEmpty()) {
            membership(all);
        }
        take(track -> !track.last().hasCommit(), explain::noCommit);
        take(track -> true, tracks -> explain.unknown(tracks, rebalances));
        if (causes.isEmpty()) {
            causes.add(all.isEmpty() ? explain.noPartitions() : explain.healthy(all));
        }
    }

    private List<Track> take(Predicate<Track> matches) {
        List<Track> taken = open.stream().filter(matches).toList();
        open.removeAll(new HashSet<>(taken));
        return taken;
    }

    private void take(Predicate<Track> matches, Function<List<Track>, Cause> explanation) {
        List<Track> taken = take(matches);
        if (!taken.isEmpty()) {
            causes.add(explanation.apply(taken));
        }
    }

    private void transactions() {
        Map<OpenTransaction, List<Track>> byTransaction = new LinkedHashMap<>();
        for (Track track : take(each -> each.heldMs() >= PATIENCE_MS)) {
            byTransaction
                    .computeIfAbsent(evidence.transactions().get(track.partition), first -> new ArrayList<>())
                    .add(track);
        }
        byTransaction.forEach((transaction, tracks) -> causes.add(explain.transaction(tracks, transaction)));
    }

    private void membership(List<Track> all) {
        if (rebalances.areRepeated()) {
            causes.add(explain.repeatedRebalances(take(track -> true), rebalances));
        } else if (rebalances.runningMs() >= PATIENCE_MS) {
            causes.add(explain.longRebalance(take(track -> true), rebalances));
        } else if (!last.isRebalancing()) {
            // Commits pause during a rebalance, and partitions change their owner, so only the time after it counts.
            open.replaceAll(track -> new Track(track.partition, rebalances.settled()));
            consumers(rebalances.count() == 0 ? all : tracks(last.positions().keySet(), rebalances.settled()));
        }
    }

    private void consumers(List<Track> all) {
        if (!last.group().members().isEmpty()) {
            take(
                    track -> !owners.containsKey(track.partition)
                            && track.commits().isEmpty(),
                    explain::unassigned);
            if (settledMs() >= PATIENCE_MS) {
                quotas();
            }
        } else if (all.stream().allMatch(track -> track.commits().isEmpty())) {
            // Unless members were seen to leave, only time tells that no consumer commits without membership.
            boolean isProven = rebalances.left() > 0 || settledMs() >= PATIENCE_MS;
            if (isProven && !take(track -> track.last().hasCommit()).isEmpty()) {
                causes.add(explain.noMembers(
                        all.stream()
                                .filter(track ->
                                        track.last().hasCommit() && track.last().lag() > 0)
                                .toList(),
                        settledMs()));
            }
            return;
        }
        stuck(all);
        speeds();
    }

    /** The id of the partition's member. All consumers without membership have the empty one. */
    private String owner(Track track) {
        return owners.containsKey(track.partition) ? owners.get(track.partition).consumerId() : "";
    }

    private Map<String, List<Track>> byOwner(List<Track> tracks) {
        return tracks.stream().collect(Collectors.groupingBy(this::owner, LinkedHashMap::new, Collectors.toList()));
    }

    /** A delay now and then is no cause, because a consumer fetches ahead. Members with the same quotas share an answer. */
    private void quotas() {
        Map<List<Quota>, Map<String, Throttle>> byQuotas = new LinkedHashMap<>();
        for (String member : byOwner(open).keySet()) {
            List<Throttle> seen = rebalances.settled().stream()
                    .map(sample -> sample.throttles().get(member))
                    .filter(Objects::nonNull)
                    .toList();
            if (seen.size() < THROTTLED_SHARE * rebalances.settled().size()) {
                continue;
            }
            Throttle throttle = seen.get(seen.size() - 1);
            List<Quota> inEffect = evidence.quotas() == null
                    ? List.of()
                    : Quota.inEffect(evidence.quotas(), throttle.user(), throttle.clientId());
            // A broker does not tell a consumer from a producer with the same client id.
            if (inEffect.isEmpty() || inEffect.stream().anyMatch(Quota::limitsConsumers)) {
                byQuotas.computeIfAbsent(inEffect, first -> new TreeMap<>()).put(member, throttle);
            }
        }
        byQuotas.forEach((quotas, members) -> take(
                track -> members.containsKey(owner(track)), tracks -> explain.quota(tracks, members.values(), quotas)));
    }

    /**
     * A consumer with a backlog reads its partitions in turn, and can stay with one for minutes. So the time counts only from its last
     * commit that did not reach the end.
     */
    private void stuck(List<Track> all) {
        Map<String, Long> busyUntilMs = new HashMap<>();
        long witnessedMs = -1;
        for (Track track : all) {
            track.commits().forEach((atMs, isAtEnd) -> busyUntilMs.merge(owner(track), isAtEnd ? 0 : atMs, Math::max));
            long thirdLastMs = track.commits().descendingKeySet().stream()
                    .skip(WITNESS_COMMITS - 1)
                    .findFirst()
                    .orElse(-1L);
            witnessedMs = Math.max(witnessedMs, thirdLastMs);
        }
        long latestStartMs = witnessedMs;
        take(
                track -> {
                    long sinceMs = Math.max(last.atMs() - track.stillMs(), busyUntilMs.getOrDefault(owner(track), 0L));
                    return track.hasRecords() && sinceMs < latestStartMs && last.atMs() - sinceMs >= track.patienceMs();
                },
                explain::stuck);
    }

    /** Each member is judged alone, because a fast one cannot help with the partitions of a slow one. */
    private void speeds() {
        List<Pace> paces = byOwner(
                        open.stream().filter(track -> track.last().hasCommit()).toList())
                .values()
                .stream()
                .map(tracks -> Pace.of(tracks, last.atMs()))
                .filter(Objects::nonNull)
                .toList();
        paces.forEach(pace -> open.removeAll(new HashSet<>(pace.tracks())));
        paces.stream()
                .collect(Collectors.groupingBy(Pace::kind, TreeMap::new, Collectors.toList()))
                .forEach((kind, alike) -> causes.add(explain.speed(kind, alike)));
    }
}
