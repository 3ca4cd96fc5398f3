package io.barnabas.console.messages;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.search.CommitState;
import io.barnabas.common.search.DecodedField;
import io.barnabas.common.search.Filter;
import io.barnabas.common.search.Message;
import io.barnabas.console.access.User;
import io.barnabas.console.integration.SchemaDecoder;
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
import java.text.ParseException;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Messages of a topic: the latest ones, or those from an offset or a time on. They can be filtered, followed and downloaded. */
public final class MessagesPage implements Page {
    public static final String PATH = SearchForm.PATH;
    public static final String TOPIC = SearchForm.TOPIC;
    public static final String PARTITION = SearchForm.PARTITION;

    /** Show the messages before these positions. */
    private static final String BEFORE = "before";
    /** Show the messages from these positions on. */
    static final String AFTER = "after";
    /** The first partition of this step, in a topic that has too many for one. */
    private static final String FIRST = "first";
    /** The tally of the earlier steps. */
    private static final String SEARCHED = "searched";
    /** The number of messages that the earlier steps have shown. */
    private static final String FOUND = "found";
    /** Show one message, and much more of it. */
    private static final String SINGLE = "single";
    /** The timestamp of that message. It reveals another message at the same offset, as in a topic that was created again. */
    private static final String WRITTEN = "written";
    /** Follow the topic. The value is the age of the tail in ticks, without its pauses. */
    private static final String TAIL = "tail";
    /** The id of the topic to which the positions of a tail belong. */
    private static final String TOPIC_ID = "id";
    /** The number of offsets that the earlier steps of a tail have skipped. */
    private static final String SKIPPED = "skipped";

    /** A step that follows at once takes one tick, and any other takes a second. */
    private static final int TICKS_PER_SECOND = 4;
    /** A tail ends after ten minutes. */
    static final int MAX_TICKS = 600 * TICKS_PER_SECOND;

    // The limits for counting the messages in or after open transactions.
    private static final long COUNT_BYTES = 16 << 20;
    private static final long COUNT_MS = 1_000;

    /** The value is one of the three below. */
    private static final String DOWNLOAD = "download";

    private static final String EXACT = "true";
    private static final String JSON_LINES = "jsonl";
    private static final String CSV = "csv";

    /** A note for users, who see decoded keys and would expect to find a key as they see it. */
    private static final String STORED_BYTES =
            "The search compares the key with the stored bytes. To find a key with a schema, choose its format.";

    private static final int MESSAGES = 50;
    private static final int FIELD_BYTES = 8 << 10;
    /** Only a whole key or value has fields, so a list with columns reads more than it shows. */
    private static final int COLUMN_FIELD_BYTES = 64 << 10;

    private static final int SINGLE_FIELD_BYTES = 256 << 10;
    /** The most partitions in one step. The positions of more would not fit into a URL. */
    private static final int MAX_PARTITIONS = 200;

    /** The most concurrent downloads: half of the streamed responses that the HTTP server allows, so that metrics still get through. */
    private static final int MAX_DOWNLOADS = 2;
    /** The most concurrent searches: half of the page threads, because a search keeps one busy step after step. */
    static final int MAX_SEARCHES = 2;

    private static final Logger LOG = LoggerFactory.getLogger(MessagesPage.class);

    private final Semaphore downloads = new Semaphore(MAX_DOWNLOADS);
    private final Semaphore searches = new Semaphore(MAX_SEARCHES);
    private final Tail tail;
    private final MessageSearch search;
    private final SchemaDecoder schemas;
    private final PartitionOffsets offsets;
    private final Supplier<MetadataImage> metadata;
    private final int brokerId;
    private final Templates templates;

    /**
     * A message, or a note in its place.
     *
     * @param address the address of the page with this message alone
     * @param key null for a note
     * @param value null for a note
     * @param headers empty in a tail, whose rows have only what a closed row shows
     * @param cells the text of each chosen column; null where the message is too large or cannot be decoded
     * @param fields the paths of fields that can become columns
     */
    public record MessageRow(
            String address,
            int partition,
            String offset,
            String time,
            FieldText key,
            FieldText value,
            List<HeaderRow> headers,
            int headerCount,
            List<String> cells,
            List<String> fields,
            String note,
            CommitState state) {}

