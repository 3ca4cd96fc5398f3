package io.barnabas.tools.doctor.lag;

import static io.barnabas.common.Quantities.count;
import static io.barnabas.common.Quantities.duration;

import io.barnabas.clients.admin.ClientQuotaEntity;
import io.barnabas.clients.admin.GroupType;
import io.barnabas.clients.admin.MemberDescription;
import io.barnabas.common.Quantities;
import io.barnabas.common.ShellWord;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Report;
import io.barnabas.tools.doctor.lag.Cause.Kind;
import io.barnabas.tools.doctor.lag.Sample.Throttle;
import io.barnabas.tools.doctor.lag.Sample.Unseen;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The wording of each answer: what was observed, what it means, and the next step. */
final class Explanations {
    private static final int LONGER_SECONDS = 150;

    private final Evidence evidence;
    private final String connection;
    private final Sample last;
    private final Collection<MemberDescription> members;
    private final Map<TopicPartition, MemberDescription> owners;
    private final String groupOption;

    Explanations(Evidence evidence, String connection) {
        this.evidence = evidence;
        this.connection = connection;
        this.last = evidence.last();
        this.members = last.group().members();
        this.owners = last.owners();
        this.groupOption = "--group " + ShellWord.quote(last.group().groupId());
    }

    Cause healthy(List<Track> all) {
        List<Track> lagging =
                all.stream().filter(track -> track.last().lag() > 0).toList();
        List<String> advice = new ArrayList<>();
        if (members.isEmpty()) {
            advice.add(
                    all.stream().allMatch(track -> track.commits().isEmpty())
                            ? "The group has no members, so new records will wait unless a consumer reads them with assign()."
                            : "Its consumers commit without membership, as they do with assign().");
        }
        if (lagging.isEmpty()) {
            return cause(
                    Kind.NO_LAG, lagging, "No partition has a record that the group has not committed.", advice, null);
        } else if (lagging.stream()
                .allMatch(track -> track.last().waiting() == 0 && !track.last().isHeld())) {
            String text = "The lag of " + names(lagging) + " consists of transaction markers and aborted records.";
            return cause(Kind.ONLY_MARKERS, lagging, text, advice, null);
        }
        return cause(
                Kind.KEEPS_UP,
                lagging,
                "The lag is only what has come since the group was last at the end.",
                advice,
                null);
    }

    Cause noPartitions() {
        return cause(
                Kind.LAG_UNKNOWN,
                List.of(),
                "The group has no commit and no assigned partition in a topic that this client may describe.",
                List.of(
                        "Check that its consumers run, that their topics exist, and that you have the permission Describe on the topics."),
                describeMembers());
    }

    Cause unseen(Unseen why, List<TopicPartition> partitions) {
        String names = Report.some(partitions);
        String topic = partitions.get(0).topic();
        String doctor = command("kafka-doctor.sh", "--topic " + topic);
        return switch (why) {
            case NO_LEADER ->
                new Cause(
                        Kind.NO_LEADER,
                        partitions,
                        "No broker leads " + names + ", so nobody can read there.",
                        List.of("This command says what the partitions wait for:"),
                        doctor,
                        new JsonObject());
            case NO_ANSWER ->
                new Cause(
                        Kind.LAG_UNKNOWN,
                        partitions,
                        "No leader has told the offsets of " + names + " in time.",
                        List.of("Raise --timeout-ms if the network is slow. This command checks the brokers:"),
                        doctor,
                        new JsonObject());
            case FORBIDDEN ->
                new Cause(
                        Kind.LAG_UNKNOWN,
                        partitions,
                        "This client may not describe the topic of " + names + ".",
                        List.of("An administrator can allow it, with your user for NAME:"),
                        command(
                                "kafka-acls.sh",
                                "--add --allow-principal User:NAME --operation Describe --topic " + topic),
                        new JsonObject());
        };
    }

    Cause noCommit(List<Track> tracks) {
        return cause(
                Kind.LAG_UNKNOWN,
                tracks,
                "The group has no commit for " + names(tracks) + ", where records exist.",
                List.of(
                        "Only a consumer knows where it has started. Some clients commit only after they have read a record, and by default they skip the records from before their start."),
                null);
    }

