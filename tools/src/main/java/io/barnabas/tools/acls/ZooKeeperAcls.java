package io.barnabas.tools.acls;

import io.barnabas.common.Time;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.coordination.AclStore;
import io.barnabas.coordination.acl.StoreAclStore;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.znode.ClusterIdZNode;
import io.barnabas.coordination.zookeeper.ClusterZnodes;
import io.barnabas.coordination.zookeeper.ZnodeAclMigration;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.coordination.zookeeper.ZooKeeperConnector;
import io.barnabas.tools.Tool;
import io.barnabas.tools.ToolException;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Predicate;

/** The ACLs in ZooKeeper. They can be changed before the first broker runs, which may need some itself. */
final class ZooKeeperAcls implements AclService {
    private static final String PREFIX = "authorizer.";
    private static final String SET_ACL = "zookeeper.set.acl";
    private static final int TIMEOUT_MS = 15_000;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final MetadataStore connection;
    private final AclStore store;

    private ZooKeeperAcls(ZooKeeperConfig config) {
        connection = ZooKeeperConnector.connect(config);
        store = new StoreAclStore(connection, Time.SYSTEM, timer, TIMEOUT_MS);
    }

    /**
     * Connects and reads all ACLs.
     *
     * @param properties settings, as in server.properties
     * @param tlsFile a file with more of them, or null
     */
    static ZooKeeperAcls connect(Map<String, String> properties, String tlsFile)
            throws IOException, ExecutionException, InterruptedException {
        Map<String, String> settings = new HashMap<>();
        if (tlsFile != null) {
            settings.putAll(Tool.propertiesFrom(tlsFile));
        }
        settings.putAll(properties);
        ZooKeeperAcls acls = new ZooKeeperAcls(config(settings, ZooKeeperAcls::isOpenCluster));
        try {
            acls.store.start().get();
            return acls;
        } catch (ExecutionException | InterruptedException e) {
            acls.close();
            throw e;
        }
    }

    static ZooKeeperConfig config(Map<String, String> settings, Predicate<ZooKeeperConfig> isOpenCluster) {
        String connect = settings.getOrDefault("authorizer.zookeeper.url", settings.get("zookeeper.connect"));
        if (connect == null) {
            throw new ToolException(
                    "org.apache.kafka.common.config.ConfigException",
                    "Missing required configuration `zookeeper.connect` which has no default value.");
        }
        Map<String, String> security = new HashMap<>();
        settings.forEach((key, value) -> {
            String name = key.startsWith(PREFIX) ? key.substring(PREFIX.length()) : key;
            if (name.startsWith("zookeeper.ssl.") || name.equals("zookeeper.clientCnxnSocket")) {
                security.put(name, value);
            }
        });
        // New znodes belong to the client if ZooKeeper knows who it is. But TLS needs a certificate by default, and the
        // brokers of an open cluster may each have another one. They could no longer change these ACLs.
        var open = new ZooKeeperConfig(connect, TIMEOUT_MS, TIMEOUT_MS, false, security);
        boolean setAcl = settings.containsKey(SET_ACL)
                ? Boolean.parseBoolean(settings.get(SET_ACL).trim())
                : ZnodeAclMigration.logsIn(open) || (ZnodeAclMigration.isIdentified(open) && !isOpenCluster.test(open));
        return new ZooKeeperConfig(connect, TIMEOUT_MS, TIMEOUT_MS, setAcl, security);
    }

    private static boolean isOpenCluster(ZooKeeperConfig config) {
        try (ClusterZnodes znodes = new ClusterZnodes(config)) {
            var clusterId = znodes.await(znodes.store().exists(ClusterIdZNode.PATH, null));
            return clusterId.isPresent() && !znodes.isProtected();
        }
    }

    @Override
    public List<AclBinding> describe(AclBindingFilter filter) {
        return store.acls().matching(filter);
    }

    @Override
    public void create(Collection<AclBinding> acls) throws ExecutionException, InterruptedException {
        AclService.await(store.create(List.copyOf(acls)));
    }

    @Override
    public void delete(Collection<AclBindingFilter> filters) throws ExecutionException, InterruptedException {
        for (AclStore.Deletion deletion : store.delete(List.copyOf(filters)).get()) {
            if (deletion.failure().isPresent()) {
                throw new ExecutionException(deletion.failure().get());
            }
        }
    }

    @Override
    public void close() {
        connection.close();
        timer.shutdownNow();
    }
}