    /**
     * The content of the page.
     *
     * @param mistakeAt the index of the character in the filter that the problem is about; -1 if there is none
     * @param progress null without a filter
     * @param next the link to the next messages in the same direction; null if there are none
     * @param live null unless the page follows the topic
     * @param leftOut says how many uncommitted messages the page leaves out, and leads to them; null if there are none
     */
    public record Messages(
            SearchForm form,
            String title,
            List<String> problems,
            int mistakeAt,
            List<MessageRow> rows,
            boolean isSingle,
            Progress progress,
            Link next,
            Live live,
            Link leftOut) {
        /** The chosen columns, and other fields of these messages. */
        public List<String> fields() {
            return Stream.concat(form.columns().stream(), rows.stream().flatMap(row -> row.fields().stream()))
                    .distinct()
                    .limit(Columns.MAX_OFFERED)
                    .toList();
        }

        /** The options that are folded away but active, each with the address of this page without it. */
        public List<Link> chips() {
            String mode = live == null ? "" : "&" + TAIL + "=0";
            return form.activeOptions().entrySet().stream()
                    .map(option -> new Link(option.getKey(), option.getValue() + mode))
                    .toList();
        }

        /** Whether the browser asks for more rows. */
        public boolean hasMoreSteps() {
            return live != null || (progress != null && progress.step() != null);
        }
    }

    /** A link with its text. */
    public record Link(String title, String address) {}

    /**
     * The state of a search after all its steps so far.
     *
     * @param left the number of offsets that remain; -1 if it is unknown
     * @param skipped how many messages the filter has no result for, and why
     * @param note can be empty
     * @param step address of the next step; null if the search does not go on by itself
     */
    public record Progress(long searched, long left, long found, List<String> skipped, String note, String step) {}

    /**
     * The state of a page that follows the topic.
     *
     * @param next address of the next step
     * @param hasEnded whether the browser asks for the next step only if the user wants it
     * @param behind the number of offsets that wait for the next step
     * @param skipped the number of offsets that all steps have skipped
     * @param gap leads to the messages that are skipped after those of this step; null if there are none
     * @param losses says which messages the tail has missed because they no longer exist, one sentence each
     */
    public record Live(String next, boolean hasEnded, long behind, long skipped, Link gap, List<String> losses) {}

    public MessagesPage(
            MessageSearch search,
            SchemaDecoder schemas,
            PartitionOffsets offsets,
            Supplier<MetadataImage> metadata,
            int brokerId,
            Templates templates) {
        this.search = search;
        this.tail = new Tail(search);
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
        if (!user.calling(ApiKeys.FETCH).may(AclOperation.READ, ResourceType.TOPIC, name) || topic == null) {
            return Response.text(404, "There is no topic " + name + ", or " + user.principal() + " may not read it.");
        }
        SearchForm form = SearchForm.of(request, topic.indexLimit() - 1);
        Messages page;
        try {
            boolean isSingle = request.isTrue(SINGLE);
            Filter filter = (isSingle ? form.withoutSearch().withUncommitted() : form).toFilter(schemas.forUser(user));
            Columns.check(form.columns());
            if (List.of(EXACT, JSON_LINES, CSV).contains(request.parameter(DOWNLOAD))) {
                return download(request, form, filter, user);
            } else if (isSingle) {
                page = single(request, form, filter);
            } else if (!request.parameter(TAIL).isEmpty()) {
                page = follow(request, form.from(""), filter, user, topic);
            } else {
                page = filter.isEmpty() ? list(request, form, filter) : search(request, form, filter);
            }
        } catch (IllegalArgumentException | ParseException e) {
            int at = e instanceof ParseException mistake ? mistake.getErrorOffset() : -1;
            page = new Messages(form, "", List.of(e.getMessage()), at, List.of(), false, null, null, null, null);
        }
        return templates.render("messages", new Frame(name, Section.TOPICS, user, brokerId), page);
    }

    /** @throws IllegalArgumentException with a sentence for the user if a field of the form has no valid value */
    private Messages list(Request request, SearchForm form, Filter all) {
        MessageSearch.Query query = query(request, form, all);
        MessageSearch.Result result = search.search(query);
        result.tally().add(countUnstable(query, result));
        List<String> problems = withPartitionLimit(form, result.problems());
        List<MessageRow> rows = rows(form, all, result.messages(), View.LIST, problems);
        Link next = next(request, form, "Show", result.next());
        Link leftOut = leftOut(result.tally(), form.withUncommitted().address());
        return new Messages(form, title(form), problems, -1, rows, false, null, next, null, leftOut);
    }

