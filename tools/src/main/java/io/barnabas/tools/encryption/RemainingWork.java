package io.barnabas.tools.encryption;

import static io.barnabas.common.Quantities.bytes;
import static io.barnabas.common.Quantities.count;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeEncryptionResponseData.EncryptedReplica;
import io.barnabas.common.message.DescribeEncryptionResponseData.StrayKey;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Report;
import io.barnabas.tools.encryption.EncryptionSurvey.Broker;
import io.barnabas.tools.encryption.EncryptionSurvey.Kind;
import io.barnabas.tools.encryption.EncryptionSurvey.Replica;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The work that remains until the brokers' encryption has reached a goal, and how long to wait for it. */
final class RemainingWork {
    /** The number of polls to wait for a reported problem to end. A broker retries every few seconds, so a problem may be out of date. */
    private static final int PROBLEM_TIMEOUT_POLLS = 10;

    /**
     * The number of polls to wait for a delay that ends by itself. The longest is the removal of a deleted topic's files, a minute by
     * default.
     */
    private static final int DELAY_TIMEOUT_POLLS = 180;

    /** The number of polls to wait for stray logs, which a broker checks every five seconds. */
    private static final int STRAY_TIMEOUT_POLLS = 30;

    private record Reason(int brokerId, String sentence) {}

    /** Each reason with the partitions that it is about, if any. */
    private final Map<Reason, List<TopicPartition>> reasons = new LinkedHashMap<>();

    private int timeoutPolls;
    private int workingReplicas;
    private long workingBytes;

    /** Returns only the problems that need an operator. */
    static RemainingWork problems(EncryptionSurvey survey, Predicate<String> encrypted) {
        RemainingWork remaining = new RemainingWork();
        boolean differ = survey.brokers(Kind.BARNABAS).stream()
                        .map(broker -> broker.response().masterKey())
                        .filter(key -> !key.isEmpty())
                        .distinct()
                        .count()
                > 1;
        for (Broker broker : survey.brokers(Kind.BARNABAS)) {
            String key = broker.response().masterKey();
            if (broker.response().masterKeyProblem() != null) {
                remaining.add(broker, null, ": " + broker.response().masterKeyProblem(), 0);
            } else if (differ && !key.isEmpty()) {
                String text = " uses " + key
                        + ", and other brokers do not. Give every broker all these keys, with the right one as the"
                        + " newest, and run --rotate.";
                remaining.add(broker, null, text, 0);
            }
        }
        for (Replica replica : survey.replicas()) {
            if (!remaining.addTrouble(
                            replica, encrypted.test(replica.partition().topic()))
                    && replica.log() != null
                    && !replica.broker().response().rotating()) {
                remaining.addLeftOut(replica, replica.broker().response().masterKey());
            }
        }
        return remaining;
    }

    /** The goal is that no broker needs another master key than these. */
    static RemainingWork ofBackup(EncryptionSurvey survey, Set<String> names) {
        RemainingWork remaining = new RemainingWork();
        remaining.addUnreachable(survey);
        for (Broker broker : survey.brokers(Kind.BARNABAS)) {
            Stream.of(
                            Stream.of(broker.response().masterKey()),
                            broker.response().replicas().stream().map(EncryptedReplica::masterKey),
                            broker.response().strayKeys().stream().map(StrayKey::masterKey))
                    .flatMap(keys -> keys)
                    .filter(key -> !key.isEmpty() && !names.contains(key))
                    .forEach(key -> remaining.add(broker, null, " needs " + key + ", which the file lacks.", 0));
            remaining.addFailedCheck(broker);
        }
        survey.replicas().forEach(replica -> remaining.addTrouble(replica, false));
        return remaining;
    }

