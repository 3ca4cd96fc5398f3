package io.barnabas.coordination.broker;

import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.EncryptionRules;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.ConfigChangeZNode;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Tiering;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the dynamic configuration in {@code /config} in the store. A change and its notification are one transaction. */
public final class StoreConfigStore implements ConfigStore {
    private static final Logger LOG = LoggerFactory.getLogger(StoreConfigStore.class);
    private static final int MAX_ATTEMPTS = 10;
    /**
     * The most attempts of a change after version conflicts. A conflict means that another broker has written its change, and that broker
     * may have many more in its queue.
     */
    private static final int MAX_ATTEMPTS_ON_CONFLICT = 200;

    private final MetadataStore store;
    private final ConfigChanges changes;
    private final UnusedConfigs unused;
    private final ExtraTopicConfigs extras;
    private final GroupConfigWrites groups;
    private final ChangeQueues queues;
    private final Time time;

    /** Creates a store for commands, which add no listener. The timer then never starts its thread. */
    public StoreConfigStore(MetadataStore store, Time time) {
        this(store, time, new SystemThreads().loop("coordination-timer"), new Metrics());
    }

    /**
     * Creates a store that can follow changes.
     *
     * @param store connected; its owner closes it
     */
    StoreConfigStore(MetadataStore store, Time time, ScheduledExecutorService timer, Metrics metrics) {
        this.store = store;
        this.changes = new ConfigChanges(store, time, timer, metrics, this::read);
        this.unused = new UnusedConfigs(store);
        this.extras = new ExtraTopicConfigs(store);
        this.groups = new GroupConfigWrites(store);
        this.queues = new ChangeQueues(time);
        this.time = time;
    }

    /**
     * What is stored about an entity.
     *
     * @param extras further settings, which only topics and the default of all brokers have
     */
    private record Stored(ConfigEntity entity, @Nullable Node node, ExtraTopicConfigs.Stored extras) {
        Map<String, String> configs() {
            Map<String, String> configs = node == null ? Map.of() : decode(entity, node);
            if (entity.equals(ConfigEntity.defaultBroker()) && configs.containsKey(EncryptionRules.SETTING)) {
                LOG.warn(
                        "Ignoring {} in the default of all brokers. Apache Kafka has stored it without checking that"
                                + " all brokers can encrypt. Use kafka-encryption.sh",
                        EncryptionRules.SETTING);
                configs = ExtraTopicConfigs.select(entity.name(), configs, false);
            }
            if (extras.configs().isEmpty()) {
                return configs;
            }
            Map<String, String> all = new HashMap<>(configs);
            all.putAll(extras.configs());
            all.remove(Tiering.LEFT_MS);
            return all;
        }
    }

    @Override
    public CompletableFuture<Map<String, String>> read(ConfigEntity entity) {
        return stored(entity, hasExtras(entity)).thenApply(Stored::configs);
    }