    Cause deleted(List<Track> tracks) {
        Track first = tracks.get(0);
        return cause(
                Kind.OUT_OF_RANGE,
                tracks,
                "Records of " + names(tracks) + " were deleted before the group had committed them. The commit of "
                        + first.partition + " is " + first.last().committed() + ", but the log starts at "
                        + first.last().start() + ".",
                List.of(
                        "A consumer that starts there follows auto.offset.reset, and by default it skips the remaining records too.",
                        "To read them, stop the consumers, and run this command, first as it is and then with --execute in place of --dry-run:"),
                reset(tracks));
    }

    Cause beyondEnd(List<Track> tracks) {
        Track first = tracks.get(0);
        return cause(
                Kind.OUT_OF_RANGE,
                tracks,
                "The group has committed offsets that do not exist in " + names(tracks) + ". The commit of "
                        + first.partition + " is " + first.last().committed() + ", but the log ends at "
                        + first.last().end() + ".",
                List.of(
                        "That happens if a log has lost its end, or if the commits were copied from another cluster.",
                        "To read these partitions again, stop the consumers, and run this command, first as it is and then with --execute in place of --dry-run:"),
                reset(tracks));
    }

    /** @param transaction null if it is not known */
    Cause transaction(List<Track> tracks, OpenTransaction transaction) {
        Track first = tracks.get(0);
        String id = transaction == null ? null : transaction.transactionalId();
        String text = "For " + duration(first.heldMs())
                + ", the group has stood at the start of an open transaction in " + names(tracks) + " (offset "
                + first.last().stableEnd() + (tracks.size() == 1 ? "" : " of " + first.partition)
                + "). Consumers with read_committed cannot pass it.";
        List<String> advice = new ArrayList<>();
        String arguments;
        if (id != null) {
            advice.add("It belongs to the transactional id '" + id + "' (producer " + transaction.producerId()
                    + "), and began " + duration(transaction.ageMs()) + " ago. The coordinator aborts it when it is "
                    + duration(transaction.timeoutMs()) + " old (transaction.timeout.ms).");
            advice.add(
                    "Find out why that producer does not commit. A restart of it with the same transactional id aborts the transaction at once.");
            arguments = "describe --transactional-id " + ShellWord.quote(id);
        } else if (transaction != null) {
            advice.add(
                    "It belongs to producer " + transaction.producerId()
                            + ". No coordinator has shown it, so it hangs, or this client may not describe its transactional id.");
            advice.add(
                    "A hanging transaction never times out. An administrator finds it with this command once it is 15 minutes old, and can then abort it:");
            arguments = "find-hanging " + partitionOptions(first);
        } else {
            advice.add("Its producer is not known. With the permission Read on the topic, this command shows it:");
            arguments = "describe-producers " + partitionOptions(first);
        }
        return cause(Kind.OPEN_TRANSACTION, tracks, text, advice, command("kafka-transactions.sh", arguments))
                .with("transactionalId", id)
                .with("producerId", transaction == null ? null : transaction.producerId());
    }

    Cause repeatedRebalances(List<Track> tracks, Rebalances rebalances) {
        List<String> advice = new ArrayList<>(
                List.of(
                        "A deployment looks the same. Otherwise the consumers crash, miss their session timeout, or take longer than"
                                + " max.poll.interval.ms between two polls. In the last case, raise that setting or lower max.poll.records."));
        boolean isClassic = last.group().type() == GroupType.CLASSIC;
        advice.add(
                isClassic
                        ? "Broker " + last.group().coordinator().id()
                                + " logs the reason for each rebalance. Run this on its machine:"
                        : "The consumers' logs have the reasons. Repeat this command to see which members change:");
        return cause(
                Kind.REPEATED_REBALANCES,
                tracks,
                "The group has rebalanced " + rebalances.count() + " times in " + duration(last.atMs()) + ". "
                        + count(rebalances.left(), "member") + " left, and " + rebalances.joined() + " joined.",
                advice,
                isClassic
                        ? "grep -F "
                                + ShellWord.quote("Preparing to rebalance group "
                                        + last.group().groupId() + " ") + " logs/server.log"
                        : describeMembers());
    }

