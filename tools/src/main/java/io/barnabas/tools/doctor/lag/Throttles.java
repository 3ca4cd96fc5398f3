package io.barnabas.tools.doctor.lag;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.clients.admin.MemberDescription;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeClientsResponseData;
import io.barnabas.common.message.DescribeClientsResponseData.DescribedClient;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.doctor.lag.Sample.Throttle;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Asks the leaders of lagging partitions which members they delay because of a quota. Apache Kafka's brokers do not tell. */
final class Throttles {
    /** A response lists all clients of a broker, and it shows a delay for at least 5 s. */
    private static final long INTERVAL_MS = 2_000;

    private final Admin admin;
    private final CallOptions options;
    private final SortedMap<Integer, Errors> failures = new TreeMap<>();
    private Map<String, Throttle> latest = Map.of();
    private long dueMs;

    Throttles(Admin admin, int timeoutMs) {
        this.admin = admin;
        this.options = new CallOptions(timeoutMs);
    }

    /** Says why delays may have gone unnoticed, as the end of a sentence. Null if every broker has answered its last request. */
    String blindness() {
        if (failures.isEmpty()) {
            return null;
        }
        int broker = failures.firstKey();
        return switch (failures.get(broker)) {
            case UNSUPPORTED_VERSION -> "broker " + broker + " runs Apache Kafka";
            case CLUSTER_AUTHORIZATION_FAILED -> "that needs the permission Describe on the cluster";
            default -> "broker " + broker + " has not answered";
        };
    }

    /** Returns the delayed members by their id. */
    Map<String, Throttle> of(Sample sample, Map<TopicPartition, Integer> leaders) {
        if (sample.atMs() < dueMs) {
            return latest;
        }
        dueMs = sample.atMs() + INTERVAL_MS;
        Map<Integer, Map<String, MemberDescription>> readers = new HashMap<>();
        sample.owners().forEach((partition, member) -> {
            if (sample.positions().containsKey(partition)
                    && sample.positions().get(partition).waiting() > 0) {
                readers.computeIfAbsent(leaders.get(partition), first -> new HashMap<>())
                        .put(member.consumerId(), member);
            }
        });
        Map<Integer, CompletableFuture<DescribeClientsResponseData>> responses = new HashMap<>();
        readers.keySet().stream()
                // A refusal is not repeated, because each one is logged by the broker.
                .filter(broker ->
                        !failures.containsKey(broker) || failures.get(broker).retriable())
                .forEach(broker -> responses.put(broker, admin.privateCalls().describeClients(broker, false, options)));
        latest = new HashMap<>();
        responses.forEach((broker, response) -> {
            Errors error = errorOf(response);
            if (error == Errors.NONE) {
                failures.remove(broker);
                response.join().clients().stream()
                        .filter(client -> client.lastThrottleMs() > 0)
                        .forEach(client -> add(client, readers.get(broker).values()));
            } else {
                failures.put(broker, error);
            }
        });
        return latest;
    }

    private void add(DescribedClient client, Collection<MemberDescription> members) {
        for (MemberDescription member : members) {
            if (member.clientId().equals(client.clientId()) && member.host().endsWith("/" + client.address())) {
                latest.put(
                        member.consumerId(), new Throttle(client.user(), client.clientId(), client.lastThrottleMs()));
            }
        }
    }

    /** Returns the error of a call, or {@link Errors#NONE}. */
    static Errors errorOf(CompletableFuture<?> call) {
        return call.handle((result, failure) -> failure == null ? Errors.NONE : Errors.forException(failure))
                .join();
    }
}
