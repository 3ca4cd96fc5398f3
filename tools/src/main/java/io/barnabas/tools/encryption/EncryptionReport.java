package io.barnabas.tools.encryption;

import static io.barnabas.common.Quantities.bytes;
import static io.barnabas.common.Quantities.count;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import io.barnabas.common.message.DescribeEncryptionResponseData.EncryptedReplica;
import io.barnabas.tools.Report;
import io.barnabas.tools.encryption.EncryptionSurvey.Broker;
import io.barnabas.tools.encryption.EncryptionSurvey.Replica;
import java.io.PrintStream;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Prints the state of the brokers and replicas. */
final class EncryptionReport extends Report {
    EncryptionReport(PrintStream out) {
        super(out);
    }

    /** @param encrypted whether the settings ask to encrypt a topic */
    void status(EncryptionSurvey survey, Predicate<String> encrypted, boolean eachReplica) {
        out.println("Topics without a setting of their own are "
                + (survey.anyOfOurs().response().encryptsByDefault() ? "encrypted." : "not encrypted."));
        table(
                survey.brokers(),
                List.of(
                        new Column<>("BROKER", each -> String.valueOf(each.id())),
                        new Column<>("STATE", EncryptionReport::state),
                        new Column<>(
                                "MASTER-KEY",
                                each -> each.response() == null
                                        ? "-"
                                        : key(each.response().masterKey())),
                        new Column<>(
                                "APACHE-CAN-OPEN",
                                each -> each.response() == null
                                        ? "-"
                                        : each.response().marked() ? "no" : "yes")));
        if (eachReplica) {
            table(
                    survey.replicas(),
                    List.of(
                            new Column<>("PARTITION", each -> each.partition().toString()),
                            new Column<>(
                                    "BROKER",
                                    each -> String.valueOf(each.broker().id())),
                            new Column<>(
                                    "SETTING",
                                    each -> encrypted.test(each.partition().topic()) ? "on" : "off"),
                            new Column<>("STATE", EncryptionReport::state),
                            new Column<>("ENCRYPTED", each -> size(List.of(each), EncryptedReplica::encryptedBytes)),
                            new Column<>("PLAIN", each -> size(List.of(each), EncryptedReplica::plainBytes)),
                            new Column<>(
                                    "MASTER-KEY",
                                    each -> each.log() == null
                                            ? "-"
                                            : key(each.log().masterKey()))));
        } else {
            topics(survey, encrypted);
        }
    }

    private void topics(EncryptionSurvey survey, Predicate<String> encrypted) {
        TreeMap<String, List<Replica>> topics = survey.replicas().stream()
                .collect(groupingBy(each -> each.partition().topic(), TreeMap::new, toList()));
        table(
                List.copyOf(topics.keySet()),
                List.of(
                        new Column<>("TOPIC", topic -> topic),
                        new Column<>("SETTING", topic -> encrypted.test(topic) ? "on" : "off"),
                        new Column<>("ENCRYPTED", topic -> size(topics.get(topic), EncryptedReplica::encryptedBytes)),
                        new Column<>("PLAIN", topic -> size(topics.get(topic), EncryptedReplica::plainBytes)),
                        new Column<>("REPLICAS", topic -> states(topics.get(topic)))));
    }

    private static String states(List<Replica> replicas) {
        return replicas.stream()
                .collect(groupingBy(EncryptionReport::state, TreeMap::new, counting()))
                .entrySet()
                .stream()
                .map(each -> count(each.getValue()) + " " + each.getKey())
                .collect(joining(", "));
    }

    private static String state(Broker broker) {
        return switch (broker.kind()) {
            case BARNABAS -> "up";
            case APACHE -> "Apache Kafka";
            case UNREACHABLE -> "unreachable";
            case ABSENT -> "absent";
        };
    }

    private static String state(Replica replica) {
        EncryptedReplica log = replica.log();
        return switch (replica.broker().kind()) {
            case APACHE -> "plain on Apache Kafka";
            case UNREACHABLE, ABSENT -> state(replica.broker());
            case BARNABAS -> {
                if (log == null || log.offline()) {
                    yield "offline";
                } else if (log.settled()) {
                    yield log.wanted() ? "encrypted" : "plain";
                }
                yield log.problem() != null ? "failing" : log.wanted() ? "being encrypted" : "being decrypted";
            }
        };
    }

    private static String size(List<Replica> replicas, ToLongFunction<EncryptedReplica> part) {
        List<EncryptedReplica> open = replicas.stream()
                .map(Replica::log)
                .filter(Objects::nonNull)
                .filter(log -> !log.offline())
                .toList();
        return open.isEmpty() ? "-" : bytes(open.stream().mapToLong(part).sum());
    }

    private static String key(String name) {
        return name.isEmpty() ? "none" : name;
    }
}
