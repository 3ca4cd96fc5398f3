package io.barnabas.console.action;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DeleteRecordsRequestData;
import io.barnabas.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import io.barnabas.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import io.barnabas.common.message.DeleteRecordsResponseData;
import io.barnabas.common.message.DeleteTopicsRequestData;
import io.barnabas.common.message.DeleteTopicsResponseData;
import io.barnabas.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.groups.GroupTable;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Section;
import io.barnabas.http.Request;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.handler.Auditor.Subject;
import io.barnabas.server.link.BrokerClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Deletes the messages of a topic, or the topic itself. */
final class TopicDeletion {
    private static final int MAX_RECORDS_VERSION = 2;
    /** The last version that addresses topics by name only. Topics of old clusters have no ids. */
    private static final int MAX_TOPICS_VERSION = 5;

    private static final String NEEDS_DELETE = "A topic can only be emptied if its cleanup.policy has delete.";
    private static final List<String> COLUMNS = List.of("Partition", "Messages");

    private final Supplier<MetadataImage> metadata;
    private final BrokerClient brokers;
    private final TopicSettings settings;
    private final BiFunction<TopicImage, User, StoredMessages> stored;
    private final GroupTable groups;

    TopicDeletion(
            Supplier<MetadataImage> metadata,
            BrokerClient brokers,
            TopicSettings settings,
            BiFunction<TopicImage, User, StoredMessages> stored,
            GroupTable groups) {
        this.metadata = metadata;
        this.brokers = brokers;
        this.settings = settings;
        this.stored = stored;
        this.groups = groups;
    }

    ActionPlan planEmptying(Request request, User user) {
        ApiKeys api = ApiKeys.DELETE_RECORDS;
        TopicImage topic = Checks.topic(metadata.get(), user, api, AclOperation.DELETE, request.parameter("topic"));
        if (!SettingEffect.deletes(Checks.settings(settings, topic.name()))) {
            throw new ActionException(NEEDS_DELETE);
        }
        StoredMessages messages = stored.apply(topic, user);
        Map<TopicPartition, Long> ends = messages.ends();
        if (ends.size() < topic.partitionCount()) {
            throw new ActionException("Not all leaders of the topic answer. Try again in a few seconds.");
        } else if (messages.all().isNothing()) {
            throw new ActionException("The topic is empty already.");
        }
        return new ActionPlan(
                Subject.of(api, ResourceType.TOPIC, topic.name()),
                "Empty topic " + topic.name(),
                "This deletes " + messages.all().words() + " for good, also if consumers have not read them.",
                List.of("Messages that arrive from now on stay. So do the settings, and the offsets of groups."),
                COLUMNS,
                messages.rows(),
                Address.of("/topic", "name", topic.name()),
                confirming -> {
                    Checks.sameTopic(metadata.get(), confirming, api, AclOperation.DELETE, topic);
                    return empty(topic.name(), ends);
                });
    }

    private List<String> empty(String topic, Map<TopicPartition, Long> ends) {
        MetadataImage image = metadata.get();
        Map<Integer, DeleteRecordsTopic> byLeader = new TreeMap<>();
        ends.forEach((tp, end) -> byLeader.computeIfAbsent(
                        image.hasLeader(topic, tp.partition())
                                ? image.partition(topic, tp.partition()).leader()
                                : -1,
                        leader -> new DeleteRecordsTopic().setName(topic))
                .partitions()
                .add(new DeleteRecordsPartition()
                        .setPartitionIndex(tp.partition())
                        .setOffset(end)));
        Map<Integer, CompletableFuture<DeleteRecordsResponseData>> responses = new TreeMap<>();
        byLeader.forEach((leader, led) -> responses.put(
                leader,
                brokers.send(
                        leader,
                        new DeleteRecordsRequestData().setTopics(List.of(led)).setTimeoutMs(Checks.TIMEOUT_MS),
                        MAX_RECORDS_VERSION,
                        (DeleteRecordsResponseData read) -> read)));
        List<String> problems = new ArrayList<>();
        responses.forEach((leader, answer) -> {
            DeleteRecordsResponseData response = BrokerClient.await(answer);
            if (response == null) {
                byLeader.get(leader)
                        .partitions()
                        .forEach(asked ->
                                problems.add("Partition " + asked.partitionIndex() + ": Its leader does not answer."));
                return;
            }
            response.topics().stream()
                    .flatMap(result -> result.partitions().stream())
                    .filter(result -> result.errorCode() != Errors.NONE.code())
                    .forEach(result -> problems.add("Partition " + result.partitionIndex() + ": "
                            + (result.errorCode() == Errors.POLICY_VIOLATION.code()
                                    ? NEEDS_DELETE
                                    : Checks.reason(result.errorCode(), null))));
        });
        return problems;
    }

    private static String inUse(List<GroupTable.Row> readers) {
        Stream<String> names = readers.stream()
                .sorted(Comparator.comparing(row -> !hasMembers(row)))
                .map(row -> row.id() + (hasMembers(row) ? " (" + Format.count(row.members(), "member") + ")" : ""));
        return readers.isEmpty()
                ? ""
                : " It is read by " + Format.count(readers.size(), "group") + ": " + Format.some(names, readers.size())
                        + ".";
    }

    private static boolean hasMembers(GroupTable.Row group) {
        return group.members() != null && group.members() > 0;
    }

    ActionPlan planDeletion(Request request, User user) {
        ApiKeys api = ApiKeys.DELETE_TOPICS;
        TopicImage topic = Checks.topic(metadata.get(), user, api, AclOperation.DELETE, request.parameter("topic"));
        StoredMessages messages = stored.apply(topic, user);
        GroupTable.Readers readers = groups.readers(topic.name(), user);
        return new ActionPlan(
                Subject.of(api, ResourceType.TOPIC, topic.name()),
                "Delete topic " + topic.name(),
                "The topic is deleted for good, with its settings and the offsets of groups in it. It has "
                        + (messages.all().isNothing()
                                ? "no messages"
                                : messages.all().words()) + "." + inUse(readers.rows()),
                readers.problems(),
                COLUMNS,
                messages.rows(),
                Section.TOPICS.path(),
                confirming -> {
                    Checks.sameTopic(metadata.get(), confirming, api, AclOperation.DELETE, topic);
                    DeletableTopicResult result = Checks.await(
                            "The controller",
                            brokers.send(
                                    metadata.get().controllerId(),
                                    new DeleteTopicsRequestData()
                                            .setTopicNames(List.of(topic.name()))
                                            .setTimeoutMs(Checks.TIMEOUT_MS),
                                    MAX_TOPICS_VERSION,
                                    (DeleteTopicsResponseData read) ->
                                            read.responses().get(0)));
                    Checks.noError(result.errorCode(), result.errorMessage());
                    return List.of();
                });
    }
}
