package io.barnabas.tools.erase;

import static io.barnabas.common.Quantities.bytes;
import static io.barnabas.common.Quantities.count;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.barnabas.common.Json;
import io.barnabas.common.message.DescribeErasuresResponseData.DescribedErasure;
import io.barnabas.common.message.DescribeErasuresResponseData.ErasedReplica;
import io.barnabas.metadata.Erasure;
import io.barnabas.tools.Report;
import io.barnabas.tools.StepwiseResult;
import io.barnabas.tools.erase.Preview.Found;
import io.barnabas.tools.erase.RecordKeys.Key;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Prints previews, requests and receipts. */
final class EraseReport extends Report {
    /** The most replicas whose receipts are listed. With more, the report has one line per broker. */
    private static final int MAX_RECEIPTS = 50;

    private final StepwiseResult result;

    EraseReport(StepwiseResult result) {
        super(result.text());
        this.result = result;
    }

    static List<ErasedReplica> inState(DescribedErasure erasure, String state) {
        return erasure.replicas().stream()
                .filter(each -> each.state().equals(state))
                .toList();
    }

    /**
     * Prints what the search has found.
     *
     * @param records the number of records of each key
     * @param unmatched a line for each key without records
     */
    void preview(List<Found> found, List<Key> keys, long[] records, List<String> unmatched) {
        result.add(json -> EraseJson.preview(json, found, keys, records, unmatched));
        List<Found> matching =
                found.stream().filter(each -> each.sum().records() > 0).toList();
        List<Found> skipped =
                found.stream().filter(each -> each.problem() != null).toList();
        table(
                matching,
                List.of(
                        new Column<>("PARTITION", each -> each.partition().toString()),
                        new Column<>("RECORDS", each -> count(each.sum().records())),
                        new Column<>(
                                "FIRST-OFFSET",
                                each -> String.valueOf(each.sum().firstOffset())),
                        new Column<>(
                                "LAST-OFFSET", each -> String.valueOf(each.sum().lastOffset())),
                        new Column<>("BROKERS", each -> each.holders().stream()
                                .map(String::valueOf)
                                .collect(joining(",")))));
        if (keys.size() > 1) {
            table(
                    IntStream.range(0, keys.size()).boxed().toList(),
                    List.of(
                            new Column<>("KEY", key -> keys.get(key).place()),
                            new Column<>("RECORDS", key -> count(records[key]))));
        }
        sentences("Not found", unmatched);
        long searched = found.stream().filter(Found::searched).count();
        sentences("Not searched", grouped(skipped, Found::problem, Found::partition));
        out.println();
        out.println("Found " + count(sum(found, each -> each.sum().records()), "record")
                + (matching.isEmpty() ? "" : " in " + count(matching.size(), "partition")) + ". Searched "
                + bytes(sum(found, each -> each.sum().readBytes()))
                + " in " + (searched == found.size() ? "" : "only " + count(searched) + " of ")
                + count(found.size(), "partition") + ".");
    }

    void list(List<DescribedErasure> erasures) {
        result.add(json -> json.withEach("requests", erasures, EraseJson::summary));
        out.println(count(erasures.size(), "request") + ", "
                + count(erasures.stream()
                        .filter(each -> each.state().equals("open"))
                        .count()) + " open.");
        table(
                erasures,
                List.of(
                        new Column<>("ID", each -> each.id().toString()),
                        new Column<>("STATE", DescribedErasure::state),
                        new Column<>("STORED", each -> time(each.createdMs())),
                        new Column<>("ENDED", each -> time(each.endedMs())),
                        new Column<>("BY", DescribedErasure::principal),
                        new Column<>("KEYS", each -> count(each.keys())),
                        new Column<>("TOPICS", each -> some(each.topics())),
                        new Column<>("REFERENCE", each -> each.reference().isEmpty() ? "-" : each.reference())));
    }

    void status(DescribedErasure erasure) {
        result.add(json -> json.with("requests", List.of(EraseJson.withReplicas(erasure))));
        out.println("Request: " + erasure.id());
        out.println("State:   " + erasure.state());
        out.println("Stored:  " + time(erasure.createdMs()) + " by " + erasure.principal()
                + (erasure.reference().isEmpty() ? "" : " for " + erasure.reference()));
        out.println("Ended:   " + time(erasure.endedMs()));
        out.println("Keys:    " + count(erasure.keys()));
        out.println("Topics:  " + String.join(", ", erasure.topics()));
        replicas(erasure);
        verdict(erasure, true);
    }