    private MessageSearch.Query query(Request request, SearchForm form, Filter filter) {
        return new MessageSearch.Query(
                form.topic(),
                start(request, form, MAX_PARTITIONS, Long.MAX_VALUE),
                !isForward(request, form),
                filter,
                MESSAGES,
                fieldBytes(form),
                form.ranges().ends());
    }

    private Tally countUnstable(MessageSearch.Query query, MessageSearch.Result result) {
        return search.countUnstable(query, result.extents(), search.newBudget(COUNT_BYTES, COUNT_MS));
    }

    private static Link leftOut(Tally tally, String address) {
        return tally.leftOut().isEmpty() ? null : new Link(tally.leftOut(), address);
    }

    /** The message at one offset, whether it is committed or not. */
    private Messages single(Request request, SearchForm form, Filter all) {
        if (form.partition().isEmpty() || form.offset().isEmpty()) {
            throw new IllegalArgumentException("The address of a message needs its partition and its offset.");
        }
        int partition = (int) number(form.partition(), "partition", form.lastPartition());
        long offset = number(form.offset(), "offset", Long.MAX_VALUE - 1);
        MessageSearch.Result result = search.search(new MessageSearch.Query(
                form.topic(),
                Map.of(partition, offset),
                false,
                all,
                1,
                SINGLE_FIELD_BYTES,
                Map.of(partition, offset + 1)));
        String written = request.parameter(WRITTEN);
        List<Message> messages = result.messages().stream()
                .filter(message -> written.isEmpty() || written.equals(Long.toString(message.timestamp())))
                .toList();
        List<String> problems = new ArrayList<>(result.problems());
        if (messages.isEmpty() && problems.isEmpty()) {
            problems.add(whyMissing(partition, offset, result));
        }
        List<MessageRow> rows = rows(form, all, messages, View.SINGLE, problems);
        SearchForm later = messages.stream().allMatch(message -> message.state() == CommitState.COMMITTED)
                ? form
                : form.withUncommitted();
        Link next = new Link(
                "Show later messages", later.from(Long.toString(offset + 1)).address());
        return new Messages(form, "Message", problems, -1, rows, true, null, next, null, null);
    }

    private static String whyMissing(int partition, long offset, MessageSearch.Result result) {
        Extent extent = result.extents().get(partition);
        String message = "The message at offset " + offset + " of partition " + partition;
        if (offset < extent.start()) {
            return message + " was deleted. The partition now begins at offset " + extent.start() + ".";
        } else if (offset >= extent.end()) {
            return message + " does not exist. The partition ends before offset " + extent.end() + ".";
        }
        return result.messages().isEmpty()
                ? message + " was deleted by compaction."
                : message + " was deleted, and another one has its offset now. The topic may have been created again.";
    }

    /** One step of a search. The browser asks for the next ones and adds their rows, until the page is full. */
    private Messages search(Request request, SearchForm form, Filter filter) {
        MessageSearch.Query query = query(request, form, filter);
        String positions = request.parameter(AFTER) + request.parameter(BEFORE);
        if (!searches.tryAcquire()) {
            String same = form.address(FIRST, request.parameter(FIRST), direction(request, form), positions);
            Progress waiting = progress(request, new Tally(), -1, 0, "Waiting for the searches of other users.", same);
            return new Messages(
                    form,
                    title(form),
                    List.of(),
                    -1,
                    List.of(),
                    false,
                    waiting,
                    new Link("Try again", same),
                    null,
                    null);
        }
        MessageSearch.Result result;
        try {
            result = search.search(query);
            // Later steps in the same partitions have this count in their address.
            if (positions.isEmpty() || request.parameter(SEARCHED).isEmpty()) {
                result.tally().add(countUnstable(query, result));
            }
        } finally {
            searches.release();
        }
        List<String> problems = new ArrayList<>(result.problems());
        if (problems.isEmpty()
                && result.next().equals(query.positions())
                && result.messages().isEmpty()) {
            problems.add("The search does not advance. Simplify the filter, or choose one partition.");
        }
        List<MessageRow> rows = rows(form, filter, result.messages(), View.LIST, problems);
        Link next = next(request, form, "Search", result.next());
        long nextFirst = count(request, FIRST) + MAX_PARTITIONS;
        boolean hasMorePartitions = coversAllPartitions(form) && nextFirst <= form.lastPartition();
        if (next == null && hasMorePartitions) {
            next = new Link("Search more partitions", form.address(FIRST, Long.toString(nextFirst)));
        }
        // The next step would replace the problems before the user has seen them.
        boolean hasMoreSteps = next != null && problems.isEmpty() && count(request, FOUND) + rows.size() < MESSAGES;
        boolean comparesBytes = !form.key().isEmpty() && form.keyFormat().isEmpty();
        String note = schemas.hasRegistry() && comparesBytes ? STORED_BYTES : "";
        long left = hasMorePartitions ? -1 : result.left();
        Progress progress =
                progress(request, result.tally(), left, rows.size(), note, hasMoreSteps ? next.address() : null);
        Link leftOut = leftOut(
                withEarlierSteps(request, result.tally()),
                form.withUncommitted().address());
        return new Messages(form, title(form), problems, -1, rows, false, progress, next, null, leftOut);
    }