    Cause longRebalance(List<Track> tracks, Rebalances rebalances) {
        return cause(
                Kind.LONG_REBALANCE,
                tracks,
                "The group has been rebalancing for at least " + duration(rebalances.runningMs()) + ".",
                List.of(
                        "A rebalance waits for a busy member until its next poll (up to max.poll.interval.ms), and for one that was killed"
                                + " until its session times out. This command lists the members:"),
                describeMembers());
    }

    Cause noMembers(List<Track> tracks, long forMs) {
        return cause(
                Kind.NO_MEMBERS,
                tracks,
                "The group has no members, and no commit has moved in " + duration(forMs) + ".",
                List.of(
                        "Start its consumers. If they run, their logs say why they have left or cannot join. For example, a consumer"
                                + " leaves if it does not poll for max.poll.interval.ms.",
                        "Consumers that use assign() are never members. If yours do and commit rarely, observe for longer:"),
                observeLonger());
    }

    Cause unassigned(List<Track> tracks) {
        Set<String> read = owners.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
        List<String> unread = tracks.stream()
                .map(track -> track.partition.topic())
                .distinct()
                .filter(topic -> !read.contains(topic))
                .toList();
        List<String> advice = new ArrayList<>();
        if (!unread.isEmpty()) {
            advice.add("No member has any partition of " + Report.some(unread)
                    + ". If the application no longer subscribes to a topic,"
                    + " kafka-consumer-groups.sh --delete-offsets removes its old commits, and with them the lag.");
        }
        if (tracks.stream().anyMatch(track -> read.contains(track.partition.topic()))) {
            advice.add(
                    "Consumers notice added partitions only after metadata.max.age.ms (5 minutes unless changed). If it lasts, check their assignor.");
        }
        return cause(
                Kind.UNASSIGNED,
                tracks,
                "The group is stable, but none of its members has " + names(tracks) + ".",
                advice,
                describeMembers());
    }

    Cause quota(List<Track> tracks, Collection<Throttle> throttles, List<Quota> quotas) {
        int delayMs = throttles.stream().mapToInt(Throttle::delayMs).max().orElseThrow();
        Quota limit = quotas.stream().filter(Quota::limitsConsumers).findFirst().orElse(null);
        List<String> advice = new ArrayList<>();
        if (limit == null) {
            advice.add(
                    evidence.quotas() == null
                            ? "To name the quota, this check needs the permission DescribeConfigs on the cluster."
                            : "No quota setting matches the client, so the limit comes from a plugin, or was just removed.");
        } else {
            advice.add("In effect on each broker: "
                    + Report.some(quotas.stream().map(Quota::text).toList()) + ".");
            advice.add(
                    "If the brokers can bear more, raise the quota for all clients that it covers. This command doubles it:");
        }
        return cause(
                        Kind.QUOTA,
                        tracks,
                        "Brokers keep delaying " + readers(tracks) + " because of a quota, lately by "
                                + duration(delayMs) + ". That affects " + names(tracks) + ".",
                        advice,
                        limit == null
                                ? command("kafka-clients.sh", "--sort throttle")
                                : command(
                                        "kafka-configs.sh",
                                        "--alter " + limit.options() + " --add-config " + limit.setting(2)))
                .with("throttleMs", delayMs);
    }

    Cause stuck(List<Track> tracks) {
        long stillMs = tracks.stream().mapToLong(Track::stillMs).min().orElseThrow();
        List<String> advice = new ArrayList<>();
        advice.add("Look at the log and a thread dump of " + readers(tracks)
                + ". A consumer may retry a record, hang, have paused" + " a partition, or be busy with a long batch.");
        addPossibleQuotas(tracks, advice);
        Track first = tracks.get(0);
        String command = null;
        if (first.last().hasCommit()) {
            advice.add("This command prints the first record that waits in " + first.partition + ":");
            command = command(
                    "kafka-console-consumer.sh",
                    partitionOptions(first) + " --offset " + first.last().next() + " --max-messages 1");
        }
        return cause(
                Kind.STUCK_PARTITION,
                tracks,
                "For " + duration(stillMs) + ", the group has committed nothing in " + names(tracks)
                        + " although records wait, while other partitions moved on.",
                advice,
                command);
    }