    /**
     * @param wanted returns the setting of a topic that all brokers must have learned; null if it is unknown
     * @param byDefault the default that all brokers must have learned; null if it is unknown
     */
    static RemainingWork ofSettings(EncryptionSurvey survey, Function<String, Boolean> wanted, Boolean byDefault) {
        RemainingWork remaining = new RemainingWork();
        for (Broker broker : survey.brokers(Kind.BARNABAS)) {
            if (byDefault != null && broker.response().encryptsByDefault() != byDefault) {
                remaining.add(broker, null, " still has the old default.", DELAY_TIMEOUT_POLLS);
            }
        }
        for (Replica replica : survey.replicas()) {
            Boolean goal = wanted.apply(replica.partition().topic());
            EncryptedReplica log = replica.log();
            if (log != null && goal != null && log.wanted() != goal) {
                remaining.add(replica.broker(), replica, " still has the old setting.", DELAY_TIMEOUT_POLLS);
            } else if (!remaining.addTrouble(replica, Boolean.TRUE.equals(goal)) && log != null && !log.settled()) {
                remaining.addWork(
                        replica, " is still rewriting.", log.wanted() ? log.plainBytes() : log.encryptedBytes());
            }
        }
        return remaining;
    }

    /** The goal is that Apache Kafka can open all log directories. */
    static RemainingWork ofAnyKey(EncryptionSurvey survey) {
        RemainingWork remaining = ofSettings(survey, topic -> false, false);
        remaining.addUnreachable(survey);
        for (Broker broker : survey.brokers(Kind.BARNABAS)) {
            if (broker.response().marked()) {
                // The mark cannot go while a replica has a problem.
                boolean stuck = broker.response().replicas().stream().anyMatch(log -> log.problem() != null);
                remaining.add(
                        broker, null, " still has the mark that stops Apache Kafka.", stuck ? 0 : DELAY_TIMEOUT_POLLS);
            }
            for (StrayKey stray : broker.response().strayKeys()) {
                String text = " has the encrypted stray log " + stray.path() + ". If it stays, move or delete it.";
                remaining.add(broker, null, text, 0);
            }
        }
        return remaining;
    }

    /**
     * The goal is that no broker needs an older master key.
     *
     * @param newest each broker's answer to RewrapKeys
     * @param failures the reason for each broker that has not answered
     * @param added the master key that this command has created, or null
     */
    static RemainingWork ofOldKeys(
            EncryptionSurvey survey, Map<Integer, String> newest, Map<Integer, String> failures, String added) {
        RemainingWork remaining = new RemainingWork();
        remaining.addUnreachable(survey);
        for (Broker broker : survey.brokers(Kind.BARNABAS)) {
            String key = newest.get(broker.id());
            for (StrayKey stray : broker.response().strayKeys()) {
                if (!stray.masterKey().equals(key)) {
                    String text = " still needs " + stray.masterKey() + " for the stray log " + stray.path() + ".";
                    remaining.add(broker, null, text, STRAY_TIMEOUT_POLLS);
                }
            }
            if (key != null) {
                remaining.addFailedCheck(broker);
            }
            if (broker.response().rotating()) {
                boolean stuck = broker.response().masterKeyProblem() != null;
                remaining.add(broker, null, " has not wrapped all its keys yet.", stuck ? 0 : DELAY_TIMEOUT_POLLS);
            }
            if (key == null
                    && (broker.response().marked()
                            || !broker.response().masterKey().isEmpty())) {
                remaining.add(
                        broker,
                        null,
                        ": " + failures.getOrDefault(broker.id(), "It came too late for the request."),
                        0);
            } else if (key != null && added != null && !key.equals(added)) {
                remaining.add(
                        broker,
                        null,
                        " still has " + key + " as its newest master key. Add the new key to its key file.",
                        0);
            } else if (key != null
                    && added == null
                    && Set.copyOf(newest.values()).size() > 1) {
                remaining.add(
                        broker,
                        null,
                        " has " + key
                                + " as its newest master key, and other brokers do not. Make the right key the last"
                                + " one in all key files.",
                        0);
            }
        }
        for (Replica replica : survey.replicas()) {
            remaining.addOldKey(replica, newest.get(replica.broker().id()));
        }
        return remaining;
    }

