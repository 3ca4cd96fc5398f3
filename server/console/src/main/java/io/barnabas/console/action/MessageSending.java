package io.barnabas.console.action;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.Murmur2;
import io.barnabas.common.SchemaEncoder;
import io.barnabas.common.SchemaEncoder.Encoded;
import io.barnabas.common.Time;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceRequestData.PartitionProduceData;
import io.barnabas.common.message.ProduceRequestData.TopicProduceData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.ProduceResponseData.PartitionProduceResponse;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.search.CommitState;
import io.barnabas.common.search.FieldFormat;
import io.barnabas.common.search.Message;
import io.barnabas.console.access.User;
import io.barnabas.console.action.MessageForm.Input;
import io.barnabas.console.action.TopicSchemas.Part;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.messages.FieldText;
import io.barnabas.console.messages.MessageSearch;
import io.barnabas.console.messages.MessagesPage;
import io.barnabas.console.messages.SearchForm;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.JsonText;
import io.barnabas.http.Request;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.handler.Auditor.Subject;
import io.barnabas.server.link.BrokerClient;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Produces one message: a new one, or a copy of a stored one. It goes to the leader with acks=all, so all checks of the topic apply.
 * It is never retried, because that could store it twice. The preview encodes it, so a later change of a schema does not change it.
 */
final class MessageSending {
    private static final int MAX_VERSION = 9;
    private static final short ALL_REPLICAS = -1;
    private static final int MAX_JSON_CHARS = 4_000;
    /** The errors that a leader returns only before it appends. NOT_LEADER_OR_FOLLOWER, for example, can also come afterwards. */
    private static final Set<Errors> REFUSALS = Set.of(
            Errors.NOT_ENOUGH_REPLICAS,
            Errors.MESSAGE_TOO_LARGE,
            Errors.RECORD_LIST_TOO_LARGE,
            Errors.INVALID_RECORD,
            Errors.INVALID_TIMESTAMP,
            Errors.TOPIC_AUTHORIZATION_FAILED);

    private final Supplier<MetadataImage> metadata;
    private final BrokerClient brokers;
    private final MessageSearch search;
    private final TopicSettings settings;
    private final Function<User, Supplier<SchemaEncoder>> encoders;
    private final Time time;

    /** @param encoders see {@link #encodersFor} */
    MessageSending(
            Supplier<MetadataImage> metadata,
            BrokerClient brokers,
            MessageSearch search,
            TopicSettings settings,
            Function<User, Supplier<SchemaEncoder>> encoders,
            Time time) {
        this.metadata = metadata;
        this.brokers = brokers;
        this.search = search;
        this.settings = settings;
        this.encoders = encoders;
        this.time = time;
    }

    /** The form for a new message, with examples if the topic has schemas. */
    MessageForm newForm(Request request, User user) {
        TopicImage topic = target(user, request.parameter("topic"));
        TopicSchemas schemas = schemasOf(topic, user);
        List<String> notes = new ArrayList<>();
        Input key = example(schemas, Part.KEY, format(request, Part.KEY), notes);
        Input value = example(schemas, Part.VALUE, format(request, Part.VALUE), notes);
        return new MessageForm(
                topic.name(),
                format(request, Part.KEY).parameter(),
                format(request, Part.VALUE).parameter(),
                key,
                value,
                notes,
                null);
    }

    private static Input example(TopicSchemas schemas, Part part, FieldFormat format, List<String> notes) {
        String problem;
        try {
            String json = format.usesSchemas() ? schemas.suggest(part) : "";
            if (json.length() <= MessageForm.MAX_CHARS / 4) {
                if (!json.isEmpty()) {
                    notes.add("The " + part.noun
                            + " is an example from the topic's schema. Replace its values with yours.");
                }
                return new Input(part, Objects.requireNonNullElse(JsonText.format(json), json));
            }
            problem = "It would be too large for this form.";
        } catch (RuntimeException e) {
            problem = Format.cut(String.valueOf(e.getMessage()), MAX_JSON_CHARS);
        } catch (StackOverflowError e) {
            problem = "Its schema is nested too deeply.";
        }
        notes.add("There is no example for the " + part.noun + ". " + problem);
        return new Input(part, "");
    }

    /** Returns a topic to which the user may send messages. */
    TopicImage target(User user, String name) {
        return Checks.topic(metadata.get(), user, ApiKeys.PRODUCE, AclOperation.WRITE, name);
    }

    private TopicSchemas schemasOf(TopicImage topic, User user) {
        return new TopicSchemas(topic, search, encodersFor(user), user);
    }

    /** Encoders that reveal no schemas of other teams to the user; null if the broker has no schema registry. */
    Supplier<SchemaEncoder> encodersFor(User user) {
        return encoders.apply(user);
    }

