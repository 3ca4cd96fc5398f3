package io.barnabas.tests.integration.comparison;

import io.barnabas.common.Await;
import io.barnabas.common.message.DescribeShareGroupOffsetsRequestData;
import io.barnabas.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import io.barnabas.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import io.barnabas.common.message.DescribeShareGroupOffsetsResponseData;
import io.barnabas.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceRequestData.PartitionProduceData;
import io.barnabas.common.message.ProduceRequestData.TopicProduceData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.ShareAcknowledgeRequestData;
import io.barnabas.common.message.ShareAcknowledgeResponseData;
import io.barnabas.common.message.ShareFetchRequestData;
import io.barnabas.common.message.ShareFetchResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Steps that write, fetch and acknowledge the records of one share-partition. A broker may spread the available records over any
 * number of responses. So a step fetches until it has the records that it expects, and notes all that it got.
 */
final class ShareQueue {
    private static final byte RECORD_LIMIT = 1;

    final String topic;

    private final Script script;
    private final Choices choices;
    private final NavigableSet<Long> available = new TreeSet<>();
    private int end;

    ShareQueue(Script script, String topic) {
        this.script = script;
        this.choices = script.choices;
        this.topic = topic;
        script.createTopic(topic, 1);
    }

    /** Returns the offset of the next record. */
    int end() {
        return end;
    }

    void startAt(long offset) {
        available.headSet(offset).clear();
    }

