package io.barnabas.console.action;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.Murmur2;
import io.barnabas.common.Time;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceRequestData.PartitionProduceData;
import io.barnabas.common.message.ProduceRequestData.TopicProduceData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.ProduceResponseData.PartitionProduceResponse;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.messages.FieldText;
import io.barnabas.console.messages.Message;
import io.barnabas.console.messages.MessageSearch;
import io.barnabas.console.messages.MessagesPage;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Format;
import io.barnabas.http.Request;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.link.BrokerClient;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Produces one message: a new one, or a copy of a stored one. It goes to the leader with acks=all, so all checks of the topic apply.
 * It is never retried, because that could store it twice.
 */
final class MessageSending {
    private static final int MAX_VERSION = 9;
    private static final short ALL_REPLICAS = -1;

    private final Supplier<MetadataImage> metadata;
    private final BrokerClient brokers;
    private final MessageSearch search;
    private final TopicSettings settings;
    private final Time time;

    MessageSending(
            Supplier<MetadataImage> metadata,
            BrokerClient brokers,
            MessageSearch search,
            TopicSettings settings,
            Time time) {
        this.metadata = metadata;
        this.brokers = brokers;
        this.search = search;
        this.settings = settings;
        this.time = time;
    }

    Plan planNew(Request request, User user) {
        TopicImage topic =
                Checks.topic(metadata.get(), user, ApiKeys.PRODUCE, AclOperation.WRITE, request.parameter("topic"));
        byte[] key = request.parameter("key").isEmpty()
                ? null
                : request.parameter("key").getBytes(UTF_8);
        // Browsers send the ends of lines as CRLF on every system.
        byte[] value = request.isTrue("tombstone")
                ? null
                : request.parameter("value").replace("\r\n", "\n").getBytes(UTF_8);
        Header[] headers = request.parameter("headers")
                .lines()
                .filter(line -> !line.isBlank())
                .map(MessageSending::header)
                .toArray(Header[]::new);
        String chosen = request.parameter("partition");
        int partition = chosen.isEmpty()
                ? partitionOf(key, topic)
                : (int) Checks.number(chosen, "partition", topic.partitionCount() - 1);
        Content content = new Content(key, value, headers);
        return plan("Produce a message", List.of(), topic, partition, content, confirming -> content);
    }

    private static Header header(String line) {
        int separator = line.indexOf('=');
        if (separator < 1) {
            throw new ActionException("Enter each header on a line of its own: source=console");
        }
        return new Header(
                line.substring(0, separator), line.substring(separator + 1).getBytes(UTF_8));
    }

    /** The plan does not keep the message, because it can have megabytes. */
    Plan planCopy(Request request, User user) {
        String from = request.parameter("topic");
        TopicImage topic = Checks.topic(
                metadata.get(),
                user,
                ApiKeys.PRODUCE,
                AclOperation.WRITE,
                request.parameter("to").strip());
        int partition = (int) Checks.number(request.parameter("partition"), "partition", Integer.MAX_VALUE);
        long offset = Checks.number(request.parameter("offset"), "offset", Long.MAX_VALUE);
        Message message = read(user, from, partition, offset);
        Content content = new Content(message);
        int checksum = content.checksum();
        List<String> notes = new ArrayList<>(
                List.of("The copy has the stored bytes of key, value and headers, and the present time."));
        if (!message.note().isEmpty()) {
            notes.add(message.note() + ", which may have been aborted. The copy is outside of any transaction.");
        }
        if (isEncrypted(from) && !isEncrypted(topic.name())) {
            notes.add(from + " is encrypted, but " + topic.name()
                    + " is not. The copy will be readable on the brokers' disks.");
        }
        return plan(
                "Send message " + partition + " / " + offset + " of " + from + " again",
                notes,
                topic,
                topic.name().equals(from) ? partition : partitionOf(content.key, topic),
                content,
                confirming -> {
                    Content stored = new Content(read(confirming, from, partition, offset));
                    if (stored.checksum() != checksum) {
                        throw new ActionException("Another message has this offset now. Nothing was sent.");
                    }
                    return stored;
                });
    }

    private boolean isEncrypted(String topic) {
        return settings.ask(topic).join().stream()
                .anyMatch(setting -> setting.name().equals("barnabas.encryption") && "true".equals(setting.value()));
    }