    ActionPlan planNew(Request request, User user) {
        TopicImage topic = target(user, request.parameter("topic"));
        List<Header> headers = new ArrayList<>(newHeaders(request));
        Map<Part, String> texts = new EnumMap<>(Part.class);
        if (!request.parameter("key").isEmpty()) {
            texts.put(Part.KEY, text(request, "key"));
        }
        if (!request.isTrue("tombstone")) {
            texts.put(Part.VALUE, text(request, "value"));
        }
        TopicSchemas schemas = schemasOf(topic, user);
        Map<Part, Encoded> encoded = new EnumMap<>(Part.class);
        Map<Part, byte[]> bytes = new EnumMap<>(Part.class);
        Map<Part, FieldFormat> formats =
                Map.of(Part.KEY, format(request, Part.KEY), Part.VALUE, format(request, Part.VALUE));
        List<String> warnings = new ArrayList<>();
        texts.forEach((part, text) -> {
            Encoded result = schemas.encode(part, formats.get(part), text, warnings);
            encoded.put(part, result);
            if (result == null) {
                bytes.put(part, text.getBytes(UTF_8));
            } else if (formats.get(part).usesSchemas() && schemas.usesHeader(part)) {
                headers.add(new Header(part.header, result.prefix()));
                bytes.put(part, result.payload());
            } else {
                bytes.put(part, TopicSchemas.join(result.prefix(), result.payload()));
            }
        });
        Content content = new Content(bytes.get(Part.KEY), bytes.get(Part.VALUE), headers.toArray(Header[]::new));
        String chosen = request.parameter("partition");
        int partition = chosen.isEmpty()
                ? partitionOf(content.key, topic)
                : (int) Checks.number(chosen, "partition", topic.partitionCount() - 1);
        texts.keySet()
                .removeIf(part -> encoded.get(part) != null && formats.get(part).usesSchemas());
        ActionPlan plan =
                plan("Produce a message", new ArrayList<>(warnings), topic, partition, content, encoded, confirming -> {
                    requireNoNewSchema(topic, texts, formats, warnings, confirming);
                    return content;
                });
        return withFormats(plan, topic, partition, formats);
    }

    /** Makes the plan lead to a page that can decode the new message. */
    static ActionPlan withFormats(ActionPlan plan, TopicImage topic, int partition, Map<Part, FieldFormat> formats) {
        String next = Address.of(
                MessagesPage.PATH,
                MessagesPage.TOPIC,
                topic.name(),
                MessagesPage.PARTITION,
                Integer.toString(partition),
                SearchForm.KEY_FORMAT,
                formats.get(Part.KEY).parameter(),
                SearchForm.VALUE_FORMAT,
                formats.get(Part.VALUE).parameter());
        return new ActionPlan(
                plan.subject(),
                plan.title(),
                plan.warning(),
                plan.notes(),
                plan.columns(),
                plan.rows(),
                next,
                plan.change());
    }

    /** The content of a text area. Browsers send the ends of lines as CRLF on every system. */
    static String text(Request request, String parameter) {
        return request.parameter(parameter).replace("\r\n", "\n");
    }

    static FieldFormat format(Request request, Part part) {
        try {
            return FieldFormat.of(
                    request.parameter(part == Part.KEY ? SearchForm.KEY_FORMAT : SearchForm.VALUE_FORMAT));
        } catch (IllegalArgumentException e) {
            throw new ActionException(e.getMessage());
        }
    }

    /** Checks the parts without a schema again. A producer can have registered a schema or an encryption rule since the preview. */
    private void requireNoNewSchema(
            TopicImage topic,
            Map<Part, String> texts,
            Map<Part, FieldFormat> formats,
            List<String> shownWarnings,
            User user) {
        if (!texts.isEmpty()) {
            TopicSchemas schemas = schemasOf(topic, user);
            texts.forEach((part, text) -> {
                List<String> warnings = new ArrayList<>();
                Encoded encoded = schemas.encode(part, formats.get(part), text, warnings);
                if (formats.get(part).usesSchemas() ? encoded != null : !shownWarnings.containsAll(warnings)) {
                    throw new ActionException("The topic has a schema now. Nothing was sent.");
                }
            });
        }
    }

    static List<Header> newHeaders(Request request) {
        return request.parameter("headers")
                .lines()
                .filter(line -> !line.isBlank())
                .map(MessageSending::header)
                .toList();
    }

    private static Header header(String line) {
        int separator = line.indexOf('=');
        if (separator < 1) {
            throw new ActionException("Enter each header on a line of its own: source=console");
        }
        String name = line.substring(0, separator);
        if (name.equals(Part.KEY.header) || name.equals(Part.VALUE.header)) {
            throw new ActionException("Remove the header " + name + ". The console names the schema itself.");
        }
        return new Header(name, line.substring(separator + 1).getBytes(UTF_8));
    }

