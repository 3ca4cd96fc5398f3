package io.barnabas.server.replica;

import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.server.fetch.FetchSessions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestQuota;
import io.barnabas.server.handler.records.FetchHandler;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.KafkaPrincipal;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A follower or consumer of topic {@code orders}. Like Apache's, it names only the partitions whose position has changed. */
final class SessionFetcher {
    static final int MAX_WAIT_MS = 500;

    /** The last answer for each partition. */
    final Map<Integer, FetchResponseData.PartitionData> notified = new TreeMap<>();

    final Map<Integer, Long> offsets = new TreeMap<>();
    Authorizer authorizer = Authorizer.ALLOW_ALL;
    RequestQuota quota = RequestQuota.UNLIMITED;
    String rack = "";
    int maxBytes = 1_000_000;
    /** Runs after the read, while the response is sent. */
    Runnable onResponse = () -> {};
    /** Null while the request waits. */
    FetchResponseData response;

    private final ReplicaFixture broker;
    private final FetchHandler handler;
    private final int replicaId;
    private final Set<Integer> named = new LinkedHashSet<>();
    private final List<Integer> forgotten = new ArrayList<>();
    private int sessionId;
    private int epoch;

    /** @param replicaId -1 for a consumer */
    SessionFetcher(ReplicaFixture broker, FetchSessions sessions, int replicaId, int... partitions) {
        this.broker = broker;
        this.handler = new FetchHandler(broker.manager, sessions, 1_000_000, Runnable::run);
        this.replicaId = replicaId;
        for (int partition : partitions) {
            seek(partition, 0);
        }
    }

    void seek(int partition, long offset) {
        offsets.put(partition, offset);
        named.add(partition);
    }

    void forget(int partition) {
        offsets.remove(partition);
        named.remove(partition);
        forgotten.add(partition);
    }

    /** Fetches until nothing more can come. */
    SessionFetcher catchUp() {
        for (int i = 0; i < 3; i++) {
            fetch();
        }
        return this;
    }

    /** Fetches once, and returns the response as {@link #responses} does. */
    List<String> fetch() {
        send();
        broker.loop.run();
        if (response == null) {
            broker.loop.advance(MAX_WAIT_MS);
        }
        return responses();
    }

    /** For each partition in the response: its index, and then its error or the fetcher's offset. */
    List<String> responses() {
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(answer -> answer.partitionIndex()
                        + (answer.errorCode() == 0
                                ? "@" + offsets.get(answer.partitionIndex())
                                : " " + Errors.forCode(answer.errorCode())))
                .toList();
    }

    void send() {
        FetchRequestData.FetchTopic topic = new FetchRequestData.FetchTopic().setTopic("orders");
        for (int partition : epoch == 0 ? offsets.keySet() : named) {
            topic.partitions()
                    .add(new FetchRequestData.FetchPartition()
                            .setPartition(partition)
                            .setFetchOffset(offsets.get(partition))
                            .setPartitionMaxBytes(1_000_000));
        }
        FetchRequestData request = new FetchRequestData()
                .setReplicaId(replicaId)
                .setRackId(rack)
                .setMaxWaitMs(MAX_WAIT_MS)
                .setMinBytes(1)
                .setMaxBytes(maxBytes)
                .setSessionId(sessionId)
                .setSessionEpoch(epoch)
                .setTopics(List.of(topic))
                .setForgottenTopicsData(List.of(new FetchRequestData.ForgottenTopic()
                        .setTopic("orders")
                        .setPartitions(List.copyOf(forgotten))));
        named.clear();
        forgotten.clear();
        response = null;
        handler.handle(context(), request);
    }

    private Void receive(FetchResponseData received) {
        response = received;
        sessionId = received.sessionId();
        epoch = sessionId == 0 ? 0 : epoch + 1;
        received.responses().forEach(topic -> topic.partitions().forEach(answer -> {
            notified.put(answer.partitionIndex(), answer);
            for (RecordBatch batch : ((MemoryRecords) answer.records()).batches()) {
                seek(answer.partitionIndex(), batch.nextOffset());
            }
        }));
        onResponse.run();
        return null;
    }

    private RequestContext context() {
        InvocationHandler answers = (proxy, method, args) -> switch (method.getName()) {
            case "apiKey" -> ApiKeys.FETCH;
            case "apiVersion" -> (short) 12;
            case "clientId" -> "consumer";
            case "listenerName" -> "PLAINTEXT";
            case "principal" -> KafkaPrincipal.ANONYMOUS;
            case "clientAddress" -> InetAddress.getLoopbackAddress();
            case "authorizer" -> authorizer;
            case "quota" -> quota;
            case "executor" -> broker.loop;
            case "isConnected" -> true;
            case "respond" -> receive((FetchResponseData) args[0]);
            default -> InvocationHandler.invokeDefault(proxy, method, args);
        };
        return (RequestContext)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {RequestContext.class}, answers);
    }
}