    private Message read(User user, String topic, int partition, long offset) {
        Checks.permission(user, ApiKeys.FETCH, AclOperation.READ, ResourceType.TOPIC, topic);
        Message message = search.read(topic, partition, offset);
        if (message == null || message.value() == null) {
            throw new ActionException("There is no readable message at this offset, or its leader does not answer.");
        }
        if (!message.isWhole()) {
            throw new ActionException(
                    "The console cannot copy this message exactly. It is too large, or has too many or unusual headers.");
        }
        return message;
    }

    /** The partition that Kafka's Java producer chooses for a key. */
    private static int partitionOf(byte[] key, TopicImage topic) {
        return key == null
                ? ThreadLocalRandom.current().nextInt(topic.partitionCount())
                : Murmur2.partition(key, topic.partitionCount());
    }

    /** @param confirmed returns the content when a user has confirmed it */
    private Plan plan(
            String what,
            List<String> notes,
            TopicImage topic,
            int partition,
            Content shown,
            Function<User, Content> confirmed) {
        return new Plan(
                what + " to partition " + partition + " of topic " + topic.name(),
                shown.value == null
                        ? "This is a tombstone. In a compacted topic, it deletes all messages with its key."
                        : null,
                notes,
                List.of("Part", "Size", "Content"),
                shown.rows(),
                Address.of(
                        MessagesPage.PATH,
                        MessagesPage.TOPIC,
                        topic.name(),
                        MessagesPage.PARTITION,
                        Integer.toString(partition)),
                confirming -> {
                    Checks.sameTopic(metadata.get(), confirming, ApiKeys.PRODUCE, AclOperation.WRITE, topic);
                    produce(topic.name(), partition, confirmed.apply(confirming).batch(time.milliseconds()));
                    return List.of();
                });
    }

    private void produce(String topic, int partition, MemoryRecords batch) {
        MetadataImage image = metadata.get();
        if (!image.hasLeader(topic, partition)) {
            throw new ActionException("The partition has no leader. Nothing was sent.");
        }
        ProduceRequestData request = new ProduceRequestData()
                .setAcks(ALL_REPLICAS)
                .setTimeoutMs(Checks.TIMEOUT_MS)
                .setTopicData(List.of(new TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(
                                new PartitionProduceData().setIndex(partition).setRecords(batch)))));
        PartitionProduceResponse result = Checks.answer(
                "The leader of the partition",
                brokers.send(
                        image.partition(topic, partition).leader(),
                        request,
                        MAX_VERSION,
                        (ProduceResponseData read) ->
                                read.responses().get(0).partitionResponses().get(0)));
        Checks.noError(
                result.errorCode(),
                result.recordErrors().isEmpty()
                        ? result.errorMessage()
                        : result.recordErrors().get(0).batchIndexErrorMessage());
    }

    /** Key, value and headers. The first two can be null. */
    private static final class Content {
        private final byte[] key;
        private final byte[] value;
        private final Header[] headers;

        Content(byte[] key, byte[] value, Header[] headers) {
            this.key = key;
            this.value = value;
            this.headers = headers;
        }

        Content(Message message) {
            this(
                    bytes(message.key()),
                    bytes(message.value()),
                    message.headers().stream()
                            .map(header -> new Header(header.name(), bytes(header.value())))
                            .toArray(Header[]::new));
        }

        private static byte[] bytes(Message.Field field) {
            return field.size() < 0 ? null : field.bytes();
        }

        MemoryRecords batch(long timestamp) {
            return MemoryRecords.withRecords(
                    Compression.NONE,
                    List.of(new Record(
                            0,
                            timestamp,
                            key == null ? null : ByteBuffer.wrap(key),
                            value == null ? null : ByteBuffer.wrap(value),
                            headers)));
        }

        int checksum() {
            return batch(0).buffer().hashCode();
        }

        List<List<String>> rows() {
            List<List<String>> rows = new ArrayList<>(List.of(row("Key", key), row("Value", value)));
            for (Header header : headers) {
                rows.add(row("Header " + header.key(), header.value()));
            }
            return rows;
        }

        private static List<String> row(String part, byte[] bytes) {
            return bytes == null
                    ? List.of(part, "none", "")
                    : List.of(part, Format.bytes(bytes.length), FieldText.line(bytes));
        }
    }
}
