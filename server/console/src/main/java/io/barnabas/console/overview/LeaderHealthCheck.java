package io.barnabas.console.overview;

import io.barnabas.common.Time;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.diagnosis.LeaderProbe;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.link.BrokerClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks all leaders whether they serve their partitions. Thread-safe. */
final class LeaderHealthCheck {
    private static final int MAX_VERSION = 7;
    /**
     * Scales the time for which results are cached, because the page refreshes itself: 20 s for 200,000 partitions, unless the metadata
     * changes.
     */
    private static final int PARTITIONS_PER_MS = 10;

    private final BrokerClient brokers;
    private final Time time;
    private volatile CachedResult last;

    private record CachedResult(MetadataImage metadata, long untilMs, List<LeaderProbe.Failure> failures) {}

    private record SentRequest(
            int leader, ListOffsetsRequestData request, CompletableFuture<ListOffsetsResponseData> future) {}

    LeaderHealthCheck(BrokerClient brokers, Time time) {
        this.brokers = brokers;
        this.time = time;
    }

    /** Blocks for some seconds if a leader does not answer. */
    List<LeaderProbe.Failure> failures(MetadataImage metadata, int partitions) {
        CachedResult known = last;
        if (known == null || !known.metadata().equals(metadata) || nowMs() >= known.untilMs()) {
            List<LeaderProbe.Failure> failures = request(metadata);
            known = new CachedResult(metadata, nowMs() + partitions / PARTITIONS_PER_MS, failures);
            last = known;
        }
        return known.failures();
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(time.nanoseconds());
    }

    private List<LeaderProbe.Failure> request(MetadataImage metadata) {
        LeaderProbe probe = new LeaderProbe();
        metadata.forEachTopic(topic -> topic.partitions().forEach(partition -> {
            if (metadata.brokers().containsKey(partition.leader())) {
                probe.add(topic.name(), partition.partitionIndex(), partition.leader(), partition.leaderEpoch());
            }
        }));
        List<SentRequest> asked = new ArrayList<>();
        probe.requests()
                .forEach((leader, requests) -> requests.forEach(request -> asked.add(new SentRequest(
                        leader,
                        request,
                        brokers.send(leader, request, MAX_VERSION, (ListOffsetsResponseData read) -> read)))));
        for (SentRequest each : asked) {
            ListOffsetsResponseData response = BrokerClient.await(each.future());
            if (response == null) {
                probe.onSilence(each.leader(), each.request());
            } else {
                probe.onResponse(each.leader(), response);
            }
        }
        return probe.failures();
    }
}
