package io.barnabas.tools.compacted;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.Config;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.admin.TopicPartitionInfo;
import io.barnabas.clients.partition.ReplicaReader;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.security.ClientSecurity;
import io.barnabas.tools.Tool;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Compares the replicas of compacted topics once, one partition at a time, and prints what differs. */
public final class CompactedVerifier {
    /** About three times what a suspect takes for each replica. The rest of the heap is for responses and decompressed records. */
    private static final int HEAP_BYTES_PER_SUSPECT = 200;

    private final ClientSecurity security;
    private final int fetchBytes;
    private final PrintStream out;
    private int same;
    private int different;
    private int notCompared;

    /** @param fetchBytes the most to read from a replica in one request */
    public CompactedVerifier(ClientSecurity security, int fetchBytes, PrintStream out) {
        this.security = security;
        this.fetchBytes = fetchBytes;
        this.out = out;
    }

    /** Compares those of the topics that are compacted. Returns true if all their replicas were compared, and none differs. */
    public boolean run(Admin admin, List<TopicDescription> topics) throws InterruptedException, IOException {
        Map<ConfigResource, CompletableFuture<Config>> configs = admin.describeConfigs(
                topics.stream().map(CompactedVerifier::resource).toList());
        for (TopicDescription topic : topics.stream()
                .sorted(Comparator.comparing(TopicDescription::name))
                .toList()) {
            try {
                Config config = configs.get(resource(topic)).get();
                if (config.get("cleanup.policy").value().contains("compact")) {
                    for (TopicPartitionInfo info : topic.partitions()) {
                        compare(new TopicPartition(topic.name(), info.partition()), topic.topicId(), info);
                    }
                }
            } catch (ExecutionException e) {
                out.println(topic.name() + ": not compared: " + Tool.unwrap(e).getMessage());
                notCompared += topic.partitions().size();
            }
        }
        out.println("Compacted partitions: " + same + " the same, " + different + " different, " + notCompared
                + " not compared.");
        if (different > 0) {
            out.println(
                    "For the cure, see \"Replicas of a compacted topic differ\" in docs/repair/troubleshooting.md.");
        }
        return different + notCompared == 0;
    }

    private static ConfigResource resource(TopicDescription topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
    }

    private void compare(TopicPartition partition, Uuid topicId, TopicPartitionInfo info) throws IOException {
        List<String> failures = new ArrayList<>();
        List<ReplicaReader> readers = new ArrayList<>();
        for (Node broker : info.replicas()) {
            if (info.isr().contains(broker) && !broker.host().isEmpty()) {
                readers.add(new ReplicaReader(broker, security, Map.of(partition.topic(), topicId), 0));
            } else {
                failures.add("broker " + broker.id() + " is offline or out of sync");
            }
        }
        long maxSuspects = Runtime.getRuntime().maxMemory()
                / HEAP_BYTES_PER_SUSPECT
                / info.replicas().size();
        List<RemoteReplica> replicas = readers.stream()
                .map(reader -> new RemoteReplica(reader, partition))
                .toList();
        TableComparison comparison = new TableComparison(replicas, (int) Math.min(maxSuspects, 1 << 30), fetchBytes);
        try {
            comparison.run();
        } catch (IOException e) {
            failures.add(e.getMessage());
        } finally {
            for (ReplicaReader reader : readers) {
                reader.close();
            }
        }
        List<String> findings = comparison.findings();
        findings.forEach(line -> out.println(partition + ": " + line));
        failures.forEach(reason -> out.println(partition + ": not compared: " + reason));
        out.flush();
        if (!findings.isEmpty()) {
            different++;
        } else if (!failures.isEmpty()) {
            notCompared++;
        } else {
            same++;
        }
    }
}
