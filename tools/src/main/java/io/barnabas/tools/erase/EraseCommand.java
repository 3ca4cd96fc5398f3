package io.barnabas.tools.erase;

import static io.barnabas.common.Quantities.count;

import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.clients.admin.PrivateCalls;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.DescribeErasuresResponseData.DescribedErasure;
import io.barnabas.common.message.EraseRecordsRequestData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.Progress;
import io.barnabas.tools.Report;
import io.barnabas.tools.StepwiseResult;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.admin.AdminTool;
import io.barnabas.tools.erase.Preview.Found;
import io.barnabas.tools.erase.RecordKeys.Key;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-erase.sh}: erases all records with certain keys. Only hashes of the keys leave it, except in tombstones. */
@UsesCluster(changedBy = {"--execute", "--abandon", "--accept-restored"})
@Command(
        name = "kafka-erase.sh",
        description = "Removes all records with certain keys from every replica of a topic, and proves it.",
        footer = {
            "# Count the records with a key. This changes nothing",
            "kafka-erase.sh --bootstrap-server localhost:9092 --topic customers --key customer-42",
            "# Erase the records whose keys arrive on standard input",
            "echo customer-42 | kafka-erase.sh --bootstrap-server localhost:9092 --topic customers --key-file - --execute",
            "# List earlier requests",
            "kafka-erase.sh --bootstrap-server localhost:9092 --status"
        })
public final class EraseCommand extends AdminTool {
    /** The exit code for a request that is stored, but lacks receipts. */
    private static final int OPEN = 2;

    private static final String CLIENT_ID = "kafka-erase";
    private static final CallOptions POLL = new CallOptions(10_000);

    @Mixin
    final EraseOptions options = new EraseOptions();

    @Mixin
    final JsonOption json = new JsonOption();

    private final InputStream in;
    private final long pollMs;
    private StepwiseResult result;
    private EraseReport report;
    private Progress progress;

    EraseCommand(InputStream in, PrintStream out, PrintStream err, long pollMs) {
        super(Syntax.STANDARD, out, err);
        this.in = in;
        this.pollMs = pollMs;
    }

    public static void main(String[] args) {
        exit(new EraseCommand(System.in, System.out, System.err, Progress.POLL_MS), args);
    }

    @Override
    public Integer call() throws IOException, ExecutionException, InterruptedException {
        options.check(given());
        Uuid id = options.requestId();
        List<Key> keys = options.topics.isEmpty() || options.acceptRestored
                ? List.of()
                : RecordKeys.read(options.keys, options.keyFile, options.keyFormat, in);
        result = new StepwiseResult(json, out, err, options.status);
        report = new EraseReport(result);
        progress = result.progress(true, pollMs);
        try (Admin admin = connect(options.bootstrapServer, options.commandConfig, CLIENT_ID)) {
            if (options.acceptRestored) {
                return acceptRestored(admin);
            }
            return keys.isEmpty() ? earlier(admin.privateCalls(), id) : erase(admin, keys);
        } finally {
            result.close();
        }
    }

