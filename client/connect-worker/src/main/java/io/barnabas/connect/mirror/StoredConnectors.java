package io.barnabas.connect.mirror;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.mirror.MirrorSourceConnector;
import org.apache.kafka.connect.mirror.SourceAndTarget;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.storage.ClusterConfigState;
import org.apache.kafka.connect.storage.ConfigBackingStore.UpdateListener;
import org.apache.kafka.connect.storage.KafkaConfigBackingStore;
import org.apache.kafka.connect.util.SharedTopicAdmin;

/**
 * MirrorMaker starts the connectors and tasks of its last run, and only seconds later stores the settings of its file.
 * Meanwhile they would copy topics that have been encrypted or excluded since. So they are deleted first. Their offsets are
 * in another topic, and stay.
 */
public final class StoredConnectors {
    private static final long POLL_MS = 500;
    private static final long MARGIN_MS = 2_000;

    private StoredConnectors() {}

    /**
     * Deletes the stored connectors of a flow, unless another process runs them.
     *
     * @param settings those of the flow's worker
     * @throws ConfigException if that process lacks our filters
     */
    public static void discard(Map<String, String> settings, SourceAndTarget flow) {
        if (settings.containsKey(DistributedConfig.PLUGIN_PATH_CONFIG)) {
            // The login may need a class from there.
            new Plugins(settings).compareAndSwapWithDelegatingLoader();
        }
        DistributedConfig worker = new DistributedConfig(settings);
        try (SharedTopicAdmin admin = new SharedTopicAdmin(worker.originals());
                JsonConverter converter = new JsonConverter()) {
            converter.configure(Map.of("schemas.enable", "false"), false);
            var store = new KafkaConfigBackingStore(converter, worker, null, admin, "stored-connectors-");
            // The store needs a listener for the deletions, which does nothing here.
            store.setUpdateListener((UpdateListener) Proxy.newProxyInstance(
                    UpdateListener.class.getClassLoader(),
                    new Class<?>[] {UpdateListener.class},
                    (proxy, method, arguments) -> null));
            store.start();
            try {
                discard(store, worker, flow);
            } finally {
                store.stop();
            }
        }
    }

    private static void discard(KafkaConfigBackingStore store, DistributedConfig worker, SourceAndTarget flow) {
        ClusterConfigState stored = store.snapshot();
        Map<String, String> source = stored.rawConnectorConfig(MirrorSourceConnector.class.getSimpleName());
        if (stored.connectors().isEmpty()) {
            return;
        }
        if (!runsElsewhere(worker)) {
            store.claimWritePrivileges();
            stored.connectors().forEach(store::removeConnectorConfig);
        } else if (source != null && !MirrorFilters.areIn(source)) {
            throw new ConfigException(
                    "A MirrorMaker of another release runs " + flow + ". Stop all its processes first.");
        }
    }

    /** A process that was killed stays in the group until its session ends, so this waits that long. */
    private static boolean runsElsewhere(DistributedConfig worker) {
        String group = worker.groupId();
        long endNanos = System.nanoTime()
                + TimeUnit.MILLISECONDS.toNanos(worker.getInt(DistributedConfig.SESSION_TIMEOUT_MS_CONFIG) + MARGIN_MS);
        try (Admin admin = Admin.create(worker.originals())) {
            while (EncryptedCopies.await(
                            admin.describeClassicGroups(List.of(group)).all())
                    .values()
                    .stream()
                    .anyMatch(found -> !found.members().isEmpty())) {
                if (System.nanoTime() - endNanos > 0) {
                    return true;
                }
                Utils.sleep(POLL_MS);
            }
            return false;
        } catch (GroupIdNotFoundException e) {
            return false;
        }
    }
}
