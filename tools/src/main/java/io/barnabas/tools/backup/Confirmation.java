package io.barnabas.tools.backup;

import io.barnabas.common.Quantities;
import io.barnabas.common.Time;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.broker.StoreConfigStore;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.UnconfirmedZNode;
import io.barnabas.coordination.zookeeper.ClusterZnodes;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.TopicHold;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.tools.Report;
import io.barnabas.tools.TerseException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Shows the settings that topics get when their {@link TopicHold} ends, and ends it. */
final class Confirmation extends Report {

    private static final List<String> COLUMNS =
            List.of(LogConfigKeys.CLEANUP_POLICY, LogConfigKeys.RETENTION_MS, LogConfigKeys.RETENTION_BYTES);

    private final ClusterZnodes zooKeeper;
    private final ConfigStore configs;

    /**
     * A topic that waits for its confirmation.
     *
     * @param replaced the overrides that the hold has replaced; empty if they were lost
     */
    private record Held(String name, Map<String, String> overrides, Optional<Map<String, String>> replaced) {

        Map<String, String> release(Map<String, String> present) {
            return TopicHold.release(present, replaced.orElse(Map.of()));
        }
    }

    Confirmation(ClusterZnodes zooKeeper, PrintStream out) {
        super(out);
        this.zooKeeper = zooKeeper;
        this.configs = new StoreConfigStore(zooKeeper.store(), Time.SYSTEM);
    }

    /**
     * Prints the settings, and confirms them if that is wanted.
     *
     * @param topics empty for all
     * @param acceptDefaults whether all includes the topics whose settings were lost
     * @throws TerseException if one of the topics does not wait for a confirmation
     */
    void run(Set<String> topics, boolean acceptDefaults, boolean execute) {
        List<Held> held = held(topics);
        if (held.isEmpty()) {
            out.println("No topic of the cluster " + zooKeeper.clusterId() + " waits for a confirmation.");
            return;
        }
        out.println("The settings after the confirmation. With \"default\", the brokers' setting applies.");
        print(held);
        List<Held> chosen = held.stream()
                .filter(each ->
                        !topics.isEmpty() || acceptDefaults || each.replaced().isPresent())
                .toList();
        out.println();
        if (execute) {
            chosen.forEach(this::release);
            out.println("Confirmed " + Quantities.count(chosen.size(), "topic") + ". Retention and compaction resume.");
        } else {
            out.println("Nothing was changed. " + (topics.isEmpty() ? "--all " : "") + "--execute confirms "
                    + Quantities.count(chosen.size(), "topic") + ".");
        }
        if (chosen.size() < held.size()) {
            out.println("Left out: " + Quantities.count(held.size() - chosen.size(), "topic") + " with lost settings."
                    + " Set them with kafka-configs.sh. Then name the topics with --topic, or add --accept-defaults.");
        }
    }

    private List<Held> held(Set<String> topics) {
        List<Held> held = new ArrayList<>();
        Set<String> missing = new TreeSet<>(topics);
        zooKeeper.await(configs.readAll(ConfigEntity.TOPICS)).forEach((entity, overrides) -> {
            String name = entity.name();
            if (TopicHold.isIn(overrides) && (topics.isEmpty() || missing.remove(name))) {
                var node = StoreFutures.optional(zooKeeper.store().get(UnconfirmedZNode.path(name)));
                held.add(new Held(
                        name,
                        overrides,
                        zooKeeper.await(node).map(each -> UnconfirmedZNode.decode(name, each.data()))));
            }
        });
        if (!missing.isEmpty()) {
            throw new TerseException(
                    "These topics do not wait for a confirmation: " + String.join(", ", missing)
                            + ". Nothing was changed.",
                    "--confirm without --topic lists those that do.");
        }
        return held;
    }

    private void print(List<Held> held) {
        List<Column<Held>> columns = new ArrayList<>();
        columns.add(new Column<>("TOPIC", Held::name));
        columns.add(new Column<>("SETTINGS", each -> each.replaced().isPresent() ? "restored" : "lost"));
        COLUMNS.forEach(name -> columns.add(
                new Column<>(name, each -> each.release(each.overrides()).getOrDefault(name, "default"))));
        columns.add(new Column<>("OTHERS", each -> new TreeMap<>(each.release(each.overrides()))
                .entrySet().stream()
                        .filter(setting -> !COLUMNS.contains(setting.getKey()))
                        .map(Object::toString)
                        .collect(Collectors.joining(" "))));
        table(held, columns);
    }

    private void release(Held topic) {
        zooKeeper.await(configs.alter(ConfigEntity.topic(topic.name()), topic::release));
        var delete = MetadataStore.Write.delete(UnconfirmedZNode.path(topic.name()), MetadataStore.ANY_VERSION);
        zooKeeper.await(StoreFutures.orElse(zooKeeper.store().multi(List.of(delete)), Code.NO_NODE, List.of()));
    }
}
