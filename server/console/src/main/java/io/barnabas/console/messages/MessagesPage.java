package io.barnabas.console.messages;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.PartitionOffsets;
import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.server.metadata.MetadataImage;
import io.barnabas.server.metadata.TopicImage;
import io.barnabas.storage.validation.SchemaId;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Messages of a topic: the latest ones, or those from an offset or a time on. They can be filtered. */
public final class MessagesPage implements Page {
    public static final String PATH = "/messages";
    public static final String TOPIC = "topic";
    public static final String PARTITION = "partition";

    private static final String OFFSET = "offset";
    private static final String TIME = "time";
    private static final String KEY = "key";
    private static final String TEXT = "text";
    /** Show the messages before these positions. */
    private static final String BEFORE = "before";
    /** Show the messages from these positions on. */
    private static final String AFTER = "after";
    /** Show one message, and much more of it. */
    private static final String SINGLE = "single";

    /** The page shows decoded messages, so users would expect to find everything that they see. */
    private static final String STORED_BYTES =
            " The search compares stored bytes. In Avro and Protobuf it finds texts, but no"
                    + " numbers or names of fields. A key with a schema is found only as text.";

    private static final int MESSAGES = 50;
    private static final int FIELD_BYTES = 8 << 10;
    private static final int SINGLE_FIELD_BYTES = 256 << 10;
    /** The positions of more would not fit into an address. */
    private static final int MAX_PARTITIONS = 200;

    private final MessageSearch search;
    private final SchemaDecoder schemas;
    private final PartitionOffsets offsets;
    private final Supplier<MetadataImage> metadata;
    private final int brokerId;
    private final Templates templates;

    /**
     * The fields of the form as the user has filled them in.
     *
     * @param lastPartition the highest number that the topic has
     */
    public record Form(
            String topic, String partition, int lastPartition, String offset, String time, String key, String text) {}

    /** A header with its value. */
    public record HeaderRow(String name, FieldText value) {}

    /**
     * A message, or a note in its place.
     *
     * @param address of the page with this message alone
     * @param key null for a note
     * @param value null for a note
     */
    public record MessageRow(
            String address,
            int partition,
            String offset,
            String time,
            FieldText key,
            FieldText value,
            List<HeaderRow> headers,
            String note) {
        /** Whether there is more to see than the lines with key and value. */
        public boolean hasMore() {
            return !key.text().isEmpty() || !value.text().isEmpty() || !headers.isEmpty();
        }
    }

    /**
     * The content of the page.
     *
     * @param summary what was searched; empty without a filter
     * @param nextTitle of the link to the next messages
     * @param next address of the next messages in the same direction; null if there are none
     */
    public record Messages(
            Form form,
            String title,
            List<String> problems,
            List<MessageRow> rows,
            boolean isSingle,
            String summary,
            String nextTitle,
            String next) {}

