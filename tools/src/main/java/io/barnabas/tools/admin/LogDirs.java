package io.barnabas.tools.admin;

import io.barnabas.clients.admin.LogDirDescription;
import io.barnabas.clients.admin.LogDirDescription.ReplicaInfo;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import io.barnabas.tools.Tool;
import java.io.PrintStream;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * The result of {@code kafka-log-dirs.sh}. Its text is JSON too, but with Apache's fields.
 *
 * @param brokers the directories of each broker by their paths
 * @param topics those whose replicas are wanted; none for all
 */
record LogDirs(Map<Integer, Map<String, LogDirDescription>> brokers, Set<String> topics) implements Result {
    private Set<Map.Entry<TopicPartition, ReplicaInfo>> replicas(LogDirDescription dir) {
        Map<TopicPartition, ReplicaInfo> replicas = new TreeMap<>(dir.replicaInfos());
        replicas.keySet().removeIf(partition -> !topics.isEmpty() && !topics.contains(partition.topic()));
        return replicas.entrySet();
    }

    /** @param idField the name of the field with the id of a broker */
    private JsonObject ofBrokers(String idField, BiFunction<String, LogDirDescription, JsonObject> form) {
        return new JsonObject().withEach("brokers", brokers.entrySet(), broker -> new JsonObject()
                .with(idField, broker.getKey())
                .withEach(
                        "logDirs",
                        new TreeMap<>(broker.getValue()).entrySet(),
                        dir -> form.apply(dir.getKey(), dir.getValue())));
    }

    @Override
    public void printText(PrintStream out) {
        out.println(ofBrokers("broker", this::text).with("version", 1));
    }

    private JsonObject text(String path, LogDirDescription dir) {
        return new JsonObject()
                .withEach("partitions", replicas(dir), replica -> new JsonObject()
                        .with("partition", replica.getKey().toString())
                        .with("size", replica.getValue().size())
                        .with("offsetLag", replica.getValue().offsetLag())
                        .with("isFuture", replica.getValue().isFuture()))
                .with("error", dir.error() == null ? null : Tool.kafkaName(dir.error()))
                .with("logDir", path);
    }

    @Override
    public JsonObject json() {
        return ofBrokers("brokerId", this::json);
    }

    private JsonObject json(String path, LogDirDescription dir) {
        return new JsonObject()
                .with("logDir", path)
                .with("error", dir.error() == null ? null : dir.error().error().name())
                .withKnown("totalBytes", dir.totalBytes())
                .withKnown("usableBytes", dir.usableBytes())
                .withEach("partitions", replicas(dir), replica -> JsonObject.ofPartition(replica.getKey())
                        .with("sizeBytes", replica.getValue().size())
                        .withKnown("offsetLag", replica.getValue().offsetLag())
                        .with("future", replica.getValue().isFuture()));
    }
}