    private static boolean coversAllPartitions(SearchForm form) {
        return form.partition().isEmpty() && form.range().isEmpty();
    }

    private static Tally withEarlierSteps(Request request, Tally step) {
        Tally tally = SearchForm.checked(request.parameter(SEARCHED), Tally::parse);
        tally.add(step);
        return tally;
    }

    /** Adds a step to the earlier ones. */
    private static Progress progress(Request request, Tally step, long left, int rows, String note, String next) {
        Tally tally = withEarlierSteps(request, step);
        long found = count(request, FOUND) + rows;
        String address = next == null ? null : next + "&" + SEARCHED + "=" + tally.text() + "&" + FOUND + "=" + found;
        return new Progress(tally.total(), left, found, tally.skipped(), note, address);
    }

    private static boolean isForward(Request request, SearchForm form) {
        return !request.parameter(AFTER).isEmpty() || (request.parameter(BEFORE).isEmpty() && form.hasStart());
    }

    private static String direction(Request request, SearchForm form) {
        return isForward(request, form) ? AFTER : BEFORE;
    }

    private static Link next(Request request, SearchForm form, String verb, Map<Integer, Long> positions) {
        String title = verb + (isForward(request, form) ? " later" : " older") + " messages";
        String address =
                form.address(FIRST, request.parameter(FIRST), direction(request, form), Positions.text(positions));
        return positions.isEmpty() ? null : new Link(title, address);
    }

    private static List<String> withPartitionLimit(SearchForm form, List<String> others) {
        List<String> problems = new ArrayList<>(others);
        if (coversAllPartitions(form) && form.lastPartition() >= MAX_PARTITIONS) {
            problems.add("Only partitions 0 to " + (MAX_PARTITIONS - 1)
                    + " were searched. Choose one to see the messages of another.");
        }
        return problems;
    }

    private static int fieldBytes(SearchForm form) {
        return form.columns().isEmpty() ? FIELD_BYTES : COLUMN_FIELD_BYTES;
    }

    /** How much of a message a page has. */
    private enum View {
        /** Only what a closed row shows, because a browser gets a thousand rows each second. It loads the rest on a click. */
        TAIL,
        LIST,
        SINGLE
    }

    private List<MessageRow> rows(
            SearchForm form, Filter filter, List<Message> messages, View view, List<String> problems) {
        boolean isSingle = view == View.SINGLE;
        PageFields fields =
                new PageFields(filter.decoder(), isSingle ? SINGLE_FIELD_BYTES : FIELD_BYTES, search.newBudget());
        List<MessageRow> rows = messages.stream()
                .map(message -> row(form, message, fields, view))
                .toList();
        problems.addAll(filter.decoder().problems());
        if (fields.isCut()) {
            problems.add("The page was cut, because its messages are too long or take too long to decode."
                    + (isSingle ? "" : " Open a message to see more of it."));
        }
        return rows;
    }

