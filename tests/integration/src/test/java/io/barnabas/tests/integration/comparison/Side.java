package io.barnabas.tests.integration.comparison;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerOfProduct;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.WireClient;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/** One of the two brokers. It maps the names that steps use to the ids in this broker. */
final class Side implements AutoCloseable {
    /** How often a share group delivers a record. */
    static final int DELIVERY_LIMIT = 3;

    private static final int EARLIEST = -2;
    private static final Duration LIMIT = Duration.ofSeconds(60);
    /** Responses that are retried, as clients do: a loading or busy coordinator, or a topic that is being deleted. */
    private static final Pattern NOT_YET = Pattern.compile("errorCode=(14|15|16|51)\\b|(marked|queued) for deletion");

    private static final String[] SETTINGS = {
        "offsets.topic.num.partitions=1",
        "transaction.state.log.num.partitions=1",
        "zookeeper.session.timeout.ms=6000",
        // Disable retention, because its timing would differ between the brokers.
        "log.initial.task.delay.ms=100000000",
        "log.cleaner.backoff.ms=100"
    };

    private static final String[] KAFKA_4_SETTINGS = {
        "offsets.topic.num.partitions=1",
        // Members send heartbeats only in steps, so nothing may expire.
        "group.consumer.session.timeout.ms=3600000",
        "group.consumer.max.session.timeout.ms=3600000",
        "group.consumer.assignment.interval.ms=0",
        "group.share.session.timeout.ms=3600000",
        "group.share.max.session.timeout.ms=3600000",
        // A group lives for some seconds.
        "group.share.record.lock.duration.ms=60000",
        "group.share.assignment.interval.ms=0",
        "group.share.delivery.count.limit=" + DELIVERY_LIMIT,
        "share.coordinator.state.topic.num.partitions=1",
        "share.coordinator.state.topic.replication.factor=1",
        "share.coordinator.state.topic.min.isr=1"
    };

    private final BrokerOfProduct broker;
    private final Transcript transcript;
    private final Map<String, WireClient> connections = new HashMap<>();
    private final Map<String, String> memberIds = new HashMap<>();

    private Side(BrokerOfProduct broker) {
        this.broker = broker;
        this.transcript = new Transcript(broker.port());
    }

    /** @param kafka4 whether the steps are those that are compared with Apache Kafka 4 */
    static Side started(Product product, boolean kafka4, Path place) {
        if (!place.toFile().mkdir()) {
            throw new IllegalStateException(place + " cannot be made");
        }
        Side side = new Side(
                kafka4 && product == Product.APACHE
                        ? BrokerOfProduct.startKRaftNode(place, KAFKA_4_SETTINGS)
                        : BrokerOfProduct.start(product, place, kafka4 ? KAFKA_4_SETTINGS : SETTINGS));
        side.reconnect(List.of());
        return side;
    }

    BrokerOfProduct broker() {
        return broker;
    }

    /** Reconnects after a start. Waits until the broker leads all partitions of the topics and coordinates groups. */
    void reconnect(List<String> topics) {
        connections.values().forEach(WireClient::close);
        connections.clear();
        awaitLeader(topics);
        // The first request creates the offsets topic. The second succeeds once that topic is loaded.
        send(new FindCoordinatorRequestData().setKey("group"), 1);
        send(new DescribeGroupsRequestData().setGroups(List.of("group")), 1);
    }

    /** Waits until the broker leads all partitions of the topics. */
    void awaitLeader(List<String> topics) {
        MetadataRequestData request = new MetadataRequestData()
                .setTopics(topics.stream()
                        .map(name -> new MetadataRequestTopic().setName(name))
                        .toList());
        Await.until("the broker leads " + topics, LIMIT, () -> {
            MetadataResponseData metadata =
                    (MetadataResponseData) connection("everybody").sendRequest(request, 12);
            return metadata.brokers().size() == 1
                    && metadata.controllerId() == 0
                    && metadata.topics().stream()
                            .allMatch(topic -> topic.errorCode() == 0
                                    && topic.partitions().stream().allMatch(each -> each.errorCode() == 0));
        });
    }

    /** Sends a request on the shared connection. Requests that wait for each other need their own connections. */
    Exchange send(ApiMessage request, int version) {
        return send("everybody", request, version);
    }

    Exchange send(String connection, ApiMessage request, int version) {
        String asked = transcript.of(request, version);
        AtomicReference<Exchange> exchange = new AtomicReference<>();
        Await.until("an answer to " + asked, LIMIT, () -> {
            exchange.set(sendOnce(connection, asked, request, version));
            return !NOT_YET.matcher(exchange.get().answer()).find();
        });
        return exchange.get();
    }

    private Exchange sendOnce(String connection, String asked, ApiMessage request, int version) {
        try {
            ApiMessage response = connection(connection).sendRequest(request, version);
            return new Exchange(asked, transcript.of(response, version), response);
        } catch (UncheckedIOException e) {
            connections.remove(connection).close();
            return new Exchange(asked, "no answer: " + e.getCause().getClass().getSimpleName(), null);
        }
    }

    /** The id that the broker gave a member, empty before it has one. */
    String memberId(String member) {
        return memberIds.getOrDefault(member, "");
    }

    void setMemberId(String member, String id) {
        memberIds.put(member, id);
    }

    String text(ApiMessage message, int version) {
        return transcript.of(message, version);
    }

    /** Returns the connection with this name. The name is also its client id. */
    WireClient connection(String name) {
        return connections.computeIfAbsent(name, missing -> new WireClient(broker.port(), missing));
    }

    void disconnect(String name) {
        connection(name).close();
        connections.remove(name);
    }

    /** Returns the topic id that the broker reports in its metadata. */
    Uuid topicId(String topic) {
        MetadataResponseData metadata = (MetadataResponseData) connection("everybody")
                .sendRequest(
                        new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName(topic))), 12);
        return metadata.topics().iterator().next().topicId();
    }

    long logStart(String topic, int partition) {
        ListOffsetsRequestData request = new ListOffsetsRequestData()
                .setReplicaId(-1)
                .setTopics(List.of(new ListOffsetsTopic()
                        .setName(topic)
                        .setPartitions(List.of(new ListOffsetsPartition()
                                .setPartitionIndex(partition)
                                .setTimestamp(EARLIEST)))));
        ListOffsetsResponseData response =
                (ListOffsetsResponseData) connection("everybody").sendRequest(request, 7);
        return response.topics().get(0).partitions().get(0).offset();
    }

    @Override
    public void close() {
        connections.values().forEach(WireClient::close);
        broker.close();
    }
}
