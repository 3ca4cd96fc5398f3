package io.barnabas.feature.clients;

import io.barnabas.common.message.DescribeClientsResponseData.DescribedClient;
import io.barnabas.common.message.DescribeClientsResponseData.OutdatedApi;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ShareFetchResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Records;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.handler.ObservedRequest;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.request.BrokerRequests;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The counters of one client on one network thread. It consumes the error codes of responses. Times are milliseconds since the
 * broker's start. Call {@link #advanceTo} before other methods.
 */
final class ClientUsage implements IntConsumer {
    /** The estimated cost of a request outside of its handler. A byte counts as one nanosecond. */
    private static final long REQUEST_NS = 10_000;

    private static final Set<ApiKeys> LOGIN_APIS =
            EnumSet.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE);

    private final RecentSum requests = new RecentSum();
    private final RecentSum bytesIn = new RecentSum();
    private final RecentSum bytesOut = new RecentSum();
    private final RecentSum processingNs = new RecentSum();
    private final RecentSum errors = new RecentSum();
    /** The requests that are not those of a broker. A client must not hide them by also sending a follower's. */
    private final RecentSum clientRequests = new RecentSum();

    private final TopTopics topics = new TopTopics();
    /** The oldest version of each API that Kafka 4 would refuse. */
    private final Map<ApiKeys, Short> outdatedApis = new TreeMap<>();

    private long window;
    private long weight;
    private long lastRequestMs;
    private int lastThrottleMs;
    private long throttledUntilMs;
    private short lastError;
    private boolean isBroker;
    private short endTxnVersion = -1;
    private long endTxnMs;

    // The results for the response that is being counted.
    private boolean hasError;
    private boolean isDenied;

    void advanceTo(long nowMs) {
        long nowWindow = nowMs / RecentSum.WINDOW_MS;
        if (nowWindow > window) {
            int windows = (int) Math.min(nowWindow - window, Long.SIZE - 1);
            window = nowWindow;
            weight >>= windows;
            requests.advance(windows);
            bytesIn.advance(windows);
            bytesOut.advance(windows);
            processingNs.advance(windows);
            errors.advance(windows);
            clientRequests.advance(windows);
            topics.advance(windows);
        }
    }

    void record(ObservedRequest request, MetadataImage image, long nowMs) {
        long requestBytes = request.context().requestBytes();
        long timeNs = Math.max(0, request.processingNs());
        requests.add(1);
        bytesIn.add(requestBytes);
        bytesOut.add(request.responseBytes());
        processingNs.add(timeNs);
        weight += REQUEST_NS + timeNs + requestBytes + request.responseBytes();
        lastRequestMs = nowMs;
        if (request.context().apiKey() == ApiKeys.END_TXN) {
            endTxnVersion = request.context().apiVersion();
            endTxnMs = nowMs;
        }
        if (request.throttleMs() > 0) {
            lastThrottleMs = request.throttleMs();
            throttledUntilMs = nowMs + lastThrottleMs;
        }
        hasError = false;
        isDenied = false;
        ApiMessage response = request.response();
        if (response != null) {
            response.errorCodes(request.context().apiVersion(), this);
        }
        errors.add(hasError ? 1 : 0);
        recordRole(request.context(), request.request());
        recordTopics(request, image);
    }

    private void recordRole(RequestContext context, ApiMessage request) {
        if (BrokerRequests.claims(context, request)) {
            // A plugin may block, so it cannot be called here.
            isBroker = !isDenied
                    && (isBroker || context.authorizer().mayBlock() || BrokerRequests.isFromBroker(context, request));
        } else if (!LOGIN_APIS.contains(context.apiKey())) {
            clientRequests.add(1);
        }
    }

    @Override
    public void accept(int errorCode) {
        if (errorCode != Errors.NONE.code()) {
            hasError = true;
            lastError = (short) errorCode;
            isDenied |= errorCode == Errors.CLUSTER_AUTHORIZATION_FAILED.code()
                    || errorCode == Errors.TOPIC_AUTHORIZATION_FAILED.code();
        }
    }

    private void recordTopics(ObservedRequest request, MetadataImage image) {
        if (request.request() instanceof ProduceRequestData produce) {
            for (int i = 0; i < produce.topicData().size(); i++) {
                var topic = produce.topicData().get(i);
                recordTopic(topic.name(), topic.partitionData(), partition -> partition.records(), image);
            }
        } else if (request.response() instanceof FetchResponseData fetch) {
            for (int i = 0; i < fetch.responses().size(); i++) {
                var topic = fetch.responses().get(i);
                recordTopic(topic.topic(), topic.partitions(), partition -> partition.records(), image);
            }
        } else if (request.response() instanceof ShareFetchResponseData fetch) {
            for (int i = 0; i < fetch.responses().size(); i++) {
                var topic = fetch.responses().get(i);
                recordTopic(
                        image.topicName(topic.topicId()), topic.partitions(), partition -> partition.records(), image);
            }
        }
    }

    private <P> void recordTopic(
            @Nullable String topic, List<P> partitions, Function<P, Records> recordsOf, MetadataImage image) {
        long bytes = 0;
        for (int i = 0; i < partitions.size(); i++) {
            Records records = recordsOf.apply(partitions.get(i));
            bytes += records == null ? 0 : records.sizeInBytes();
        }
        if (bytes > 0 && topic != null) {
            topics.add(topic, bytes, image);
        }
    }

    void recordOutdated(ApiKeys api, short version) {
        outdatedApis.merge(api, version, (one, other) -> one <= other ? one : other);
    }

    /** Adds the counters of another client that are in the same window. */
    void add(ClientUsage other) {
        requests.add(other.requests);
        bytesIn.add(other.bytesIn);
        bytesOut.add(other.bytesOut);
        processingNs.add(other.processingNs);
        errors.add(other.errors);
        topics.add(other.topics);
        other.outdatedApis.forEach(this::recordOutdated);
        weight += other.weight;
        if (other.endTxnVersion >= 0 && other.endTxnMs >= endTxnMs) {
            endTxnVersion = other.endTxnVersion;
            endTxnMs = other.endTxnMs;
        }
        if (other.lastError != 0 && (lastError == 0 || other.lastRequestMs >= lastRequestMs)) {
            lastError = other.lastError;
        }
        lastRequestMs = Math.max(lastRequestMs, other.lastRequestMs);
        if (other.throttledUntilMs > throttledUntilMs) {
            throttledUntilMs = other.throttledUntilMs;
            lastThrottleMs = other.lastThrottleMs;
        }
    }

    /** An estimate of the client's cost in nanoseconds, which halves with each window. It decides which clients a full table keeps. */
    long weight() {
        return weight;
    }

    void reduceWeight(long amount) {
        weight -= amount;
    }

    long idleMs(long nowMs) {
        return nowMs - lastRequestMs;
    }

    DescribedClient describe(ClientKey key, long nowMs) {
        double errorRate = errors.perSecond(nowMs);
        DescribedClient client = key.describe()
                .setIsBroker(isBroker && clientRequests.perSecond(nowMs) == 0)
                .setIdleMs(idleMs(nowMs))
                .setRequestRate(requests.perSecond(nowMs))
                .setBytesInRate(bytesIn.perSecond(nowMs))
                .setBytesOutRate(bytesOut.perSecond(nowMs))
                .setProcessingMsRate(processingNs.perSecond(nowMs) / 1_000_000)
                .setErrorRate(errorRate)
                .setLastError(errorRate > 0 ? lastError : 0)
                .setLastThrottleMs(nowMs - throttledUntilMs <= RecentSum.periodMs(nowMs) ? lastThrottleMs : 0)
                .setEndTxnVersion(endTxnVersion)
                .setEndTxnAgeMs(endTxnVersion < 0 ? 0 : nowMs - endTxnMs)
                .setTopics(topics.describe(nowMs));
        outdatedApis.forEach((api, version) ->
                client.outdatedApis().add(new OutdatedApi().setName(api.name).setVersion(version)));
        return client;
    }
}