    /** @param paces those of the members with this kind of speed */
    Cause speed(Kind kind, List<Pace> paces) {
        Pace pace = Pace.sum(paces);
        Long catchUpMs =
                kind == Kind.CATCHING_UP ? paces.stream().map(Pace::catchUpMs).reduce(0L, Math::max) : null;
        String outlook =
                switch (kind) {
                    case TOO_SLOW -> "The lag grows, so the group does not catch up.";
                    case CATCHING_UP -> "At these rates, it catches up in about " + withMinutes(catchUpMs) + ".";
                    default ->
                        "That is about equal, so the lag stays. The consumers are at their limit, or they commit with a delay.";
                };
        String text = "In " + names(pace.tracks()) + ", producers write "
                + Quantities.rate(pace.producedPerSec()).replace("/", " records/") + " and the group reads "
                + Quantities.rate(pace.consumedPerSec()) + ". " + outlook;
        return cause(
                        kind,
                        pace.tracks(),
                        text,
                        speedAdvice(pace.tracks()),
                        command("kafka-consumer-groups.sh", "--describe " + groupOption))
                .with("producedPerSec", Math.round(pace.producedPerSec() * 100) / 100.0)
                .with("consumedPerSec", Math.round(pace.consumedPerSec() * 100) / 100.0)
                .with("catchUpMs", catchUpMs);
    }

    private List<String> speedAdvice(List<Track> tracks) {
        List<String> advice = new ArrayList<>();
        addPossibleQuotas(tracks, advice);
        List<Track> still =
                tracks.stream().filter(track -> track.commits().isEmpty()).toList();
        if (!still.isEmpty()) {
            advice.add("The commit of " + names(still)
                    + " has not moved. That can be normal, because a busy consumer reads its partitions in turn.");
        }
        long idle = members.stream()
                .filter(member -> member.assignment().topicPartitions().isEmpty())
                .count();
        if (members.isEmpty()) {
            advice.add(
                    "The consumers commit without membership, as they do with assign(). To read faster, spread the partitions over more of them, or speed up their processing.");
        } else if (tracks.stream()
                .map(track -> owners.get(track.partition))
                .filter(Objects::nonNull)
                .allMatch(member -> member.assignment().topicPartitions().size() == 1)) {
            advice.add("More consumers would not help, because only one member can read a partition"
                    + (idle > 0 ? ", and the group has " + count(idle, "member") + " without a partition already" : "")
                    + ". To read faster, speed up the processing in " + readers(tracks)
                    + ". More partitions help only with new records, and move keys.");
        } else if (idle > 0) {
            advice.add("The group has " + count(idle, "member")
                    + " without a partition, while others have several. Check their subscriptions and the assignor.");
        } else {
            advice.add("To read faster, speed up the processing in " + readers(tracks)
                    + ", or add consumers: the group has " + count(members.size(), "member") + " for "
                    + count(owners.size(), "partition") + ".");
        }
        return advice;
    }

    Cause unknown(List<Track> tracks, Rebalances rebalances) {
        List<String> advice = new ArrayList<>();
        String text;
        if (rebalances.count() > 0) {
            text = "A rebalance has disturbed the observation of " + names(tracks) + ".";
        } else if (last.atMs() < LagRules.PATIENCE_MS) {
            text = "An observation of " + duration(last.atMs()) + " is too short to judge " + names(tracks) + ".";
        } else if (tracks.stream().allMatch(track -> track.commits().isEmpty())) {
            text = "The group has committed nothing in " + names(tracks) + " for " + duration(last.atMs()) + ".";
            advice.add(
                    "The consumers may hang, be busy with a long batch, or commit rarely, as Kafka Streams (30 s) and Kafka Connect (60 s) do.");
        } else {
            text = "The commits of " + names(tracks) + " were too few or too irregular to measure a speed.";
        }
        List<Track> ofOne = tracks.stream()
                .filter(track -> track.last().lag() == 1 && track.commits().isEmpty())
                .toList();
        if (!ofOne.isEmpty()) {
            advice.add(
                    "The lag of " + names(ofOne)
                            + " is 1. That also remains if an application commits the offset of its last record, and not the next one.");
        }
        if (tracks.stream().anyMatch(track -> evidence.unreadable().contains(track.partition.topic()))) {
            advice.add(
                    "A small lag can consist of transaction markers. To check that, this client needs the permission Read on "
                            + Report.some(List.copyOf(evidence.unreadable())) + ".");
        }
        addPossibleQuotas(tracks, advice);
        advice.add("A longer observation may tell:");
        return cause(Kind.CAUSE_UNKNOWN, tracks, text, advice, observeLonger());
    }

