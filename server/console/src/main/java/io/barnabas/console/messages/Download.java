package io.barnabas.console.messages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.Failures;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.search.Message;
import io.barnabas.common.search.MessageDecoder;
import io.barnabas.console.access.User;
import io.barnabas.console.page.Format;
import io.barnabas.http.Body;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams messages as a file, one partition after the other, up to the end offsets at the start of the download. A thread produces the
 * next part when the client has received the last one.
 */
final class Download implements Body {
    /** For the fetched batches and the written lines together. */
    static final long MAX_BYTES = 512_000_000;
    /** The time limit. The HTTP server ends a response after a minute, and the last line must arrive before that. */
    static final long MAX_MS = 45_000;

    private static final Logger LOG = LoggerFactory.getLogger(Download.class);
    private static final int FETCH_BYTES = 256 << 10;
    private static final int PART_BYTES = 1 << 20;
    /** Each part costs a thread and a write. */
    private static final int READS_PER_PART = 16;
    // The limits for counting the messages in or after open transactions.
    private static final long COUNT_BYTES = 64 << 20;
    private static final long COUNT_MS = 2_000;

    private final MessageSearch search;
    private final User user;
    private final MessageSearch.Query query;
    private final String topic;
    private final Budget budget;
    private final BatchSearch batches;
    private final MessageDecoder decoder;
    private final DownloadFormat format;
    private final Runnable onEnd;
    /** The next offset of each partition that is not complete. */
    private final NavigableMap<Integer, Long> positions = new TreeMap<>();

    private final Map<Integer, Long> ends = new TreeMap<>();
    private final Map<Integer, Extent> extents = new TreeMap<>();
    private final Tally tally = new Tally();
    private final ByteArrayOutputStream part = new ByteArrayOutputStream();
    /** Whether more parts follow. The fields above belong to the thread that makes the part until this is done. */
    private CompletableFuture<Boolean> made = CompletableFuture.completedFuture(true);

    /**
     * @param query its limit for the number of messages does not apply
     * @param onEnd called once, when the download uses no thread any more
     */
    Download(MessageSearch search, User user, MessageSearch.Query query, DownloadFormat format, Runnable onEnd) {
        this.search = search;
        this.user = user;
        this.query = query;
        this.topic = query.topic();
        this.budget = search.newBudget(MAX_BYTES, MAX_MS);
        this.batches = new BatchSearch(query.filter(), query.maxFieldBytes(), budget);
        this.decoder = query.filter().decoder();
        this.format = format;
        this.onEnd = onEnd;
    }

    /** Call once. */
    Download start() {
        makePart(() -> {
            write(format.header());
            extents.putAll(search.extents(topic, query.positions().keySet()));
            query.positions().forEach((partition, from) -> {
                Extent extent = extents.get(partition);
                if (extent == null) {
                    giveUp(partition, MessageSearch.SILENT_LEADER);
                } else {
                    ends.put(partition, query.endOf(partition, extent.endFor(query.filter())));
                    positions.put(partition, extent.clamp(from));
                }
            });
        });
        return this;
    }

    @Override
    public boolean isReady(Runnable onReady) {
        if (made.isDone()) {
            return true;
        }
        made.whenComplete((hasMore, failure) -> onReady.run());
        return false;
    }

    @Override
    public boolean writePart(OutputStream out) throws IOException {
        if (user.isExpired()) {
            LOG.info("Ending the download of topic {}, because the token of {} has expired", topic, user.principal());
            // The server closes the connection before the last chunk, so the client reports a failed download.
            throw new IOException("The token has expired");
        }
        boolean hasMore = made.join();
        part.writeTo(out);
        part.reset();
        if (hasMore) {
            makePart(this::read);
        }
        return hasMore;
    }

    @Override
    public void close() {
        made.whenComplete((hasMore, failure) -> onEnd.run());
    }

    private void makePart(Runnable work) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                        result.complete(!positions.isEmpty());
                    } catch (RuntimeException | Error e) {
                        result.completeExceptionally(e);
                        LOG.error(
                                "The download of topic {} failed. Its connection is closed", topic, Failures.triage(e));
                    }
                },
                "console-download");
        thread.setDaemon(true);
        thread.start();
        made = result;
    }

    /**
     * Reads until there is a line, and then only a few more times. So a download whose client has left ends soon, unless its filter finds
     * nothing. The part keeps room for a whole fetch, because the rest of one would be fetched again.
     */
    private void read() {
        for (int reads = 0;
                !positions.isEmpty() && (part.size() == 0 || (reads < READS_PER_PART && part.size() < PART_BYTES / 2));
                reads++) {
            int partition = positions.firstKey();
            if (positions.get(partition) >= ends.get(partition)) {
                positions.remove(partition);
            } else if (budget.isSpent()) {
                write(format.problem(
                        "The download was cut, because it may take only " + Format.bytes(MAX_BYTES) + " and "
                                + Format.duration(MAX_MS) + ".",
                        positions));
                positions.clear();
            } else {
                read(partition);
            }
        }
        if (positions.isEmpty() && !tally.skipped().isEmpty()) {
            write(format.note("The filter skipped " + String.join(", ", tally.skipped()) + "."));
        }
        if (positions.isEmpty()) {
            tally.add(search.countUnstable(query, extents, search.newBudget(COUNT_BYTES, COUNT_MS)));
            if (!tally.leftOut().isEmpty()) {
                write(format.note(tally.leftOut()));
            }
            decoder.problems().forEach(problem -> write(format.problem(problem, Map.of())));
        }
    }

    private void read(int partition) {
        long from = positions.get(partition);
        Extent extent = extents.get(partition);
        boolean isStable = from < extent.stable();
        Fetched fetched = search.fetch(topic, partition, from, FETCH_BYTES, isStable);
        String problem = MessageSearch.problem(fetched, from, isStable);
        if (problem != null) {
            giveUp(partition, problem);
            return;
        }
        budget.onFetched(fetched.records().sizeInBytes());
        if (fetched.records().firstBatch() == null && !search.mayBeRemote(topic, partition, from)) {
            positions.put(partition, isStable ? extent.stable() : extent.end());
        }
        CommitStates states = search.states(topic, partition, extent, fetched, isStable, budget);
        long end = ends.get(partition);
        for (RecordBatch batch : fetched.records().batches()) {
            if (!batches.search(partition, batch, states.of(batch), positions.get(partition), end, tally, this::add)) {
                return;
            }
            positions.merge(partition, batch.nextOffset(), Math::max);
        }
    }

    private void giveUp(int partition, String problem) {
        Long next = positions.remove(partition);
        write(format.problem(
                "Partition " + partition + ": " + problem, next == null ? Map.of() : Map.of(partition, next)));
    }

    private boolean add(Message message) {
        write(format.message(message));
        positions.put(message.partition(), message.offset() + 1);
        return part.size() < PART_BYTES;
    }

    private void write(String line) {
        byte[] bytes = line.getBytes(UTF_8);
        part.writeBytes(bytes);
        budget.onFetched(bytes.length);
    }
}
