package io.barnabas.connect.cli;

import io.barnabas.connect.mirror.MirrorFilters;
import io.barnabas.connect.mirror.StoredConnectors;
import io.barnabas.connect.removed.RemovedSettings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.mirror.MirrorMakerConfig;
import org.apache.kafka.connect.mirror.MirrorSourceConnector;
import org.apache.kafka.connect.mirror.SourceAndTarget;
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
                StoredConnectors.discard(config.workerConfig(flow), flow);
            }
        }
        var mirrorMaker = new org.apache.kafka.connect.mirror.MirrorMaker(settings, targets);
        mirrorMaker.start();
        mirrorMaker.awaitStop();
    }
}