    void produce() {
        int count = choices.between(1, 8);
        RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE);
        for (int i = 0; i < count; i++) {
            batch.append(Batches.FIRST_TIME, (byte[]) null, new byte[10]);
            available.add((long) end++);
        }
        ProduceRequestData request = new ProduceRequestData()
                .setAcks((short) -1)
                .setTimeoutMs(30_000)
                .setTopicData(List.of(new TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new PartitionProduceData().setRecords(batch.build())))));
        script.check("write " + (end - count) + "-" + (end - 1), request, 11, new ProduceResponseData());
    }

    void fetch(ShareMember member) {
        while (available.isEmpty() || choices.percent(30)) {
            produce();
        }
        if (choices.percent(10)) {
            script.note(member.id + " opens a new session and keeps", member.locked);
            member.sessionEpoch = 0;
        }
        if (member.hasVersion2() && choices.percent(60)) {
            fetchExactly(member, choices.between(1, available.size()));
        } else {
            fetchAll(member, new TreeMap<>());
        }
    }

    private void fetchExactly(ShareMember member, int count) {
        Map<Long, Integer> got = new TreeMap<>();
        Await.until(
                member.id + " acquires " + count + " of " + available,
                Script.LIMIT,
                () -> {
                    acquire(
                            member,
                            member.fetchRequest(List.of())
                                    .setShareAcquireMode(RECORD_LIMIT)
                                    .setMaxRecords(count - got.size()),
                            got);
                    return got.size() >= count;
                },
                got::toString);
        script.note(member.id + " fetches with a record limit of " + count, got);
    }

    /** In the mode {@code batch_optimized} the limits are only hints, so only the sum of the responses is defined. */
    void fetchAll(ShareMember member, Map<Long, Integer> got) {
        int maxRecords = choices.oneOf(1, 5, 500);
        int maxBytes = choices.oneOf(1, 1 << 20, 1 << 20);
        Await.until(
                member.id + " acquires " + available,
                Script.LIMIT,
                () -> {
                    if (!available.isEmpty()) {
                        acquire(
                                member,
                                member.fetchRequest(List.of())
                                        .setMaxRecords(maxRecords)
                                        .setBatchSize(maxRecords)
                                        .setMaxBytes(maxBytes),
                                got);
                    }
                    return available.isEmpty();
                },
                got::toString);
        script.note(member.id + " fetches all, " + maxRecords + " records and " + maxBytes + " bytes at a time", got);
    }

    private void acquire(ShareMember member, ShareFetchRequestData request, Map<Long, Integer> got) {
        adopt(member, member.send(request), got);
    }

    private void adopt(ShareMember member, ShareFetchResponseData response, Map<Long, Integer> got) {
        Map<Long, Integer> acquired = ShareMember.acquired(response);
        if (!available.containsAll(acquired.keySet())) {
            throw new AssertionError(member.id + " acquired " + acquired + ", but available are " + available);
        }
        available.removeAll(acquired.keySet());
        member.locked.putAll(acquired);
        got.putAll(acquired);
    }

    /** Acknowledges some records of a member that has any, with either API. */
    void acknowledge(ShareMember member) {
        boolean renews = member.hasVersion2() && choices.percent(20);
        List<Acknowledgement> batches = someAcknowledgements(member, renews);
        if (choices.percent(30)) {
            acknowledgeInFetch(member, batches, renews);
            return;
        }
        ShareAcknowledgeResponseData response =
                member.send(member.acknowledgeRequest(batches).setIsRenewAck(renews));
        script.noteErrors(member.id + " acknowledges " + batches, response);
        script.note("lock time-out", response.acquisitionLockTimeoutMs());
        apply(member, batches);
        Acknowledgement last = batches.get(batches.size() - 1);
        byte type = last.typeOf(last.last());
        if (type != Acknowledgement.RENEW) {
            // The stored start offset may lag behind, but the lag is exact after a write.
            script.note("lag", offsets().lag());
            if (choices.percent(20)) {
                refused("again", member, List.of(Acknowledgement.of(last.last(), Acknowledgement.ACCEPT)));
            }
        }
    }

    private void acknowledgeInFetch(ShareMember member, List<Acknowledgement> batches, boolean renews) {
        ShareFetchRequestData request = member.fetchRequest(batches);
        if (renews) {
            request.setIsRenewAck(true)
                    .setMaxWaitMs(0)
                    .setMinBytes(0)
                    .setMaxBytes(0)
                    .setMaxRecords(0);
        }
        ShareFetchResponseData response = member.send(request);
        script.note(
                member.id + " acknowledges in a fetch " + batches,
                response.responses().stream()
                        .flatMap(each -> each.partitions().stream())
                        .map(partition -> Errors.forCode(partition.acknowledgeErrorCode()))
                        .toList());
        script.note("lock time-out", response.acquisitionLockTimeoutMs());
        apply(member, batches);
        // The same response may or may not have the records that its request released.
        Map<Long, Integer> got = new TreeMap<>();
        adopt(member, response, got);
        fetchAll(member, got);
    }

    private List<Acknowledgement> someAcknowledgements(ShareMember member, boolean renews) {
        List<Byte> types =
                new ArrayList<>(List.of(Acknowledgement.ACCEPT, Acknowledgement.RELEASE, Acknowledgement.RELEASE));
        types.add(renews ? Acknowledgement.RENEW : choices.oneOf(Acknowledgement.REJECT, Acknowledgement.GAP));
        List<Acknowledgement> batches = new ArrayList<>();
        Long first =
                choices.percent(60) ? member.locked.firstKey() : choices.oneOf(List.copyOf(member.locked.keySet()));
        do {
            long last = first;
            while (member.locked.containsKey(last + 1) && choices.percent(80)) {
                last++;
            }
            long count = choices.percent(50) ? 1 : last - first + 1;
            batches.add(new Acknowledgement(
                    first,
                    last,
                    Stream.generate(() -> choices.oneOf(types)).limit(count).toList()));
            first = member.locked.higherKey(last + choices.between(0, 1));
        } while (first != null && choices.percent(60));
        return batches;
    }

    private void apply(ShareMember member, List<Acknowledgement> batches) {
        for (Acknowledgement batch : batches) {
            for (long offset = batch.first(); offset <= batch.last(); offset++) {
                if (batch.typeOf(offset) == Acknowledgement.RELEASE) {
                    release(member, offset);
                } else if (batch.typeOf(offset) != Acknowledgement.RENEW) {
                    member.locked.remove(offset);
                }
            }
        }
    }

    private void release(ShareMember member, long offset) {
        if (member.locked.remove(offset) < Side.DELIVERY_LIMIT) {
            available.add(offset);
        }
    }

    /** Sends an invalid acknowledgement for a member that has records. Later steps find out if it had an effect. */
    void acknowledgeWrongly(ShareMember member, ShareMember other) {
        long own = member.locked.firstKey();
        Acknowledgement valid = Acknowledgement.of(own, Acknowledgement.ACCEPT);
        List<Byte> accept = valid.types();
        switch (choices.between(0, 7)) {
            case 0 -> refused("backwards", member, List.of(new Acknowledgement(own + 1, own, accept)));
            case 1 -> refused("without types", member, List.of(new Acknowledgement(own, own, List.of())));
            case 2 ->
                refused(
                        "too many types",
                        member,
                        List.of(new Acknowledgement(own, own, Collections.nCopies(2, Acknowledgement.ACCEPT))));
            case 3 ->
                refused("unknown type", member, List.of(Acknowledgement.of(own, choices.oneOf((byte) -1, (byte) 5))));
            case 4 -> refused("unannounced renewal", member, List.of(Acknowledgement.of(own, Acknowledgement.RENEW)));
            case 5 ->
                refused("out of order", member, List.of(Acknowledgement.of(own + 1, Acknowledgement.ACCEPT), valid));
            case 6 ->
                refused("beyond the end", member, List.of(valid, Acknowledgement.of(end + 1L, Acknowledgement.ACCEPT)));
            default -> {
                if (other != member && other.sessionEpoch > 0) {
                    refused("of " + member.id, other, List.of(valid));
                } else {
                    refused("twice", member, List.of(valid, valid));
                }
            }
        }
    }

    private void refused(String what, ShareMember member, List<Acknowledgement> batches) {
        script.noteErrors(
                member.id + " acknowledges " + what + " " + batches, member.send(member.acknowledgeRequest(batches)));
    }

    /** Sends a request that does not fit the member's session. */
    void misuseSession(ShareMember member) {
        String who = member.id + (member.sessionEpoch > 0 ? " with" : " without") + " a session, ";
        ShareFetchRequestData fetch = member.fetchRequest(List.of(Acknowledgement.of(0, Acknowledgement.ACCEPT)));
        ShareAcknowledgeRequestData acknowledge = member.acknowledgeRequest(List.of());
        switch (choices.between(0, 5)) {
            case 0 ->
                script.noteErrors(
                        who + "fetch with a later epoch",
                        member.send(fetch.setShareSessionEpoch(member.sessionEpoch + 1)));
            case 1 ->
                script.noteErrors(
                        who + "acknowledgement with a later epoch",
                        member.send(acknowledge.setShareSessionEpoch(member.sessionEpoch + 1)));
            case 2 ->
                script.noteErrors(
                        who + "acknowledgement in the first fetch", member.send(fetch.setShareSessionEpoch(0)));
            case 3 ->
                script.noteErrors(
                        who + "acknowledgement with epoch 0", member.send(acknowledge.setShareSessionEpoch(0)));
            case 4 -> script.noteErrors(who + "no member id", member.send(fetch.setMemberId(choices.oneOf("", null))));
            default -> script.noteErrors(who + "no group", member.send(acknowledge.setGroupId(null)));
        }
    }

    /** Ends the member's session in one of three ways. The broker releases its records in the background. */
    void close(ShareMember member) {
        int way = choices.between(0, 2);
        if (way == 0) {
            script.noteErrors(
                    member.id + " closes by a fetch",
                    member.send(member.fetchRequest(List.of()).setShareSessionEpoch(-1)));
        } else if (way == 1) {
            List<Acknowledgement> last = member.locked.isEmpty() ? List.of() : someAcknowledgements(member, false);
            script.noteErrors(
                    member.id + " closes with " + last,
                    member.send(member.acknowledgeRequest(last).setShareSessionEpoch(-1)));
            apply(member, last);
        }
        script.note(member.id + " disconnects with", member.locked);
        script.side.disconnect(member.id);
        List.copyOf(member.locked.keySet()).forEach(offset -> release(member, offset));
    }

    DescribeShareGroupOffsetsResponsePartition offsets() {
        DescribeShareGroupOffsetsRequestData request = new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                        .setGroupId(script.group)
                        .setTopics(List.of(new DescribeShareGroupOffsetsRequestTopic()
                                .setTopicName(topic)
                                .setPartitions(List.of(0))))));
        var described =
                script.check("DescribeShareGroupOffsets", request, 1, new DescribeShareGroupOffsetsResponseData());
        return described.groups().stream()
                .flatMap(each -> each.topics().stream())
                .flatMap(each -> each.partitions().stream())
                .findAny()
                .orElseThrow(() -> new AssertionError("no partition in " + described));
    }
}