    /** Prints the erasure as JSON. Programs read it, so the field names must not change. */
    void export(DescribedErasure erasure) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("id", erasure.id());
        json.put("reference", erasure.reference());
        json.put("state", erasure.state());
        json.put("principal", erasure.principal());
        json.put("stored", time(erasure.createdMs()));
        json.put("ended", erasure.endedMs() < 0 ? null : time(erasure.endedMs()));
        json.put("keys", erasure.keys());
        json.put("topics", erasure.topics());
        if (!erasure.formerlyTiered().isEmpty()) {
            json.put("formerlyTiered", erasure.formerlyTiered());
            json.put("caveat", Erasure.tierCaveat(erasure.formerlyTiered()));
        }
        json.put(
                "replicas",
                ReplicaStates.sorted(erasure).stream().map(EraseReport::json).toList());
        // JSON is UTF-8 in any locale.
        out.writeBytes(Json.bytes(json));
        out.println();
    }

    private static Map<String, Object> json(ErasedReplica replica) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("topic", replica.topic());
        json.put("partition", replica.partition());
        json.put("broker", replica.brokerId());
        json.put("belowOffset", replica.endOffset() < 0 ? null : replica.endOffset());
        json.put("signed", replica.signedMs() < 0 ? null : time(replica.signedMs()));
        json.put("removedRecords", replica.removedRecords());
        json.put("readBytes", replica.readBytes());
        return json;
    }

    /** @param hasFoundAll false if a key may be mistyped, so that the receipts prove nothing about the records that the user means */
    void proof(DescribedErasure erasure, boolean hasFoundAll) {
        result.add(json -> json.with("request", EraseJson.withReplicas(erasure)));
        if (erasure.replicas().size() <= MAX_RECEIPTS) {
            replicas(erasure);
        } else {
            brokers(erasure);
            out.println("--status --id " + erasure.id() + " shows the receipt of each replica.");
        }
        verdict(erasure, hasFoundAll);
    }

    private void replicas(DescribedErasure erasure) {
        table(
                ReplicaStates.sorted(erasure),
                List.of(
                        new Column<>("PARTITION", EraseReport::partition),
                        new Column<>("BROKER", each -> String.valueOf(each.brokerId())),
                        new Column<>("STATE", each -> ReplicaStates.state(erasure, each)),
                        new Column<>(
                                "BELOW-OFFSET", each -> each.endOffset() < 0 ? "-" : String.valueOf(each.endOffset())),
                        new Column<>("REMOVED", each -> each.signedMs() < 0 ? "-" : count(each.removedRecords())),
                        new Column<>("READ-AGAIN", each -> each.signedMs() < 0 ? "-" : bytes(each.readBytes())),
                        new Column<>("SIGNED", each -> time(each.signedMs()))));
    }

    private void brokers(DescribedErasure erasure) {
        List<List<ErasedReplica>> brokers = new ArrayList<>(erasure.replicas().stream()
                .collect(groupingBy(ErasedReplica::brokerId, TreeMap::new, toList()))
                .values());
        table(
                brokers,
                List.of(
                        new Column<>("BROKER", all -> String.valueOf(all.get(0).brokerId())),
                        new Column<>(
                                "RECEIPTS",
                                all -> count(sum(all, each -> each.signedMs() < 0 ? 0 : 1)) + " of "
                                        + count(all.size())),
                        new Column<>("REMOVED", all -> count(sum(all, ErasedReplica::removedRecords))),
                        new Column<>("READ-AGAIN", all -> bytes(sum(all, ErasedReplica::readBytes))),
                        new Column<>(
                                "LAST-SIGNED",
                                all -> time(all.stream()
                                        .mapToLong(ErasedReplica::signedMs)
                                        .max()
                                        .orElse(-1)))));
    }

    private void verdict(DescribedErasure erasure, boolean hasFoundAll) {
        List<ErasedReplica> missing = ReplicaStates.sorted(erasure).stream()
                .filter(each -> !each.state().equals("signed"))
                .toList();
        String receipts = "Receipts: " + count(erasure.replicas().size() - missing.size()) + " of "
                + count(erasure.replicas().size()) + ". ";
        if (erasure.state().equals("open")) {
            sentences("Open", grouped(missing, ReplicaStates::advice, EraseReport::partition));
        }
        out.println();
        out.println(receipts
                + switch (erasure.state()) {
                    case "done" ->
                        hasFoundAll
                                ? "The erasure is complete: every replica has read its files again and found none of the keys."
                                : "The keys are erased exactly as you gave them, but some had no record.";
                    case "open" ->
                        "The request stays open, and the brokers go on. Check it with --status --id " + erasure.id();
                    default -> "The request was abandoned. Replicas without a receipt may still have the records.";
                });
        if (erasure.state().equals("done")) {
            out.println("Old backups still have the records, such as the earlier runs of kafka-backup.sh.");
        }
        if (!erasure.formerlyTiered().isEmpty()) {
            out.println(Erasure.tierCaveat(erasure.formerlyTiered()));
        }
    }

    /** A line for each reason, which starts with its partitions. */
    private static <T> List<String> grouped(List<T> rows, Function<T, String> reason, Function<T, Object> partition) {
        return rows.stream().collect(groupingBy(reason, TreeMap::new, mapping(partition, toList()))).entrySet().stream()
                .map(group -> some(group.getValue()) + ": " + group.getKey())
                .toList();
    }

    private static String partition(ErasedReplica replica) {
        return replica.topic() + "-" + replica.partition();
    }

    private static <T> long sum(List<T> rows, ToLongFunction<T> value) {
        return rows.stream().mapToLong(value).sum();
    }

    private static String time(long ms) {
        return ms < 0 ? "-" : Instant.ofEpochSecond(ms / 1000).toString();
    }
}
