package io.barnabas.tools.encryption;

import static io.barnabas.common.Quantities.bytes;
import static io.barnabas.common.Quantities.count;
import static io.barnabas.tools.JsonObject.constant;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import io.barnabas.common.message.DescribeEncryptionResponseData.EncryptedReplica;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Report;
import io.barnabas.tools.StepwiseResult;
import io.barnabas.tools.encryption.EncryptionSurvey.Broker;
import io.barnabas.tools.encryption.EncryptionSurvey.Replica;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Prints the state of the brokers and replicas. */
final class EncryptionReport extends Report {
    private final StepwiseResult result;

    EncryptionReport(StepwiseResult result) {
        super(result.text());
        this.result = result;
    }

    void problems(String heading, RemainingWork remaining) {
        sentences(heading, remaining.sentences());
        result.add(json -> json.with("problems", remaining.json()));
    }

    /** @param encrypted whether the settings ask to encrypt a topic */
    void status(EncryptionSurvey survey, Predicate<String> encrypted, boolean eachReplica) {
        result.add(json -> json.with(
                        "encryptsByDefault", survey.anyOfOurs().response().encryptsByDefault())
                .withEach("brokers", survey.brokers(), EncryptionReport::json)
                .withEach("topics", byTopic(survey), (topic, replicas) -> new JsonObject()
                        .with("topic", topic)
                        .with("enabled", encrypted.test(topic))
                        .withEach("replicas", replicas, EncryptionReport::json)));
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

    private static JsonObject json(Broker broker) {
        var response = broker.response();
        return new JsonObject()
                .with("brokerId", broker.id())
                .with("state", constant(state(broker)))
                .with("masterKey", response == null || response.masterKey().isEmpty() ? null : response.masterKey())
                .with("apacheCanOpen", response == null ? null : !response.marked());
    }

    private static JsonObject json(Replica replica) {
        EncryptedReplica log = replica.log();
        boolean isOpen = log != null && !log.offline();
        return new JsonObject()
                .with("partition", replica.partition().partition())
                .with("brokerId", replica.broker().id())
                .with("state", constant(state(replica)))
                .with("encryptedBytes", isOpen ? log.encryptedBytes() : null)
                .with("plainBytes", isOpen ? log.plainBytes() : null)
                .with("masterKey", log == null || log.masterKey().isEmpty() ? null : log.masterKey());
    }

    private static Map<String, List<Replica>> byTopic(EncryptionSurvey survey) {
        return survey.replicas().stream()
                .collect(groupingBy(each -> each.partition().topic(), TreeMap::new, toList()));
    }

    private void topics(EncryptionSurvey survey, Predicate<String> encrypted) {
        Map<String, List<Replica>> topics = byTopic(survey);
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
