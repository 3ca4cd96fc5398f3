package io.barnabas.plugins.requests;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.InternalTopics;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.plugins.LoadedPlugin;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.server.plugin.PluginPool;
import io.barnabas.server.quota.QuotaCallback;
import io.barnabas.server.quota.QuotaEntity;
import io.barnabas.server.quota.QuotaKey;
import io.barnabas.server.security.KafkaPrincipal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.server.quota.ClientQuotaCallback;
import org.apache.kafka.server.quota.ClientQuotaEntity;
import org.apache.kafka.server.quota.ClientQuotaEntity.ConfigEntityType;
import org.apache.kafka.server.quota.ClientQuotaType;

/** Adapts a third-party quota callback, and notifies it of the stored quotas and the cluster's metadata. */
final class QuotaCallbackAdapter implements QuotaCallback {
    private static final String DEFAULT_NAME = "<default>";

    private final PluginHost host;
    private final LoadedPlugin<ClientQuotaCallback> plugin;
    private final PluginPool pool;

    /** The latest update of each subject that the plugin has not got yet. */
    @GuardedBy("this")
    private final Map<Object, LoadedPlugin.Action<ClientQuotaCallback>> pending = new LinkedHashMap<>();

    /** Completes when the pending updates are delivered; null while there are none. */
    @GuardedBy("this")
    private CompletableFuture<Void> delivery;

    private record Part(String name, ConfigEntityType entityType) implements ClientQuotaEntity.ConfigEntity {}

    private record Entity(List<ConfigEntity> configEntities) implements ClientQuotaEntity {}

    QuotaCallbackAdapter(PluginHost host, LoadedPlugin<ClientQuotaCallback> plugin) {
        this.host = host;
        this.plugin = plugin;
        this.pool = host.pool("quota-updates");
    }

    @Override
    public TaggedLimit limitOf(QuotaKey key, KafkaPrincipal principal, String clientId) {
        ClientQuotaType type = type(key);
        return plugin.call(callback -> {
            // The limit is read anew in any case. But callbacks expect this call, and may bring their state up to date
            // in it.
            callback.quotaResetRequired(type);
            Map<String, String> tags =
                    callback.quotaMetricTags(type, ApacheTypes.principal(principal, false), clientId);
            Double limit = callback.quotaLimit(type, tags);
            return limit == null ? null : new TaggedLimit(limit, copy(tags));
        });
    }

    private static Map<String, String> copy(Map<String, String> tags) {
        Map<String, String> copy = new LinkedHashMap<>(tags);
        copy.replaceAll((name, value) -> value == null ? "" : value);
        return Collections.unmodifiableMap(copy);
    }

    private static ClientQuotaType type(QuotaKey key) {
        return switch (key) {
            case PRODUCER_BYTE_RATE -> ClientQuotaType.PRODUCE;
            case CONSUMER_BYTE_RATE -> ClientQuotaType.FETCH;
            case REQUEST_PERCENTAGE -> ClientQuotaType.REQUEST;
            case CONTROLLER_MUTATION_RATE -> ClientQuotaType.CONTROLLER_MUTATION;
            case CONNECTION_CREATION_RATE -> throw new IllegalArgumentException("Callbacks do not limit addresses");
        };
    }

    @Override
    public void onStoredLimit(QuotaKey key, QuotaEntity stored, Double perSecond) {
        List<ClientQuotaEntity.ConfigEntity> parts = new ArrayList<>();
        addPart(parts, stored, QuotaEntity.USER, ConfigEntityType.USER, ConfigEntityType.DEFAULT_USER);
        addPart(parts, stored, QuotaEntity.CLIENT_ID, ConfigEntityType.CLIENT_ID, ConfigEntityType.DEFAULT_CLIENT_ID);
        Entity entity = new Entity(List.copyOf(parts));
        update(List.of(key, entity), callback -> {
            if (perSecond == null) {
                callback.removeQuota(type(key), entity);
            } else {
                callback.updateQuota(type(key), entity, perSecond);
            }
        });
    }

    private static void addPart(
            List<ClientQuotaEntity.ConfigEntity> parts,
            QuotaEntity stored,
            String type,
            ConfigEntityType named,
            ConfigEntityType ofDefault) {
        if (stored.parts().containsKey(type)) {
            String name = stored.parts().get(type);
            parts.add(name == null ? new Part(DEFAULT_NAME, ofDefault) : new Part(name, named));
        }
    }

    @Override
    public void onMetadata(MetadataImage image) {
        update(Cluster.class, callback -> callback.updateClusterMetadata(cluster(image)));
    }

    private Cluster cluster(MetadataImage image) {
        String listener = host.config().listeners().interBrokerListenerName();
        Map<Integer, Node> nodes = new HashMap<>();
        image.brokers().forEach((id, broker) -> broker.endPoint(listener)
                .ifPresent(at -> nodes.put(
                        id, new Node(id, at.host(), at.port(), broker.rack().orElse(null)))));
        List<PartitionInfo> partitions = new ArrayList<>();
        Set<String> internal = new HashSet<>();
        image.forEachTopic(topic -> {
            if (InternalTopics.contains(topic.name())) {
                internal.add(topic.name());
            }
            topic.partitions()
                    .forEach(partition -> partitions.add(new PartitionInfo(
                            topic.name(),
                            partition.partitionIndex(),
                            nodes.get(partition.leader()),
                            nodes(nodes, partition.replicas()),
                            nodes(nodes, partition.isr()),
                            nodes(nodes, partition.offlineReplicas()))));
        });
        return new Cluster(
                host.clusterId(), nodes.values(), partitions, Set.of(), internal, nodes.get(image.controllerId()));
    }

    private static Node[] nodes(Map<Integer, Node> alive, List<Integer> ids) {
        return ids.stream()
                .map(id -> alive.getOrDefault(id, new Node(id, "", -1)))
                .toArray(Node[]::new);
    }

    @Override
    public synchronized CompletableFuture<Void> delivered() {
        return delivery == null ? CompletableFuture.completedFuture(null) : delivery;
    }

    private synchronized void update(Object subject, LoadedPlugin.Action<ClientQuotaCallback> update) {
        pending.put(subject, update);
        if (delivery == null) {
            delivery = new CompletableFuture<>();
            deliverNext();
        }
    }

    /** Delivers the pending updates one at a time, so that they keep their order. One that fails is logged, and the others follow. */
    private synchronized void deliverNext() {
        while (!pending.isEmpty()) {
            LoadedPlugin.Action<ClientQuotaCallback> update =
                    pending.remove(pending.keySet().iterator().next());
            CompletableFuture<?> sent = pool.submit(() -> {
                plugin.run(update);
                return null;
            });
            if (!sent.isDone()) {
                sent.whenComplete((none, failure) -> deliverNext());
                return;
            }
        }
        CompletableFuture<Void> done = delivery;
        delivery = null;
        done.complete(null);
    }
}