    public MessagesPage(
            MessageSearch search,
            SchemaDecoder schemas,
            PartitionOffsets offsets,
            Supplier<MetadataImage> metadata,
            int brokerId,
            Templates templates) {
        this.search = search;
        this.schemas = schemas;
        this.offsets = offsets;
        this.metadata = metadata;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    @Override
    public Response show(Request request, User user) {
        String name = request.parameter(TOPIC);
        TopicImage topic = metadata.get().topic(name);
        if (!user.may(AclOperation.READ, ResourceType.TOPIC, name) || topic == null) {
            return Response.text(404, "There is no topic " + name + ", or " + user.principal() + " may not read it.");
        }
        Form form = new Form(
                name,
                request.parameter(PARTITION),
                topic.partitions().size() - 1,
                request.parameter(OFFSET),
                request.parameter(TIME),
                request.parameter(KEY),
                request.parameter(TEXT));
        Messages page;
        try {
            page = messages(request, form);
        } catch (IllegalArgumentException e) {
            page = new Messages(form, "Messages", List.of(e.getMessage()), List.of(), false, "", "", null);
        }
        return templates.render("messages", new Frame(name, Section.TOPICS, user, brokerId), page);
    }

    /** @throws IllegalArgumentException with a sentence for the user if a field of the form has no valid value */
    private Messages messages(Request request, Form form) {
        boolean isSingle = request.isTrue(SINGLE);
        boolean isForward = !request.parameter(AFTER).isEmpty()
                || request.parameter(BEFORE).isEmpty() && !(form.offset() + form.time()).isEmpty();
        Filter filter = new Filter(form.key(), form.text());
        MessageSearch.Result result = search.search(new MessageSearch.Query(
                form.topic(),
                start(request, form),
                !isForward,
                filter,
                isSingle ? 1 : MESSAGES,
                isSingle ? SINGLE_FIELD_BYTES : FIELD_BYTES));
        List<String> problems = new ArrayList<>(result.problems());
        if (form.partition().isEmpty() && form.lastPartition() >= MAX_PARTITIONS) {
            problems.add("Only partitions 0 to " + (MAX_PARTITIONS - 1)
                    + " were searched. Choose one to see the messages of another.");
        }
        PageFields fields = new PageFields(schemas, search.newBudget());
        List<MessageRow> rows = result.messages().stream()
                .map(message -> row(form.topic(), message, fields))
                .toList();
        if (fields.isCut()) {
            problems.add("The page was cut, because its messages are too long or take too long to decode."
                    + (isSingle ? "" : " Open a message to see more of it."));
        }
        return new Messages(
                form,
                title(form, isForward),
                problems,
                rows,
                isSingle,
                filter.isEmpty() ? "" : summary(result),
                (filter.isEmpty() ? "Show " : "Search ") + (isForward ? "later" : "older") + " messages",
                result.next().isEmpty() ? null : address(form, isForward ? AFTER : BEFORE, result.next()));
    }

    private static String address(Form form, String direction, Map<Integer, Long> positions) {
        return Address.of(
                PATH,
                TOPIC,
                form.topic(),
                PARTITION,
                form.partition(),
                OFFSET,
                form.offset(),
                TIME,
                form.time(),
                KEY,
                form.key(),
                TEXT,
                form.text(),
                direction,
                Positions.text(positions));
    }

    private static String title(Form form, boolean isForward) {
        if (!isForward) {
            return "Latest messages";
        }
        return form.offset().isEmpty()
                ? "Messages since " + form.time().replace('T', ' ')
                : "Messages from offset " + form.offset();
    }

    private String summary(MessageSearch.Result result) {
        return "Searched " + Format.count(result.searchedRecords()) + " messages in "
                + Format.bytes(result.searchedBytes()) + (result.next().isEmpty() ? "." : ". There are more.")
                + (schemas.hasRegistry() ? STORED_BYTES : "");
    }

    /** The positions where the search begins. */
    private Map<Integer, Long> start(Request request, Form form) {
        String positions = request.parameter(AFTER) + request.parameter(BEFORE);
        if (!positions.isEmpty()) {
            return checked(positions);
        }
        List<Integer> partitions = form.partition().isEmpty()
                ? IntStream.rangeClosed(0, Math.min(form.lastPartition(), MAX_PARTITIONS - 1))
                        .boxed()
                        .toList()
                : List.of((int) number(form.partition(), "partition", form.lastPartition()));
        ToLongFunction<Integer> start = partition -> Long.MAX_VALUE;
        if (!form.offset().isEmpty()) {
            long offset = number(form.offset(), "offset", Long.MAX_VALUE);
            start = partition -> offset;
        } else if (!form.time().isEmpty()) {
            Map<TopicPartition, Long> found = offsets.find(
                    partitions.stream()
                            .map(partition -> new TopicPartition(form.topic(), partition))
                            .toList(),
                    milliseconds(form.time()));
            start = partition -> {
                long offset = found.getOrDefault(new TopicPartition(form.topic(), partition), PartitionOffsets.NONE);
                return offset == PartitionOffsets.NONE ? Long.MAX_VALUE : offset;
            };
        }
        Map<Integer, Long> all = new TreeMap<>();
        for (int partition : partitions) {
            all.put(partition, start.applyAsLong(partition));
        }
        return all;
    }

    private static Map<Integer, Long> checked(String positions) {
        try {
            return Positions.parse(positions);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("The address of this page is damaged. Begin again.", e);
        }
    }

    private static long number(String text, String name, long max) {
        try {
            long number = Long.parseLong(text);
            if (number >= 0 && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // The same message follows.
        }
        throw new IllegalArgumentException("There is no " + name + " " + text + ".");
    }

    private static long milliseconds(String time) {
        try {
            return LocalDateTime.parse(time).toInstant(ZoneOffset.UTC).toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException("The time " + time + " is not like 2026-01-31T08:15.", e);
        }
    }

    private static MessageRow row(String topic, Message message, PageFields fields) {
        String partition = Integer.toString(message.partition());
        String offset = Long.toString(message.offset());
        return new MessageRow(
                Address.of(PATH, TOPIC, topic, PARTITION, partition, OFFSET, offset, SINGLE, "true"),
                message.partition(),
                offset,
                message.timestamp() < 0 ? "" : Format.time(message.timestamp()),
                message.key() == null ? null : fields.text(message.key(), message.headers(), SchemaId.KEY_HEADER),
                message.value() == null ? null : fields.text(message.value(), message.headers(), SchemaId.VALUE_HEADER),
                message.headers().stream()
                        .map(header -> new HeaderRow(header.name(), fields.text(header)))
                        .toList(),
                message.note());
    }
}
