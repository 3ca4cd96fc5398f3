package io.barnabas.console.messages;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.console.access.User;
import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.link.PartitionOffsets;
import io.barnabas.storage.validation.SchemaId;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Messages of a topic: the latest ones, or those from an offset or a time on. They can be filtered, followed and downloaded. */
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
    /** Follow the topic. The value is the number of steps so far. */
    private static final String TAIL = "tail";

    private static final String DOWNLOAD = "download";

    /** The page shows decoded messages, so users would expect to find everything that they see. */
    private static final String STORED_BYTES =
            " The search compares stored bytes. In Avro and Protobuf it finds texts, but no"
                    + " numbers or names of fields. A key with a schema is found only as text.";

    private static final int MESSAGES = 50;
    private static final int FIELD_BYTES = 8 << 10;
    private static final int SINGLE_FIELD_BYTES = 256 << 10;
    /** The positions of more would not fit into an address. */
    private static final int MAX_PARTITIONS = 200;

    /** Half of the long responses that the HTTP server allows, so that metrics still get through. */
    private static final int MAX_DOWNLOADS = 2;

    private static final Logger LOG = LoggerFactory.getLogger(MessagesPage.class);

    private final Semaphore downloads = new Semaphore(MAX_DOWNLOADS);
    private final Tail tail;
    private final boolean actions;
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
     * @param live null unless the page follows the topic
     * @param hasActions whether this broker allows actions
     */
    public record Messages(
            Form form,
            String title,
            List<String> problems,
            List<MessageRow> rows,
            boolean isSingle,
            String summary,
            String nextTitle,
            String next,
            Live live,
            boolean hasActions) {}

    /**
     * The state of a page that follows the topic.
     *
     * @param next address of the next step; null after the last one
     * @param hasGap whether messages after those of this step are left out
     */
    public record Live(String next, boolean hasGap) {}

    /** @param actions whether the page offers to send messages */
    public MessagesPage(
            MessageSearch search,
            SchemaDecoder schemas,
            PartitionOffsets offsets,
            Supplier<MetadataImage> metadata,
            boolean actions,
            int brokerId,
            Templates templates) {
        this.search = search;
        this.tail = new Tail(search);
        this.actions = actions;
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
                topic.indexLimit() - 1,
                request.parameter(OFFSET),
                request.parameter(TIME),
                request.parameter(KEY),
                request.parameter(TEXT));
        Messages page;
        try {
            if (request.isTrue(DOWNLOAD)) {
                return download(request, form, user);
            }
            page = request.parameter(TAIL).isEmpty() ? messages(request, form) : follow(request, form, user);
        } catch (IllegalArgumentException e) {
            page = new Messages(
                    form, "Messages", List.of(e.getMessage()), List.of(), false, "", "", null, null, actions);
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
                start(request, form, MAX_PARTITIONS, Long.MAX_VALUE),
                !isForward,
                filter,
                isSingle ? 1 : MESSAGES,
                isSingle ? SINGLE_FIELD_BYTES : FIELD_BYTES));
        List<String> problems = new ArrayList<>(result.problems());
        List<MessageRow> rows = rows(form, result.messages(), isSingle, problems);
        return new Messages(
                form,
                title(form, isForward),
                problems,
                rows,
                isSingle,
                filter.isEmpty() ? "" : summary(result),
                (filter.isEmpty() ? "Show " : "Search ") + (isForward ? "later" : "older") + " messages",
                result.next().isEmpty() ? null : address(form, isForward ? AFTER : BEFORE, result.next()),
                null,
                actions);
    }

    private List<MessageRow> rows(Form form, List<Message> messages, boolean isSingle, List<String> problems) {
        if (form.partition().isEmpty() && form.lastPartition() >= MAX_PARTITIONS) {
            problems.add("Only partitions 0 to " + (MAX_PARTITIONS - 1)
                    + " were searched. Choose one to see the messages of another.");
        }
        PageFields fields = new PageFields(schemas, search.newBudget());
        List<MessageRow> rows = messages.stream()
                .map(message -> row(form.topic(), message, fields))
                .toList();
        if (fields.isCut()) {
            problems.add("The page was cut, because its messages are too long or take too long to decode."
                    + (isSingle ? "" : " Open a message to see more of it."));
        }
        return rows;
    }

    /** The first step shows the latest messages. The browser adds the rows of later steps to them. */
    private Messages follow(Request request, Form filled, User user) {
        Form form = new Form(
                filled.topic(), filled.partition(), filled.lastPartition(), "", "", filled.key(), filled.text());
        long steps = number(request.parameter(TAIL), "step", Tail.MAX_STEPS);
        if (steps == 0) {
            LOG.info("{} at {} follows topic {} in the console", user.principal(), user.clientAddress(), form.topic());
        }
        Tail.Step step = tail.step(new MessageSearch.Query(
                form.topic(),
                start(request, form, MAX_PARTITIONS, Long.MAX_VALUE),
                steps == 0,
                new Filter(form.key(), form.text()),
                MESSAGES,
                FIELD_BYTES));
        List<String> problems = new ArrayList<>(step.problems());
        List<MessageRow> rows = rows(form, step.messages(), false, problems);
        String next =
                steps == Tail.MAX_STEPS ? null : address(form, AFTER, step.next()) + "&" + TAIL + "=" + (steps + 1);
        return new Messages(
                form, "Live tail", problems, rows, false, "", "", null, new Live(next, step.hasGap()), actions);
    }

    private Response download(Request request, Form form, User user) {
        Filter filter = new Filter(form.key(), form.text());
        Map<Integer, Long> from = start(request, form, Integer.MAX_VALUE, 0);
        if (!downloads.tryAcquire()) {
            return Response.text(
                    503, "Too many downloads are running. Try again in a minute.", Map.of("Retry-After", "60"));
        }
        LOG.info("{} at {} downloads topic {} in the console", user.principal(), user.clientAddress(), form.topic());
        return new Response(
                200,
                "application/x-ndjson",
                // Without the second header, nginx holds the lines back.
                Map.of(
                        "Content-Disposition",
                        "attachment; filename=\"" + form.topic() + ".jsonl\"",
                        "X-Accel-Buffering",
                        "no"),
                new Download(search, form.topic(), filter, downloads::release).start(from, offsets));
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

    /**
     * The positions where the search begins.
     *
     * @param otherwise the offset if the request has neither positions, nor an offset, nor a time
     */
    private Map<Integer, Long> start(Request request, Form form, int maxPartitions, long otherwise) {
        String positions = request.parameter(AFTER) + request.parameter(BEFORE);
        if (!positions.isEmpty()) {
            return checked(positions);
        }
        List<Integer> partitions = form.partition().isEmpty()
                ? IntStream.rangeClosed(0, Math.min(form.lastPartition(), maxPartitions - 1))
                        .boxed()
                        .toList()
                : List.of((int) number(form.partition(), "partition", form.lastPartition()));
        ToLongFunction<Integer> start = partition -> otherwise;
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