    /** A quota looks like a slow consumer if the brokers do not tell whom they delay, or if the consumers' client ids are not known. */
    private void addPossibleQuotas(List<Track> tracks, List<String> advice) {
        List<Track> delayed = tracks.stream()
                .filter(track -> owners.containsKey(track.partition)
                        && evidence.samples().stream().anyMatch(sample -> sample.throttles()
                                .containsKey(owners.get(track.partition).consumerId())))
                .toList();
        if (!delayed.isEmpty()) {
            advice.add("Brokers have delayed " + readers(delayed)
                    + " because of a quota. It is not proven that this slows down its reading.");
        }
        String blindness =
                members.isEmpty() ? "consumers without membership cannot be identified" : evidence.throttleBlindness();
        if (blindness == null) {
            return;
        }
        Set<String> clientIds = tracks.stream()
                .map(track -> owners.get(track.partition))
                .filter(Objects::nonNull)
                .map(MemberDescription::clientId)
                .collect(Collectors.toSet());
        List<String> possible = evidence.quotas() == null
                ? List.of("the quota settings are not visible either")
                : evidence.quotas().stream()
                        .filter(Quota::limitsConsumers)
                        .filter(quota -> clientIds.isEmpty()
                                || clientIds.stream().anyMatch(id -> quota.matches(ClientQuotaEntity.CLIENT_ID, id)))
                        .map(Quota::text)
                        .toList();
        if (!possible.isEmpty()) {
            advice.add(
                    "A quota may be the reason (" + Report.some(possible) + "). Delays could not be checked, because "
                            + blindness + ". The consumers' metric fetch-throttle-time-avg shows them.");
        }
    }

    private static Cause cause(Kind kind, List<Track> tracks, String text, List<String> advice, String command) {
        return new Cause(
                kind, tracks.stream().map(track -> track.partition).toList(), text, advice, command, new JsonObject());
    }

    private static String names(List<Track> tracks) {
        return Report.some(tracks.stream().map(track -> track.partition).toList());
    }

    private String readers(List<Track> tracks) {
        List<String> names = tracks.stream()
                .map(track -> owners.get(track.partition))
                .filter(Objects::nonNull)
                .map(member -> "'" + member.clientId() + "' on " + member.host().replaceFirst("^/", ""))
                .distinct()
                .toList();
        return names.isEmpty()
                ? "the consumers"
                : (names.size() == 1 ? "the client " : "the clients ") + Report.some(names);
    }

    private static String partitionOptions(Track track) {
        return "--topic " + track.partition.topic() + " --partition " + track.partition.partition();
    }

    private String command(String script, String arguments) {
        return script + " " + connection + " " + arguments;
    }

    private String describeMembers() {
        return command("kafka-consumer-groups.sh", "--describe " + groupOption + " --members --verbose");
    }

    private String observeLonger() {
        long seconds = Math.min(LagCheck.MAX_SECONDS, Math.max(LONGER_SECONDS, last.atMs() / 1000 * 2));
        return command("kafka-doctor.sh", groupOption + " --observe " + seconds);
    }

    private String reset(List<Track> tracks) {
        Map<String, String> byTopic = tracks.stream()
                .map(track -> track.partition)
                .collect(Collectors.groupingBy(
                        TopicPartition::topic,
                        TreeMap::new,
                        Collectors.mapping(each -> String.valueOf(each.partition()), Collectors.joining(","))));
        StringBuilder arguments = new StringBuilder("--reset-offsets " + groupOption);
        byTopic.forEach((topic, partitions) -> arguments.append(" --topic " + topic + ":" + partitions));
        return command("kafka-consumer-groups.sh", arguments + " --to-earliest --dry-run");
    }

    /** Without its minutes, 1 h 48 min would read as one hour. */
    private static String withMinutes(long ms) {
        return ms < TimeUnit.HOURS.toMillis(1) || ms >= TimeUnit.DAYS.toMillis(2)
                ? duration(ms)
                : duration(ms) + " " + TimeUnit.MILLISECONDS.toMinutes(ms) % 60 + " min";
    }
}
