package io.barnabas.tools.zookeeperbackup;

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
import io.barnabas.metadata.RetentionFreeze;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.tools.Report;
import io.barnabas.tools.StepwiseResult;
import io.barnabas.tools.TerseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Shows the settings that topics get when their {@link RetentionFreeze} ends, and ends it. */
final class Confirmation extends Report {

    private static final List<String> COLUMNS =
            List.of(LogConfigKeys.CLEANUP_POLICY, LogConfigKeys.RETENTION_MS, LogConfigKeys.RETENTION_BYTES);

    private final ClusterZnodes zooKeeper;
    private final ConfigStore configs;
    private final StepwiseResult result;

    Confirmation(ClusterZnodes zooKeeper, StepwiseResult result) {
        super(result.text());
        this.result = result;
        this.zooKeeper = zooKeeper;
        this.configs = new StoreConfigStore(zooKeeper.store(), Time.SYSTEM);
    }

    /**
     * Prints the settings and what they delete, and confirms them if that is wanted.
     *
     * @param topics empty for all whose disks fit their settings
     * @param acceptDefaults whether all includes the topics whose settings were lost
     * @throws TerseException if one of the topics does not wait for a confirmation, or needs a cleanup.policy
     */
    void run(Set<String> topics, boolean acceptDefaults, boolean execute, long nowMs) {
        List<FrozenTopic> frozen = frozen(topics);
        List<FrozenTopic> chosen = frozen.stream()
                .filter(each -> !topics.isEmpty() || (each.doubts().isEmpty() && (acceptDefaults || each.isRestored())))
                .toList();
        result.add(json -> json.withEach("topics", frozen, each -> each.json(nowMs))
                .with("chosen", chosen.stream().map(FrozenTopic::name).toList())
                .with("executed", execute && frozen.isEmpty()));
        if (frozen.isEmpty()) {
            out.println("No topic of the cluster " + zooKeeper.clusterId() + " waits for a confirmation.");
            return;
        }
        print(frozen, nowMs);
        out.println();
        throwIfWithoutPolicy(chosen);
        if (execute) {
            chosen.forEach(this::release);
            result.setExecuted();
            out.println("Confirmed " + Quantities.count(chosen.size(), "topic") + ". Retention and compaction resume.");
        } else {
            out.println("Nothing was changed. " + (topics.isEmpty() ? "--all " : "") + "--execute confirms "
                    + Quantities.count(chosen.size(), "topic") + ".");
        }
        long inDoubt = frozen.stream()
                .filter(each -> topics.isEmpty() && !each.doubts().isEmpty())
                .count();
        if (inDoubt > 0) {
            out.println("Left out: " + Quantities.count(inDoubt, "topic") + " whose settings may be wrong."
                    + " Correct them with kafka-configs.sh, or accept the loss. Then name the topics with --topic.");
        }
        long lost = frozen.size() - chosen.size() - inDoubt;
        if (lost > 0) {
            out.println("Left out: " + Quantities.count(lost, "topic") + " with lost settings."
                    + " Set them with kafka-configs.sh, also cleanup.policy=compact for _schemas, Connect's topics and"
                    + " changelogs. Then name the topics with --topic, or add --accept-defaults.");
            out.println("For a topic of kafka-backup.sh --restore, use kafka-backup.sh --end-freeze instead.");
        }
        if (!execute || chosen.size() < frozen.size()) {
            out.println("A retention that you set or remove with kafka-configs.sh applies at once.");
        }
    }

    private static void throwIfWithoutPolicy(List<FrozenTopic> chosen) {
        List<String> names = chosen.stream()
                .filter(FrozenTopic::lacksPolicy)
                .map(FrozenTopic::name)
                .toList();
        if (!names.isEmpty()) {
            throw new TerseException(
                    "These topics need a cleanup.policy: " + String.join(", ", names) + ". Nothing was changed.",
                    "set it with kafka-configs.sh. compact deletes the older values of keys, and records without a key."
                            + " delete lets even the last value of a key expire.");
        }
    }

    private List<FrozenTopic> frozen(Set<String> topics) {
        List<FrozenTopic> frozen = new ArrayList<>();
        Set<String> missing = new TreeSet<>(topics);
        BrokerDefaults defaults = BrokerDefaults.read(this::data);
        zooKeeper.await(configs.readAll(ConfigEntity.TOPICS)).forEach((entity, overrides) -> {
            String name = entity.name();
            if (RetentionFreeze.isIn(overrides) && (topics.isEmpty() || missing.remove(name))) {
                frozen.add(new FrozenTopic(name, overrides, defaults, this::data));
            }
        });
        if (!missing.isEmpty()) {
            throw new TerseException(
                    "These topics do not wait for a confirmation: " + String.join(", ", missing)
                            + ". Nothing was changed.",
                    "--confirm without --topic lists those that do.");
        }
        return frozen;
    }

    private Optional<byte[]> data(String path) {
        return zooKeeper
                .await(StoreFutures.optional(zooKeeper.store().get(path)))
                .map(MetadataStore.Node::data);
    }

    private void print(List<FrozenTopic> frozen, long nowMs) {
        out.println("The settings after the confirmation. With \"default\", the brokers' setting applies.");
        List<Column<FrozenTopic>> columns = new ArrayList<>();
        columns.add(new Column<>("TOPIC", FrozenTopic::name));
        columns.add(new Column<>("SETTINGS", each -> each.isRestored() ? "restored" : "lost"));
        COLUMNS.forEach(
                name -> columns.add(new Column<>(name, each -> each.settings().getOrDefault(name, "default"))));
        columns.add(new Column<>("OTHERS", each -> new TreeMap<>(each.settings())
                .entrySet().stream()
                        .filter(setting -> !COLUMNS.contains(setting.getKey()))
                        .map(Object::toString)
                        .collect(Collectors.joining(" "))));
        table(frozen, columns);
        out.println();
        out.println("What they delete from each replica. Records written after the inventories are not counted.");
        table(
                frozen,
                List.of(
                        new Column<>("TOPIC", FrozenTopic::name),
                        new Column<>("SIZE", FrozenTopic::size),
                        new Column<>("OLDEST-RECORD", FrozenTopic::oldestRecord),
                        new Column<>("DELETES", each -> each.loss(nowMs).orElse("nothing"))));
        sentences(
                "Topics whose settings may be wrong",
                frozen.stream()
                        .flatMap(each -> each.doubts().stream().map(doubt -> each.name() + ": " + doubt))
                        .toList());
    }

    private void release(FrozenTopic topic) {
        zooKeeper.await(configs.alter(ConfigEntity.topic(topic.name()), topic::release));
        for (String path : List.of(UnconfirmedZNode.path(topic.name()), UnconfirmedZNode.disksPath(topic.name()))) {
            var delete = MetadataStore.Write.delete(path, MetadataStore.ANY_VERSION);
            zooKeeper.await(StoreFutures.orElse(zooKeeper.store().multi(List.of(delete)), Code.NO_NODE, List.of()));
        }
    }
}