    /** The first step shows the latest messages. The browser adds the rows of later steps to them. */
    private Messages follow(Request request, SearchForm form, Filter filter, User user, TopicImage topic) {
        long ticks = number(request.parameter(TAIL), "step", MAX_TICKS);
        if (ticks == 0) {
            LOG.info("{} at {} follows topic {} in the console", user.principal(), user.clientAddress(), form.topic());
        }
        List<String> losses = new ArrayList<>();
        Map<Integer, Long> from = start(request, form, MAX_PARTITIONS, Long.MAX_VALUE);
        String id = String.valueOf(topic.topicId());
        if (!List.of("", id).contains(request.parameter(TOPIC_ID))) {
            losses.add(
                    "The topic was deleted and created again. The tail continues with the new topic's first message.");
            from.keySet().removeIf(partition -> partition > form.lastPartition());
            from.replaceAll((partition, position) -> 0L);
        }
        if (coversAllPartitions(form)) {
            // All messages of a partition that was added since the last step are new.
            IntStream.range(0, Math.min(MAX_PARTITIONS, form.lastPartition() + 1))
                    .forEach(partition -> from.putIfAbsent(partition, ticks == 0 ? Long.MAX_VALUE : 0));
        }
        Tail.Step step = tail.step(new MessageSearch.Query(
                form.topic(), from, ticks == 0, filter, ticks == 0 ? MESSAGES : Tail.STEP_MESSAGES, fieldBytes(form)));
        if (step.deleted() > 0) {
            losses.add(
                    "Deleted before the tail could show them: up to " + Format.count(step.deleted(), "message") + ".");
        }
        List<String> problems = withPartitionLimit(form, step.problems());
        List<MessageRow> rows = rows(form, filter, step.messages(), View.TAIL, problems);
        boolean hasEnded = ticks == MAX_TICKS;
        long nextTicks = hasEnded ? 1 : Math.min(MAX_TICKS, ticks + (step.behind() > 0 ? 1 : TICKS_PER_SECOND));
        long skipped = count(request, SKIPPED) + step.skipped().size();
        String next = form.address(
                AFTER,
                Positions.text(step.next()),
                TAIL,
                Long.toString(nextTicks),
                TOPIC_ID,
                id,
                SKIPPED,
                skipped == 0 ? "" : Long.toString(skipped));
        Progress progress = progress(request, step.tally(), -1, rows.size(), "", next);
        Live live = new Live(progress.step(), hasEnded, step.behind(), skipped, gap(form, filter, step), losses);
        Tally tally = withEarlierSteps(request, step.tally());
        tally.add(step.unstable());
        Link leftOut = leftOut(tally, form.withUncommitted().address(TAIL, "0"));
        return new Messages(
                form, "Live tail", problems, -1, rows, false, filter.isEmpty() ? null : progress, null, live, leftOut);
    }

    private static Link gap(SearchForm form, Filter filter, Tail.Step step) {
        if (step.skipped().isEmpty()) {
            return null;
        }
        String amount =
                (step.isDense() ? "" : "up to ") + Format.count(step.skipped().size(), "message");
        return new Link(
                (filter.isEmpty() ? "Skipped " : "Did not search ") + amount + " to catch up.",
                form.address(SearchForm.RANGE, step.skipped().text()));
    }

    private Response download(Request request, SearchForm form, Filter filter, User user) {
        MessageSearch.Query query = new MessageSearch.Query(
                form.topic(),
                start(request, form, Integer.MAX_VALUE, 0),
                false,
                filter,
                Integer.MAX_VALUE,
                Message.MAX_WHOLE_FIELD_BYTES,
                form.ranges().ends());
        DownloadFormat format =
                switch (request.parameter(DOWNLOAD)) {
                    case CSV -> new Csv(filter.decoder(), form.columns(), form.uncommitted());
                    case JSON_LINES -> new JsonDownload(filter.decoder());
                    default -> new JsonDownload(null);
                };
        if (!downloads.tryAcquire()) {
            return Response.text(
                    503, "Too many downloads are running. Try again in a minute.", Map.of("Retry-After", "60"));
        }
        LOG.info("{} at {} downloads topic {} in the console", user.principal(), user.clientAddress(), form.topic());
        return new Response(
                200,
                format.contentType(),
                // Without the second header, nginx holds the lines back.
                Map.of(
                        "Content-Disposition",
                        "attachment; filename=\"" + form.topic() + format.fileEnding() + "\"",
                        "X-Accel-Buffering",
                        "no"),
                new Download(search, user, query, format, downloads::release).start());
    }