    /** Plans to send a copy of a stored message. The plan does not keep the message, because it can have megabytes. */
    ActionPlan planCopy(Request request, User user) {
        String from = request.parameter("topic");
        TopicImage topic = target(user, request.parameter("to").strip());
        int partition = (int) Checks.number(request.parameter("partition"), "partition", Integer.MAX_VALUE);
        long offset = Checks.number(request.parameter("offset"), "offset", Long.MAX_VALUE);
        Message message = read(user, from, partition, offset);
        Content content = new Content(message);
        int checksum = content.checksum();
        CommitState state = message.state();
        Target target = new Target(from, topic, user);
        Map<Part, Encoded> encoded = checkCopy(message, target);
        List<String> notes = new ArrayList<>(
                List.of("The copy has the stored bytes of key, value and headers, and the present time."));
        target.encryptionWarning().ifPresent(notes::add);
        ActionPlan plan = plan(
                "Send message " + partition + " / " + offset + " of " + from + " again",
                notes,
                topic,
                target.partitionFor(message),
                content,
                encoded,
                confirming -> new Content(readAgain(confirming, from, partition, offset, checksum, state)));
        return withState(plan, message);
    }

    /** Adds a warning to a plan that copies a message which consumers with {@code read_committed} do not get. */
    static ActionPlan withState(ActionPlan plan, Message original) {
        if (original.state() == CommitState.COMMITTED) {
            return plan;
        }
        String warning = "The original is marked as \"" + original.state().label() + "\". "
                + original.state().explanation()
                + " The copy is outside of any transaction, so all consumers get it.";
        return new ActionPlan(
                plan.subject(),
                plan.title(),
                plan.warning() == null ? warning : warning + " " + plan.warning(),
                plan.notes(),
                plan.columns(),
                plan.rows(),
                plan.next(),
                plan.change());
    }

    /** Reads a message that the user has seen. The topic can have been truncated or created again since then. */
    Message readAgain(User user, String topic, int partition, long offset, int checksum) {
        Message message = read(user, topic, partition, offset);
        if (new Content(message).checksum() != checksum) {
            throw new ActionException("Another message has this offset now. Nothing was sent.");
        }
        return message;
    }

    /** Also checks that the message was not aborted after a preview that showed this state. */
    Message readAgain(User user, String topic, int partition, long offset, int checksum, CommitState shown) {
        Message message = readAgain(user, topic, partition, offset, checksum);
        if (message.state() == CommitState.ABORTED && shown != CommitState.ABORTED) {
            throw new ActionException("The message's transaction was aborted since the preview. Nothing was sent.");
        }
        return message;
    }

    private static Map<Part, Encoded> checkCopy(Message message, Target target) {
        try {
            return target.check(message);
        } catch (ActionException e) {
            if (target.schemas.needsSchemaFor(Part.VALUE, message)) {
                throw new ActionException(
                        e.getMessage() + " \"Edit and send\" can convert JSON to the schema of the topic.");
            }
            throw e;
        }
    }

    /** A topic that gets copies of stored messages, with its present settings and schemas. */
    final class Target {
        private final String source;
        private final TopicImage topic;
        private final Map<String, String> values;
        final TopicSchemas schemas;

        Target(String source, TopicImage topic, User user) {
            this.source = source;
            this.topic = topic;
            values = Checks.settings(settings, topic.name());
            schemas = schemasOf(topic, user);
        }

        /** Checks that a whole message suits the topic. Returns its parts as decoded; null for those without a schema. */
        Map<Part, Encoded> check(Message message) {
            Content content = new Content(message);
            requireKey(topic, isCompacted(), content);
            int bytes = content.batch(0).sizeInBytes();
            if (bytes > maxBatchBytes()) {
                throw new ActionException("It has " + Format.count(bytes, "byte") + " without compression, but "
                        + topic.name() + " accepts only " + Format.count(maxBatchBytes())
                        + ". See its max.message.bytes and segment.bytes.");
            }
            Map<Part, Encoded> encoded = new EnumMap<>(Part.class);
            for (Part part : Part.values()) {
                encoded.put(part, schemas.check(part, message));
            }
            return encoded;
        }

        /** Messages without a key stay together, so that they keep their order. */
        int partitionFor(Message message) {
            return topic.name().equals(source) || message.key().size() < 0
                    ? message.partition() % topic.partitionCount()
                    : partitionOf(message.key().bytes(), topic);
        }

        boolean isCompacted() {
            return SettingEffect.compacts(values);
        }

        int maxBatchBytes() {
            return Math.min(
                    Integer.parseInt(values.get("max.message.bytes").strip()),
                    Integer.parseInt(values.get("segment.bytes").strip()));
        }

