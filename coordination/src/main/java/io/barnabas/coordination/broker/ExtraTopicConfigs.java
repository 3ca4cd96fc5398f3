package io.barnabas.coordination.broker;

import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.EncryptionRules;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.ExtraTopicConfigZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.ConfigEntity;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The settings of topics that Apache Kafka 3.9 does not have. They have znodes of their own, because Apache's broker refuses
 * every later change of a topic with a setting that it does not know.
 *
 * <p>The default of {@code barnabas.encryption} is stored here too, under the name {@link ConfigEntity#DEFAULT}, which no topic can
 * have. Apache's broker would drop it from the default of all brokers when a client replaces their settings.
 */
final class ExtraTopicConfigs {
    private static final List<String> PREFIXES =
            List.of("confluent.", "errors.deadletterqueue.", EncryptionRules.SETTING);

    private final MetadataStore store;

    ExtraTopicConfigs(MetadataStore store) {
        this.store = store;
    }

    /**
     * The stored extra settings of a topic.
     *
     * @param node the znode, which may be that of an earlier topic with the same name
     * @param configs the settings of the present topic
     */
    record Stored(@Nullable Node node, Map<String, String> configs) {
        static final Stored NOTHING = new Stored(null, Map.of());
    }

    /** The settings that belong here, or the others, in their order. */
    static Map<String, String> select(String topic, Map<String, String> configs, boolean extra) {
        Map<String, String> selected = new LinkedHashMap<>(configs);
        selected.keySet().removeIf(name -> belongsHere(topic, name) != extra);
        return selected;
    }

    private static boolean belongsHere(String topic, String name) {
        return isDefault(topic)
                ? name.equals(EncryptionRules.SETTING)
                : PREFIXES.stream().anyMatch(name::startsWith);
    }

    private static boolean isDefault(String topic) {
        return topic.equals(ConfigEntity.DEFAULT);
    }

    /** The topics that may have such settings. */
    CompletableFuture<Set<String>> topics() {
        return StoreFutures.orElse(store.children(ExtraTopicConfigZNode.PARENT), Code.NO_NODE, List.of())
                .thenApply(HashSet::new);
    }

    CompletableFuture<Stored> read(String topic) {
        return StoreFutures.orElse(store.get(ExtraTopicConfigZNode.path(topic)), Code.NO_NODE, null)
                .thenCompose(node -> node == null
                        ? CompletableFuture.completedFuture(Stored.NOTHING)
                        : topicNode(topic).thenApply(present -> new Stored(node, configs(topic, node, present))));
    }

    private static Map<String, String> configs(String topic, Node node, @Nullable Node present) {
        return topicId(topic, present)
                .map(id -> ExtraTopicConfigZNode.decode(topic, id, node.data()))
                .orElse(Map.of());
    }

    private CompletableFuture<Node> topicNode(String topic) {
        return StoreFutures.orElse(store.get(TopicZNode.path(topic)), Code.NO_NODE, null);
    }

    private static Optional<Uuid> topicId(String topic, @Nullable Node node) {
        if (isDefault(topic)) {
            return Optional.of(Uuid.ZERO_UUID);
        }
        return node == null
                ? Optional.empty()
                : TopicZNode.decode(topic, node.data()).topicId();
    }

    /** The writes that replace the settings of a topic. None if they stay as they are. */
    CompletableFuture<List<Write>> change(String topic, Stored before, Map<String, String> after) {
        if (after.equals(before.configs())) {
            return CompletableFuture.completedFuture(List.of());
        }
        if (isDefault(topic)) {
            return CompletableFuture.completedFuture(List.of(write(topic, Uuid.ZERO_UUID, before.node(), after)));
        }
        return topicNode(topic).thenApply(node -> {
            Uuid id = topicId(topic, node).orElseThrow(() -> withoutTopicId(after));
            // The topic must not be replaced by another one in the meantime.
            return List.of(
                    Write.check(TopicZNode.path(topic), node.stat().version()), write(topic, id, before.node(), after));
        });
    }

    /** The write that belongs to the creation of a topic. None if it has no such settings. */
    CompletableFuture<List<Write>> creation(String topic, Optional<Uuid> topicId, Map<String, String> configs) {
        if (configs.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        Uuid id = topicId.orElseThrow(() -> withoutTopicId(configs));
        return createFolders()
                .thenCompose(nothing ->
                        StoreFutures.orElse(store.get(ExtraTopicConfigZNode.path(topic)), Code.NO_NODE, null))
                .thenApply(left -> List.of(write(topic, id, left, configs)));
    }

    CompletableFuture<Void> createFolders() {
        return StoreFutures.createMissing(store, ExtraTopicConfigZNode.FOLDERS);
    }

    private static Write write(String topic, Uuid topicId, @Nullable Node present, Map<String, String> configs) {
        String path = ExtraTopicConfigZNode.path(topic);
        byte[] data = ExtraTopicConfigZNode.encode(topicId, configs);
        if (present == null) {
            return Write.create(path, data);
        }
        int version = present.stat().version();
        return configs.isEmpty() ? Write.delete(path, version) : Write.setData(path, data, version);
    }

    private static ApiException withoutTopicId(Map<String, String> configs) {
        return new ApiException(
                Errors.INVALID_CONFIG,
                "Only topics with an id can have the settings " + configs.keySet()
                        + ". Topics get ids when inter.broker.protocol.version is 2.8 or later.");
    }
}
