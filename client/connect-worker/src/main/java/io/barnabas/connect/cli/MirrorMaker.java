package io.barnabas.connect.cli;

import io.barnabas.connect.mirror.MirrorFilters;
import io.barnabas.connect.removed.RemovedSettings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.mirror.MirrorMakerConfig;
import org.apache.kafka.connect.mirror.MirrorSourceConnector;
import org.apache.kafka.connect.mirror.SourceAndTarget;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.storage.ClusterConfigState;
import org.apache.kafka.connect.storage.KafkaConfigBackingStore;
import org.apache.kafka.connect.util.SharedTopicAdmin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Apache's MirrorMaker, with the {@link MirrorFilters}. It does not start with {@link RemovedSettings}. */
public final class MirrorMaker {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorMaker.class);

    private MirrorMaker() {}

    public static void main(String[] arguments) {
        List<String> words = List.of(arguments);
        boolean namesClusters = words.size() > 2 && words.get(1).equals("--clusters");
        if (words.contains("--help") || (words.size() != 1 && !namesClusters)) {
            System.out.println("USAGE: connect-mirror-maker.sh [-daemon] mm2.properties [--clusters TARGET...]");
            System.exit(words.contains("--help") ? 0 : 1);
        }
        try {
            run(words.get(0), namesClusters ? words.subList(2, words.size()) : List.of());
        } catch (IOException | RuntimeException | LinkageError e) {
            LOG.error("Stopping due to error", e);
            System.exit(2);
        }
    }

    /** @param targets the clusters to which this process copies, or none for all */
    private static void run(String file, List<String> targets) throws IOException {
        Map<String, String> settings = Utils.propsToStringMap(Utils.loadProps(file));
        RemovedSettings.inMirrorMaker(settings).ifPresent(reason -> {
            throw new ConfigException(reason);
        });
        MirrorMakerConfig config = new MirrorMakerConfig(settings);
        for (SourceAndTarget flow : config.clusterPairs()) {
            MirrorFilters.around(config.connectorBaseConfig(flow, MirrorSourceConnector.class))
                    .forEach((name, value) -> settings.put(flow + "." + name, value));
            if (targets.isEmpty() || targets.contains(flow.target())) {
                throwIfStoredConnectorHasRemovedSetting(config.workerConfig(flow), flow);
            }
        }
        var mirrorMaker = new org.apache.kafka.connect.mirror.MirrorMaker(settings, targets);
        mirrorMaker.start();
        mirrorMaker.awaitStop();
    }

    /** MirrorMaker starts its connectors with the settings of its last run, and only then stores those of the file. */
    private static void throwIfStoredConnectorHasRemovedSetting(Map<String, String> settings, SourceAndTarget flow) {
        if (settings.containsKey(DistributedConfig.PLUGIN_PATH_CONFIG)) {
            // The login may need a class from there.
            new Plugins(settings).compareAndSwapWithDelegatingLoader();
        }
        DistributedConfig worker = new DistributedConfig(settings);
        ClusterConfigState stored = storedConnectors(worker);
        Optional<String> refusal = stored.connectors().stream()
                .flatMap(name -> RemovedSettings.inMirrorMaker(stored.rawConnectorConfig(name)).stream())
                .findFirst();
        if (refusal.isPresent()) {
            throw new ConfigException("The cluster " + flow.target() + " still has the settings of an earlier run. "
                    + refusal.get() + " If the file is correct, stop all MirrorMaker processes for " + flow
                    + ", and delete the topic " + worker.getString(DistributedConfig.CONFIG_TOPIC_CONFIG) + " in "
                    + flow.target() + ". It has only a copy of the settings, and no offsets.");
        }
    }

    private static ClusterConfigState storedConnectors(DistributedConfig worker) {
        try (SharedTopicAdmin admin = new SharedTopicAdmin(worker.originals());
                JsonConverter converter = new JsonConverter()) {
            converter.configure(Map.of("schemas.enable", "false"), false);
            KafkaConfigBackingStore store =
                    new KafkaConfigBackingStore(converter, worker, null, admin, "settings-check-");
            store.start();
            try {
                return store.snapshot();
            } finally {
                store.stop();
            }
        }
    }
}