        Optional<String> encryptionWarning() {
            return isEncrypted(Checks.settings(settings, source)) && !isEncrypted(values)
                    ? Optional.of(source + " is encrypted, but " + topic.name()
                            + " is not. The copy will be readable on the brokers' disks.")
                    : Optional.empty();
        }
    }

    private static boolean isEncrypted(Map<String, String> settings) {
        return SettingEffect.isTrue("barnabas.encryption", settings);
    }

    private static void requireKey(TopicImage topic, boolean isCompacted, Content content) {
        if (isCompacted && content.key == null) {
            throw new ActionException(topic.name() + " is compacted, so its messages need a key.");
        }
    }

    Message read(User user, String topic, int partition, long offset) {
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
    static int partitionOf(byte[] key, TopicImage topic) {
        return key == null
                ? ThreadLocalRandom.current().nextInt(topic.partitionCount())
                : Murmur2.partition(key, topic.partitionCount());
    }

    /**
     * @param notes more are added
     * @param encoded null for the parts without a schema
     * @param confirmed returns the content when a user has confirmed it
     */
    ActionPlan plan(
            String what,
            List<String> notes,
            TopicImage topic,
            int partition,
            Content shown,
            Map<Part, Encoded> encoded,
            Function<User, Content> confirmed) {
        boolean isCompacted = SettingEffect.compacts(Checks.settings(settings, topic.name()));
        requireKey(topic, isCompacted, shown);
        if (isCompacted && shown.value != null) {
            notes.add("The topic is compacted, so this message replaces all earlier ones with its key.");
        } else if (!isCompacted && shown.value == null) {
            notes.add("This is a tombstone. It deletes nothing, because the topic is not compacted.");
        }
        return new ActionPlan(
                Subject.of(ApiKeys.PRODUCE, ResourceType.TOPIC, topic.name()),
                what + " to partition " + partition + " of topic " + topic.name(),
                isCompacted && shown.value == null
                        ? "This is a tombstone. Compaction deletes all earlier messages with its key for good."
                        : null,
                notes,
                List.of("Part", "Size", "Schema", "Content"),
                shown.rows(encoded),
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

    /** Sends a batch once. After any {@link ActionException} but an {@link UnknownOutcomeException}, it is not stored. */
    void produce(String topic, int partition, MemoryRecords batch) {
        MetadataImage image = metadata.get();
        if (!image.hasLeader(topic, partition)) {
            throw new ActionException("Partition " + partition + " of " + topic + " has no leader.");
        }
        ProduceRequestData request = new ProduceRequestData()
                .setAcks(ALL_REPLICAS)
                .setTimeoutMs(Checks.TIMEOUT_MS)
                .setTopicData(List.of(new TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(
                                new PartitionProduceData().setIndex(partition).setRecords(batch)))));
        PartitionProduceResponse result = BrokerClient.await(brokers.send(
                image.partition(topic, partition).leader(),
                request,
                MAX_VERSION,
                (ProduceResponseData read) ->
                        read.responses().get(0).partitionResponses().get(0)));
        if (result == null) {
            throw new UnknownOutcomeException(
                    "The leader of the partition does not answer. Look whether something has changed before you try again.");
        }
        if (result.errorCode() != Errors.NONE.code()) {
            String reason = Checks.reason(
                    result.errorCode(),
                    result.recordErrors().isEmpty()
                            ? result.errorMessage()
                            : result.recordErrors().get(0).batchIndexErrorMessage());
            throw REFUSALS.contains(Errors.forCode(result.errorCode()))
                    ? new ActionException(reason)
                    : new UnknownOutcomeException(reason);
        }
    }

    /** Key, value and headers. The first two can be null. */
    static final class Content {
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
            return appendTo(new RecordBatchBuilder(Compression.NONE), timestamp).build();
        }

        RecordBatchBuilder appendTo(RecordBatchBuilder batch, long timestamp) {
            return batch.append(timestamp, key, value, headers);
        }

        int checksum() {
            return batch(0).buffer().hashCode();
        }

        List<List<String>> rows(Map<Part, Encoded> encoded) {
            List<List<String>> rows = new ArrayList<>(
                    List.of(row("Key", key, encoded.get(Part.KEY)), row("Value", value, encoded.get(Part.VALUE))));
            for (Header header : headers) {
                rows.add(row("Header " + header.key(), header.value(), null));
            }
            return rows;
        }

        /** With a schema, it shows what the bytes decode to. That includes the defaults of missing fields. */
        private static List<String> row(String part, byte[] bytes, Encoded encoded) {
            if (bytes == null) {
                return List.of(part, "none", "", "");
            }
            String size = Format.bytes(bytes.length);
            return encoded == null
                    ? List.of(part, size, "none", FieldText.line(bytes))
                    : List.of(part, size, encoded.schema(), Format.cut(encoded.json(), MAX_JSON_CHARS));
        }
    }
}