    /** Sends {@code --accept-restored} to the brokers of the topics. Followers get it too, because they may lead soon. */
    private int acceptRestored(Admin admin) throws ExecutionException, InterruptedException {
        Set<Integer> brokers = new TreeSet<>();
        describeTopics(admin, options.topics).stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.replicas().stream())
                .filter(broker -> !broker.host().isEmpty())
                .forEach(broker -> brokers.add(broker.id()));
        boolean any = false;
        for (int broker : brokers) {
            try {
                List<String> accepted = admin.privateCalls()
                        .acceptRestored(broker, List.copyOf(options.topics))
                        .get();
                accepted.stream()
                        .sorted()
                        .forEach(each -> out.println("Accepted " + each + " on broker " + broker + "."));
                any |= !accepted.isEmpty();
            } catch (ExecutionException e) {
                // Apache's brokers withhold nothing.
                if (!(e.getCause() instanceof ApiException api && api.error() == Errors.UNSUPPORTED_VERSION)) {
                    throw e;
                }
            }
        }
        out.println(
                any
                        ? "Clients can read the erased records until a new request has erased the same keys. --status"
                                + " lists the requests."
                        : "No leader has a log that is older than an erasure. Nothing was changed.");
        return SUCCESS;
    }

    private int earlier(PrivateCalls calls, Uuid id) throws ExecutionException, InterruptedException {
        List<DescribedErasure> erasures =
                calls.describeErasures(id, CallOptions.DEFAULT).get().erasures();
        if (options.status && options.id == null) {
            report.list(erasures);
        } else if (options.export && options.id == null) {
            for (DescribedErasure listed : erasures) {
                calls.describeErasures(listed.id(), CallOptions.DEFAULT)
                        .get()
                        .erasures()
                        .forEach(report::export);
            }
        } else if (erasures.isEmpty() || id.equals(Uuid.ZERO_UUID)) {
            throw new TerseException("There is no request " + id + ".", "--status lists the requests.");
        } else if (options.status) {
            report.status(erasures.get(0));
        } else if (options.export) {
            report.export(erasures.get(0));
        } else if (!isOpen(erasures.get(0))) {
            out.println("The request " + id + " is " + erasures.get(0).state() + " already.");
        } else {
            calls.eraseRecords(new EraseRecordsRequestData().setId(id).setAbandon(true))
                    .get();
            out.println("Abandoned the request " + id + ". Replicas without a receipt may still have the records.");
            return SUCCESS;
        }
        return options.status && erasures.stream().anyMatch(EraseCommand::isOpen) ? OPEN : SUCCESS;
    }

    private int erase(Admin admin, List<Key> keys) throws IOException, ExecutionException, InterruptedException {
        List<byte[]> bytes = keys.stream().map(Key::bytes).toList();
        KeyHashes hashes = hashed(bytes);
        List<TopicDescription> topics = topics(admin);
        result.println(
                "Searching " + Report.some(List.copyOf(options.topics)) + " for " + count(keys.size(), "key") + ".");
        List<Found> found = new Preview(admin.privateCalls(), hashes).search(topics, progress);
        long[] records = Preview.recordsByKey(found, keys.size());
        List<Key> unmatched = IntStream.range(0, keys.size())
                .filter(key -> records[key] == 0)
                .mapToObj(keys::get)
                .toList();
        List<String> explanations = UnmatchedKeys.explain(
                unmatched,
                options.keyFormat.equals("text"),
                forms -> Preview.recordsByKey(
                        new Preview(admin.privateCalls(), hashed(forms)).search(topics, progress), forms.size()));
        report.preview(found, keys, records, explanations);
        checkLogEnds(found);
        if (!options.execute) {
            result.println("Nothing was changed: only --execute erases.");
            return SUCCESS;
        }
        Tombstones tombstones = options.tombstone ? new Tombstones(bytes, found) : null;
        // Also the keys without a match, because stray logs and absent replicas may have them.
        Uuid id = store(admin.privateCalls(), hashes);
        boolean hasFoundAll = unmatched.isEmpty() || options.allowUnmatched;
        int exitCode = OPEN;
        if (options.noWait) {
            result.println("Check it with --status --id " + id);
        } else {
            result.println("Waiting for the receipts. Ctrl-C does not stop the erasure.");
            exitCode = follow(admin.privateCalls(), id, tombstones, hasFoundAll);
        }
        if (!hasFoundAll) {
            throw new TerseException(
                    "No record was found for " + count(unmatched.size(), "key")
                            + ", so the records that you mean may still exist: "
                            + Report.some(unmatched.stream().map(Key::place).toList()) + ".",
                    "a key must match byte for byte. Correct it, and run the command again. If it is right, add --allow-unmatched.");
        }
        return exitCode;
    }

    private static KeyHashes hashed(List<byte[]> keys) {
        byte[] secret = new byte[KeyHashes.SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return KeyHashes.of(secret, keys);
    }

    private void checkLogEnds(List<Found> found) {
        List<TopicPartition> blocked = found.stream()
                .filter(each -> each.sum().movesEnd())
                .map(Found::partition)
                .toList();
        if (!blocked.isEmpty()) {
            String problem = "The last record of " + Report.some(blocked) + " cannot be erased: it has a format before"
                    + " Kafka 0.11, so the end of the log would move. First write a record with another key there.";
            if (options.execute) {
                throw new TerseException(problem + " Nothing was erased.");
            }
            result.println(problem);
        }
    }

    private List<TopicDescription> topics(Admin admin) throws ExecutionException, InterruptedException {
        List<TopicDescription> topics = describeTopics(admin, options.topics);
        for (TopicDescription topic : topics) {
            if (topic.internal()) {
                throw new TerseException(topic.name() + " is an internal topic. Its records cannot be erased.");
            }
        }
        return topics;
    }

    private Uuid store(PrivateCalls calls, KeyHashes hashes) throws ExecutionException, InterruptedException {
        Uuid id = Uuid.randomUuid();
        try {
            calls.eraseRecords(new EraseRecordsRequestData()
                            .setId(id)
                            .setReference(options.reference)
                            .setSecret(hashes.secret())
                            .setHashes(hashes.hashes())
                            .setTopics(List.copyOf(options.topics)))
                    .get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ApiException api && api.error() == Errors.REQUEST_TIMED_OUT) {
                result.add(fields -> fields.with("id", id));
                throw new TerseException(
                        "No broker has confirmed the request in time.",
                        "--status --id " + id + " shows whether it is stored.");
            }
            throw e;
        }
        result.text().println();
        result.println("Stored the request " + id + ".");
        result.add(fields -> fields.with("id", id));
        return id;
    }

    /** @param tombstones null for none */
    private int follow(PrivateCalls calls, Uuid id, Tombstones tombstones, boolean hasFoundAll)
            throws IOException, ExecutionException, InterruptedException {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(options.timeoutSeconds);
        boolean written =
                tombstones == null || write(tombstones, await(calls, id, deadlineNanos, EraseCommand::hasEndOffsets));
        DescribedErasure erasure = await(calls, id, deadlineNanos, any -> false);
        if (erasure == null) {
            result.println("No broker has described the request in time. Check it with --status --id " + id);
        } else {
            report.proof(erasure, hasFoundAll);
        }
        if (!written) {
            return FAILURE;
        }
        return erasure == null || isOpen(erasure) ? OPEN : erasure.state().equals("done") ? SUCCESS : FAILURE;
    }

    /** Writes the tombstones once the end offsets are fixed, because earlier ones would be erased too. Returns whether all are written. */
    private boolean write(Tombstones tombstones, DescribedErasure erasure) throws IOException, InterruptedException {
        if (erasure == null || !hasEndOffsets(erasure)) {
            err.println("No tombstone was written, because the end offset of a partition is not fixed yet.");
            hint("run the command again when the request is done.");
            return false;
        }
        Map<String, String> settings = clientSettings(options.bootstrapServer, options.commandConfig, CLIENT_ID);
        settings.put("acks", "all");
        try {
            long written = tombstones.write(settings);
            result.println("Wrote " + count(written, "tombstone") + ".");
            result.add(fields -> fields.with("tombstones", written));
            return true;
        } catch (ExecutionException e) {
            err.println("Could not write all tombstones: " + e.getCause().getMessage());
            hint(e.getCause());
            return false;
        }
    }

    /**
     * Polls until the predicate holds, the request has ended or is stuck, or the deadline has passed. Returns the last response, or null.
     */
    private DescribedErasure await(PrivateCalls calls, Uuid id, long deadlineNanos, Predicate<DescribedErasure> enough)
            throws ExecutionException, InterruptedException {
        DescribedErasure last = null;
        try {
            while (true) {
                DescribedErasure erasure = poll(calls, id);
                last = erasure == null ? last : erasure;
                if (System.nanoTime() - deadlineNanos >= 0
                        || (erasure != null && (!isOpen(erasure) || isStuck(erasure) || enough.test(erasure)))) {
                    return last;
                }
                progress.show(
                        erasure == null
                                ? "Waiting for a Barnabas broker..."
                                : "Receipts: "
                                        + count(EraseReport.inState(erasure, "signed")
                                                .size()) + " of "
                                        + count(erasure.replicas().size()) + "...");
                progress.pause();
            }
        } finally {
            progress.erase();
        }
    }

    /** Returns null if the broker does not know the request yet, and after a failure that the death of a broker can explain. */
    private static DescribedErasure poll(PrivateCalls calls, Uuid id) throws ExecutionException, InterruptedException {
        try {
            return calls.describeErasures(id, POLL).get().erasures().stream()
                    .findFirst()
                    .orElse(null);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ApiException api
                    && (api.error().retriable() || api.error() == Errors.UNSUPPORTED_VERSION)) {
                return null;
            }
            throw e;
        }
    }

    private static boolean isOpen(DescribedErasure erasure) {
        return erasure.state().equals("open");
    }

    /** Whether all missing receipts need an operator. */
    private static boolean isStuck(DescribedErasure erasure) {
        return EraseReport.inState(erasure, "working").isEmpty()
                && EraseReport.inState(erasure, "signed").size()
                        < erasure.replicas().size();
    }

    private static boolean hasEndOffsets(DescribedErasure erasure) {
        return !erasure.replicas().isEmpty() && erasure.replicas().stream().allMatch(each -> each.endOffset() >= 0);
    }

    @Override
    protected int failed(Exception failure) {
        return failedPlainly("The cluster", failure);
    }
}