    private static String title(SearchForm form) {
        if (!form.hasStart()) {
            return "Latest messages";
        }
        // "Oldest first" is offset 0, which says nothing beside a time.
        boolean namesOffset = !form.offset().isEmpty()
                && (form.time().isEmpty() || !form.offset().equals("0"));
        return (form.range().isEmpty() ? "Messages" : "Skipped messages")
                + (namesOffset ? " from offset " + form.offset() : "")
                + (form.time().isEmpty() ? "" : " since " + form.time().replace('T', ' ') + " UTC");
    }

    /**
     * The positions where the search begins. If the form has several of an offset, a time and a range, the latest position applies.
     *
     * @param otherwise the offset if the request has neither positions, nor an offset, nor a time
     */
    private Map<Integer, Long> start(Request request, SearchForm form, int maxPartitions, long otherwise) {
        return start(request, form, maxPartitions, otherwise, offsets);
    }

    static Map<Integer, Long> start(
            Request request, SearchForm form, int maxPartitions, long otherwise, PartitionOffsets offsets) {
        String positions = request.parameter(AFTER) + request.parameter(BEFORE);
        if (!positions.isEmpty()) {
            return SearchForm.checked(positions, Positions::parse);
        }
        long first = count(request, FIRST);
        Map<Integer, Long> ranges = form.ranges().starts();
        IntStream chosen = form.partition().isEmpty()
                ? IntStream.rangeClosed(0, form.lastPartition()).skip(first)
                : IntStream.of((int) number(form.partition(), "partition", form.lastPartition()));
        long offset = form.offset().isEmpty() ? 0 : number(form.offset(), "offset", Long.MAX_VALUE);
        Map<Integer, Long> all = new TreeMap<>();
        chosen.filter(partition -> ranges.isEmpty() || ranges.containsKey(partition))
                .limit(maxPartitions)
                .forEach(partition -> all.put(
                        partition, form.hasStart() ? Math.max(offset, ranges.getOrDefault(partition, 0L)) : otherwise));
        if (!form.time().isEmpty()) {
            Map<TopicPartition, Long> found = offsets.find(
                    all.keySet().stream()
                            .map(partition -> new TopicPartition(form.topic(), partition))
                            .toList(),
                    milliseconds(form.time()));
            all.replaceAll((partition, position) -> {
                Long atTime = found.get(new TopicPartition(form.topic(), partition));
                if (atTime == null) {
                    throw new IllegalArgumentException("Partition " + partition
                            + ": Its leader does not answer. Try again, choose another partition, or remove the time.");
                }
                return atTime == PartitionOffsets.NONE ? Long.MAX_VALUE : Math.max(position, atTime);
            });
        }
        return all;
    }

    private static long count(Request request, String name) {
        return request.parameter(name).isEmpty() ? 0 : number(request.parameter(name), name, Long.MAX_VALUE / 2);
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
            // A negative time would ask the leaders for something else, such as the end of the partition.
            return Math.max(
                    0, LocalDateTime.parse(time).toInstant(ZoneOffset.UTC).toEpochMilli());
        } catch (DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException("The time " + time + " is not like 2026-01-31T08:15.", e);
        }
    }

    private static MessageRow row(SearchForm form, Message message, PageFields fields, View view) {
        String partition = Integer.toString(message.partition());
        String offset = Long.toString(message.offset());
        boolean isNote = message.value() == null;
        DecodedField key = isNote ? null : fields.decoder().key(message);
        DecodedField value = isNote ? null : fields.decoder().value(message);
        Columns columns = isNote ? null : new Columns(key, value, message.headers());
        List<String> cells = isNote ? List.of() : columns.cells(form.columns());
        Function<DecodedField, FieldText> text = view == View.TAIL ? fields::line : fields::text;
        String written = isNote ? "" : Long.toString(message.timestamp());
        return new MessageRow(
                form.withoutSearch()
                        .address(PARTITION, partition, SearchForm.OFFSET, offset, WRITTEN, written, SINGLE, "true"),
                message.partition(),
                offset,
                message.timestamp() < 0 ? "" : Format.time(message.timestamp()),
                isNote ? null : text.apply(key),
                isNote ? null : text.apply(value),
                view == View.TAIL
                        ? List.of()
                        : message.headers().stream().map(fields::header).toList(),
                message.headers().size(),
                cells.stream()
                        .map(cell -> cell == null ? null : Format.cut(cell, FieldText.LINE_LENGTH))
                        .toList(),
                isNote ? List.of() : columns.offered(),
                message.note(),
                message.state());
    }
}