    @Override
    public CompletableFuture<OptionalLong> tierLeftMs(String topic) {
        return extras.read(topic).thenApply(stored -> {
            String leftMs = stored.configs().get(Tiering.LEFT_MS);
            return leftMs == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(leftMs));
        });
    }

    @Override
    public CompletableFuture<Void> sync() {
        return store.sync();
    }

    private static boolean hasExtras(ConfigEntity entity) {
        return entity.type().equals(ConfigEntity.TOPICS) || entity.equals(ConfigEntity.defaultBroker());
    }

    private static boolean isGroup(ConfigEntity entity) {
        return entity.type().equals(ConfigEntity.GROUPS);
    }

    private CompletableFuture<Stored> stored(ConfigEntity entity, boolean hasExtras) {
        CompletableFuture<Node> node = node(entity);
        return hasExtras
                ? node.thenCombine(extras.read(entity.name()), (found, further) -> new Stored(entity, found, further))
                : node.thenApply(found -> new Stored(entity, found, ExtraTopicConfigs.Stored.NOTHING));
    }

    @Override
    public CompletableFuture<Map<ConfigEntity, Map<String, String>>> readAll(String type) {
        // In this order, no topic is listed without the extras that were created with it.
        return StoreFutures.orElse(store.children(ConfigZNode.typePath(type)), Code.NO_NODE, List.of())
                .thenCompose(names -> type.equals(ConfigEntity.TOPICS)
                        ? extras.topics().thenCompose(withExtras -> readAll(type, names, withExtras))
                        : readAll(type, names, Set.of(ConfigEntity.DEFAULT)));
    }

    private CompletableFuture<Map<ConfigEntity, Map<String, String>>> readAll(
            String type, List<String> names, Set<String> withExtras) {
        Map<ConfigEntity, CompletableFuture<Optional<Map<String, String>>>> reads = new LinkedHashMap<>();
        names.stream()
                .sorted()
                .map(name -> new ConfigEntity(type + "/" + name))
                .forEach(entity -> reads.put(
                        entity,
                        stored(entity, hasExtras(entity) && withExtras.contains(entity.name()))
                                .thenCompose(this::configsAmongAll)));
        return Futures.all(reads.values()).thenApply(nothing -> {
            Map<ConfigEntity, Map<String, String>> all = new LinkedHashMap<>();
            reads.forEach((entity, read) -> read.join().ifPresent(configs -> all.put(entity, configs)));
            return all;
        });
    }

    /**
     * Returns an entity's settings for a listing, or empty for the invalid leftover of a deleted topic. Invalid settings of an existing
     * topic fail the listing, because the default retention could delete its records.
     */
    private CompletableFuture<Optional<Map<String, String>>> configsAmongAll(Stored stored) {
        try {
            return CompletableFuture.completedFuture(Optional.of(stored.configs()));
        } catch (IllegalArgumentException e) {
            if (!stored.entity().type().equals(ConfigEntity.TOPICS)) {
                throw e;
            }
            return store.exists(TopicZNode.path(stored.entity().name()), null).thenApply(topic -> {
                if (topic.isPresent()) {
                    throw e;
                }
                LOG.warn("Ignoring the settings that a deleted topic has left: {}", e.getMessage());
                return Optional.empty();
            });
        }
    }

    /** Decodes settings. Invalid quotas and credentials count as none, so that they affect no other client and can be set anew. */
    private static Map<String, String> decode(ConfigEntity entity, Node node) {
        try {
            return ConfigZNode.decode(entity, node.data());
        } catch (IllegalArgumentException e) {
            if (!ConfigEntity.QUOTA_TYPES.contains(entity.type())) {
                throw e;
            }
            // The exception may quote a credential.
            LOG.warn("Ignoring the credentials and quotas of {}, because its znode is invalid", entity.path());
            return Map.of();
        }
    }

    @Override
    public CompletableFuture<Map<String, String>> alter(
            ConfigEntity entity, UnaryOperator<Map<String, String>> change) {
        return alter(entity, change, List.of());
    }

    /**
     * Changes the overrides of an entity, in one transaction with further checks.
     *
     * @param checks the change is written only if they hold
     */
    CompletableFuture<Map<String, String>> alter(
            ConfigEntity entity, UnaryOperator<Map<String, String>> change, List<Write> checks) {
        // Groups share a queue, because new ones conflict on the version of their folder.
        String key = isGroup(entity) ? entity.type() : entity.path();
        return queues.run(key, () -> alter(entity, change, checks, null, 1)
                .thenCompose(after -> after.isEmpty()
                        ? unused.delete(entity).thenApply(nothing -> after)
                        : CompletableFuture.completedFuture(after)));
    }

    /**
     * Makes one attempt at a change, and retries it if that can help.
     *
     * @param unsure what an attempt whose reply was lost has tried to write
     */
    private CompletableFuture<Map<String, String>> alter(
            ConfigEntity entity,
            UnaryOperator<Map<String, String>> change,
            List<Write> checks,
            @Nullable Map<String, String> unsure,
            int attempt) {
        return stored(entity, hasExtras(entity)).thenCompose(stored -> {
            Map<String, String> before = stored.configs();
            if (stored.node() != null && before.equals(unsure)) {
                return CompletableFuture.completedFuture(before);
            }
            Map<String, String> after = change.apply(before);
            return writes(stored, after)
                    .thenCompose(writes -> store.multi(
                            Stream.concat(checks.stream(), writes.stream()).toList()))
                    .handle((results, thrown) -> thrown == null
                            ? CompletableFuture.completedFuture(after)
                            : again(entity, change, checks, after, attempt, thrown))
                    .thenCompose(next -> next);
        });
    }

    private CompletableFuture<Map<String, String>> again(
            ConfigEntity entity,
            UnaryOperator<Map<String, String>> change,
            List<Write> checks,
            Map<String, String> after,
            int attempt,
            Throwable thrown) {
        Code code = MetadataStoreException.codeOf(thrown);
        // A check that has failed, such as the balancer's fence, would fail again.
        boolean conflict = checks.isEmpty() && (code == Code.BAD_VERSION || code == Code.NODE_EXISTS);
        int maxAttempts = conflict ? MAX_ATTEMPTS_ON_CONFLICT : MAX_ATTEMPTS;
        if (attempt >= maxAttempts || code == Code.NO_AUTH || code == Code.OTHER) {
            return CompletableFuture.failedFuture(conflict ? ChangeQueues.busy() : thrown);
        }
        Map<String, String> unsure = code.isAmbiguous() ? after : null;
        CompletableFuture<Void> ready =
                code == Code.NO_NODE ? createFolders(entity) : CompletableFuture.completedFuture(null);
        return ready.thenCompose(nothing -> alter(entity, change, checks, unsure, attempt + 1));
    }

    private CompletableFuture<List<Write>> writes(Stored stored, Map<String, String> after) {
        ConfigEntity entity = stored.entity();
        if (isGroup(entity)) {
            return groups.writes(entity, stored.node(), after);
        }
        if (!hasExtras(entity)) {
            return CompletableFuture.completedFuture(writes(entity, stored.node(), after));
        }
        Map<String, String> ours = ExtraTopicConfigs.select(entity.name(), after, true);
        String leftMs = Tiering.isOn(stored.configs()) && !Tiering.isOn(after)
                ? Long.toString(time.milliseconds())
                : stored.extras().configs().get(Tiering.LEFT_MS);
        if (leftMs != null && entity.type().equals(ConfigEntity.TOPICS)) {
            ours.put(Tiering.LEFT_MS, leftMs);
        }
        return extras.change(entity.name(), stored.extras(), ours).thenApply(further -> {
            List<Write> writes = new ArrayList<>(further);
            writes.addAll(writes(entity, stored.node(), ExtraTopicConfigs.select(entity.name(), after, false)));
            return writes;
        });
    }

    private static List<Write> writes(ConfigEntity entity, @Nullable Node node, Map<String, String> configs) {
        String path = ConfigZNode.path(entity);
        byte[] data = ConfigZNode.encode(configs);
        Write write = node == null
                ? Write.create(path, data)
                : Write.setData(path, data, node.stat().version());
        return List.of(
                write, Write.createSequential(ConfigChangeZNode.createPath(entity), ConfigChangeZNode.encode(entity)));
    }

    /**
     * Creates the folders that the entity's znodes need. users/alice/clients/app needs users/alice and users/alice/clients. The other
     * folders are missing before the first broker has started.
     */
    private CompletableFuture<Void> createFolders(ConfigEntity entity) {
        List<String> folders = new ArrayList<>();
        String path = ConfigZNode.path(entity);
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
            folders.add(path.substring(0, slash));
        }
        folders.add(ConfigChangeZNode.parent(entity));
        CompletableFuture<Void> created = StoreFutures.createMissing(store, folders);
        return hasExtras(entity) ? created.thenCompose(nothing -> extras.createFolders()) : created;
    }

    private CompletableFuture<@Nullable Node> node(ConfigEntity entity) {
        return StoreFutures.orElse(store.get(ConfigZNode.path(entity)), Code.NO_NODE, null);
    }

    @Override
    public void addListener(ConfigChangeListener listener) {
        changes.addListener(listener);
    }
}