    /** @param key the broker's new master key; null if it has none */
    private void addOldKey(Replica replica, String key) {
        EncryptedReplica log = replica.log();
        // An offline log may have a key that its broker could not even read.
        boolean safe = log != null
                && (log.masterKey().isEmpty() ? !log.offline() : log.masterKey().equals(key));
        if (!safe && !addTrouble(replica, false) && log != null && key != null) {
            if (replica.broker().response().rotating()) {
                addWork(replica, " still needs " + log.masterKey() + ".", 0);
            } else {
                addLeftOut(replica, key);
            }
        }
    }

    /** Reports a replica that still needs an old master key. A broker that restarts does not continue a rotation. */
    private void addLeftOut(Replica replica, String masterKey) {
        String key = replica.log().masterKey();
        if (!key.isEmpty() && !key.equals(masterKey)) {
            add(replica.broker(), replica, " still needs " + key + ". To finish the rotation, run --rotate.", 0);
        }
    }

    private void addFailedCheck(Broker broker) {
        String problem = broker.response().masterKeyProblem();
        if (problem != null && !problem.equals(Keyring.NO_MASTER_KEY)) {
            add(broker, null, ": " + problem, PROBLEM_TIMEOUT_POLLS);
        }
    }

    /** Reports all unreachable brokers, including those without a replica that this client may see. */
    private void addUnreachable(EncryptionSurvey survey) {
        survey.brokers(Kind.UNREACHABLE).forEach(broker -> add(broker, null, " does not answer.", DELAY_TIMEOUT_POLLS));
    }

    /** Reports what keeps a replica from reaching the goal, and returns whether there is such a problem. */
    private boolean addTrouble(Replica replica, boolean encrypted) {
        Broker broker = replica.broker();
        if (broker.kind() == Kind.ABSENT) {
            add(broker, replica, " is absent. Start it, or reassign its replicas.", 0);
        } else if (broker.kind() == Kind.UNREACHABLE) {
            add(broker, replica, " does not answer.", DELAY_TIMEOUT_POLLS);
        } else if (broker.kind() == Kind.APACHE && encrypted) {
            add(broker, replica, " runs Apache Kafka, and stores the records readable. Reassign its replicas.", 0);
        } else if (replica.problem() != null) {
            add(broker, replica, ": " + replica.problem(), PROBLEM_TIMEOUT_POLLS);
        } else {
            return false;
        }
        return true;
    }

    private void addWork(Replica replica, String text, long bytes) {
        add(replica.broker(), replica, text, 0);
        workingReplicas++;
        workingBytes += bytes;
    }

    /** @param replica null for a sentence about the whole broker */
    private void add(Broker broker, Replica replica, String text, int polls) {
        List<TopicPartition> partitions = reasons.computeIfAbsent(
                new Reason(broker.id(), "Broker " + broker.id() + text), first -> new ArrayList<>());
        if (replica != null) {
            partitions.add(replica.partition());
        }
        timeoutPolls = Math.max(timeoutPolls, polls);
    }

    boolean isWorking() {
        return workingReplicas > 0;
    }

    /** The number of polls to wait while no replica is working. */
    int timeoutPolls() {
        return timeoutPolls;
    }

    String progress() {
        return isWorking()
                ? "Left: " + count(workingReplicas, "replica")
                        + (workingBytes == 0 ? "" : ", " + bytes(workingBytes) + " to rewrite") + "..."
                : "Waiting for the brokers...";
    }

    /** Empty if the goal is reached. */
    List<String> sentences() {
        return reasons.entrySet().stream()
                .map(each -> (each.getValue().isEmpty() ? "" : Report.some(each.getValue()) + ": ")
                        + each.getKey().sentence())
                .toList();
    }

    List<JsonObject> json() {
        return reasons.entrySet().stream()
                .map(each -> new JsonObject()
                        .with("brokerId", each.getKey().brokerId())
                        .with("message", each.getKey().sentence())
                        .withEach("partitions", each.getValue(), JsonObject::ofPartition))
                .toList();
    }
}
